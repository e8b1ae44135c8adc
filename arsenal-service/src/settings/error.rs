//! The error type for all mistakes in a configuration.

/// The invalid settings of a configuration. Each line has the source of a value and the expected
/// format.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", .0.join("\n"))]
pub struct ConfigError(Vec<String>);

impl ConfigError {
    /// Creates an error with one mistake.
    pub fn new(mistake: impl Into<String>) -> Self {
        Self(vec![mistake.into()])
    }

    /// Returns all mistakes as an error, or `Ok` if there are none.
    pub fn unless_empty(mistakes: Vec<String>) -> Result<(), Self> {
        if mistakes.is_empty() { Ok(()) } else { Err(Self(mistakes)) }
    }
}
