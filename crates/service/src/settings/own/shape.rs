//! Converts the text of a flag, a variable or the file to JSON, as the schema of its setting asks for. Pure.

use std::time::Duration;

use arsenal_core::schema::SchemaView;
use serde::Deserialize as _;
use serde_json::{Value, json};

use crate::settings::values::{boolean, duration};

/// The kind of one value of a setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Shape {
    /// A string, or any value.
    Text,
    Boolean,
    Number,
    /// A `std::time::Duration`, written as Arsenal's own times are.
    Duration,
    /// A struct, a map or an enum with fields: JSON, or a table of the file.
    Json,
}

impl Shape {
    pub(super) fn of(schema: &SchemaView<'_>) -> Self {
        let types = schema.types();
        let names = schema.names();
        if names == ["nanos", "secs"] || names == ["secs", "nanos"] {
            Self::Duration
        } else if types.contains(&"object") || types.contains(&"array") {
            Self::Json
        } else if types.is_empty() || types.contains(&"string") {
            Self::Text
        } else if types.contains(&"boolean") {
            Self::Boolean
        } else {
            Self::Number
        }
    }

    /// Returns the word that stands for a value in the help.
    pub(super) const fn placeholder(self) -> &'static str {
        match self {
            Self::Text => "TEXT",
            Self::Boolean => "BOOL",
            Self::Number => "NUMBER",
            Self::Duration => "TIME",
            Self::Json => "JSON",
        }
    }

    /// Converts a text. The error describes a valid value.
    pub(super) fn parse(self, text: &str) -> Result<Value, &'static str> {
        match self {
            Self::Boolean => boolean(text).map(Value::from).ok_or("true or false"),
            Self::Number => number(text).ok_or("a number"),
            Self::Duration => duration(text)
                .or_else(|| serde_json::from_str(text).ok())
                .map(|time| json!({ "secs": time.as_secs(), "nanos": time.subsec_nanos() }))
                .ok_or("a duration, such as 500ms, 75s or 2h"),
            Self::Json if text.starts_with(['{', '[']) => {
                serde_json::from_str(text).map_err(|_syntax| "valid JSON")
            }
            // An enum may also have variants without fields.
            Self::Text | Self::Json => Ok(text.into()),
        }
    }

    /// Returns a value as a user would write it.
    pub(super) fn show(self, value: &Value) -> String {
        match (value, Duration::deserialize(value)) {
            (_, Ok(time)) if self == Self::Duration => humantime::format_duration(time).to_string(),
            (Value::String(text), _) => text.clone(),
            (other, _) => other.to_string(),
        }
    }
}

fn number(text: &str) -> Option<Value> {
    let unsigned = text.parse::<u64>().map(Value::from);
    let whole = unsigned.or_else(|_| text.parse::<i64>().map(Value::from)).ok();
    whole.or_else(|| text.parse::<f64>().ok().filter(|number| number.is_finite()).map(Value::from))
}
