//! Scopes: separate sets of names.

use std::{
    borrow::{Borrow, Cow},
    fmt,
    str::FromStr,
    sync::Arc,
};

use arsenal_core::openapi::CHECKS_ITSELF;
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::{Deserialize, Deserializer, Serialize, de::Error as _};

/// Maximum length of a scope, in bytes.
const SCOPE_BYTES_MAX: usize = 63;

const DEFAULT_SCOPE: &str = "processes";

/// A set of names that is separate from all others: 1 to 63 lower-case letters, digits, `-`, `.` and
/// `/`. Names that operations take in place of a process id are in the default scope, `processes`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(transparent)]
pub struct Scope(Arc<str>);

impl Scope {
    /// Returns the scope as text.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// Returns the text without copying it.
    #[doc(hidden)]
    pub fn to_shared_text(&self) -> Arc<str> {
        Arc::clone(&self.0)
    }

    /// Returns true for the default scope, without creating one.
    #[doc(hidden)]
    pub fn is_default(&self) -> bool {
        self.as_str() == DEFAULT_SCOPE
    }
}

impl Borrow<str> for Scope {
    fn borrow(&self) -> &str {
        &self.0
    }
}

impl Default for Scope {
    fn default() -> Self {
        Self(DEFAULT_SCOPE.into())
    }
}

/// The error for a text that is not a scope.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("is not a scope: 1 to 63 of a-z, 0-9, `-`, `.` and `/`")]
pub struct InvalidScope;

impl FromStr for Scope {
    type Err = InvalidScope;

    fn from_str(text: &str) -> Result<Self, InvalidScope> {
        let is_plain = |byte: u8| {
            byte.is_ascii_lowercase() || byte.is_ascii_digit() || matches!(byte, b'-' | b'.' | b'/')
        };
        let fits = (1..=SCOPE_BYTES_MAX).contains(&text.len());
        if fits && text.bytes().all(is_plain) { Ok(Self(text.into())) } else { Err(InvalidScope) }
    }
}

impl fmt::Display for Scope {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.0)
    }
}

impl<'de> Deserialize<'de> for Scope {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Cow::<'de, str>::deserialize(deserializer)?.parse().map_err(D::Error::custom)
    }
}

impl JsonSchema for Scope {
    fn inline_schema() -> bool {
        true
    }
    fn schema_name() -> Cow<'static, str> {
        "Scope".into()
    }
    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({
            "type": "string",
            "pattern": "^[a-z0-9./-]{1,63}$",
            CHECKS_ITSELF: true,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_a_scope_may_be() {
        for good in ["processes", "shop/carts", "a.1-b", &"x".repeat(63)] {
            assert!(good.parse::<Scope>().is_ok(), "{good}");
        }
        for bad in ["", "Shop", "a b", "ä", &"x".repeat(64)] {
            assert_eq!(bad.parse::<Scope>(), Err(InvalidScope), "{bad}");
        }
    }
}
