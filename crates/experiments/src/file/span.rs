//! Lengths of time in the file of an experiment, such as `500ms` or `1.5s`.

use std::{borrow::Cow, fmt};

use arsenal_core::{duration::milliseconds, time_text::parse_duration};
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::{Deserialize, Deserializer, Serialize, Serializer, de::Error as _};
use serde_json::Value;

/// The longest time that an experiment may contain: one hour.
const SPAN_MAX: Span = Span::from_secs(3600);

/// A length of time with a precision of milliseconds. A file writes it as `500ms`, `1.5s` or `2m`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Span {
    millis: u64,
}

impl Span {
    /// Returns the span of so many milliseconds.
    pub const fn from_millis(millis: u64) -> Self {
        Self { millis }
    }

    /// Returns the span of so many seconds.
    pub const fn from_secs(seconds: u64) -> Self {
        Self { millis: seconds * 1000 }
    }

    /// Returns the length in milliseconds.
    pub const fn millis(self) -> u64 {
        self.millis
    }
}

impl fmt::Display for Span {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let seconds = self.millis / 1000;
        let millis = self.millis % 1000;
        if millis == 0 {
            write!(formatter, "{seconds}s")
        } else if seconds == 0 {
            write!(formatter, "{millis}ms")
        } else {
            let fraction = format!("{millis:03}");
            write!(formatter, "{seconds}.{}s", fraction.trim_end_matches('0'))
        }
    }
}

impl Serialize for Span {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for Span {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        // Any value is read, so that a bare number gets the same advice as a text without a unit.
        let value = Value::deserialize(deserializer)?;
        let Some(span) = value.as_str().and_then(parse) else {
            let message = r#"must be a time with a unit: "500ms", "1.5s" or "2m""#;
            return Err(D::Error::custom(message));
        };
        if span > SPAN_MAX {
            return Err(D::Error::custom("must be at most one hour"));
        }
        Ok(span)
    }
}

/// Parses a time with a unit, in upper or lower case.
fn parse(text: &str) -> Option<Span> {
    // Elsewhere `M` is a month, but no experiment takes that long.
    let duration = parse_duration(&text.to_lowercase())?;
    Some(Span::from_millis(milliseconds(duration)))
}

impl JsonSchema for Span {
    fn inline_schema() -> bool {
        true
    }
    fn schema_name() -> Cow<'static, str> {
        "Span".into()
    }
    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({ "type": "string", "examples": ["10s"] })
    }
}
