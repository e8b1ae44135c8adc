//! Handling of unknown names, also deep inside of a value.
//!
//! A nested value is decoded through serde, which passes no context down. Therefore a thread-local
//! holds the setting of [`super::decode`] while it decodes, which it does without interruption.

use std::cell::Cell;

use serde::de::DeserializeOwned;

/// Handling of query names and fields that the operation does not have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UnknownNames {
    /// Each is a violation. The first node that a request reaches does this.
    Refused,
    /// Unknown names are skipped. A node does this with arguments that another node has already checked, because
    /// that node may run a newer release.
    Ignored,
}

thread_local! {
    static CURRENT: Cell<UnknownNames> = const { Cell::new(UnknownNames::Refused) };
}

/// Guard: sets the handling for nested values that are decoded on this thread until it is dropped.
pub(crate) struct Scope {
    before: UnknownNames,
}

impl Scope {
    pub(crate) fn of(unknown: UnknownNames) -> Self {
        Self { before: CURRENT.replace(unknown) }
    }
}

impl Drop for Scope {
    fn drop(&mut self) {
        CURRENT.set(self.before);
    }
}

/// Returns the handling for the value that is being decoded. Outside of a scope, unknown names are
/// refused.
pub(crate) fn current() -> UnknownNames {
    CURRENT.get()
}

/// Reads the answer of another node, or a record of the voters. A newer release may have written it, with
/// additional fields.
///
/// # Errors
/// The text is not JSON, or not of this type.
pub fn read_answer<T: DeserializeOwned>(json: &[u8]) -> serde_json::Result<T> {
    let _scope = Scope::of(UnknownNames::Ignored);
    serde_json::from_slice(json)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn scopes_end_also_by_a_panic() {
        let outer = Scope::of(UnknownNames::Ignored);
        let panicked = std::panic::catch_unwind(|| {
            let _inner = Scope::of(UnknownNames::Refused);
            panic!("inside");
        });
        assert!(panicked.is_err());
        assert_eq!(current(), UnknownNames::Ignored);
        drop(outer);
        assert_eq!(current(), UnknownNames::Refused);
    }
}
