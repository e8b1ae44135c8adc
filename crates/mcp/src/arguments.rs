//! The arguments of a call, kept as JSON text. Parsed into a `Value`, they could take ninety times their size. Pure.

use std::collections::BTreeMap;

use arsenal_core::{
    decode::without_position,
    error::{Code, OperationError, Violation, ViolationPlace},
    lean::from_json,
    sizes::{TooManyValues, check_json},
};
use serde::Deserialize;
use serde_json::{Map, Value, value::RawValue};

use crate::problem::WholeProblem;

/// The fields of an object, whose values are not read yet. Of a repeated name, the last value counts.
pub(crate) type Fields<'a> = BTreeMap<String, &'a RawValue>;

/// A JSON object with the arguments of a tool or an operation.
#[derive(Clone, Debug)]
pub(crate) struct Arguments(String);

impl Arguments {
    /// Takes a text that is known to be a JSON object, and whose fields are not too many to be listed.
    pub(crate) const fn of_object(json: String) -> Self {
        Self(json)
    }

    pub(crate) fn as_json(&self) -> &str {
        &self.0
    }

    pub(crate) fn into_json(self) -> String {
        self.0
    }

    /// Splits the object into its fields, without parsing their values.
    pub(crate) fn fields(&self) -> Fields<'_> {
        from_json(&self.0).unwrap_or_default()
    }

    /// Decodes the arguments of a general tool.
    pub(crate) fn parse<'a, T: Deserialize<'a>>(&'a self) -> Result<T, WholeProblem> {
        from_json(&self.0).map_err(|error| {
            // Line and column refer to the converted arguments, which the client has never seen.
            invalid_argument("", without_position(&error))
        })
    }

    /// Returns the same arguments without the argument that has this name.
    pub(crate) fn without(self, name: &str) -> Self {
        let mut fields = self.fields();
        if fields.remove(name).is_none() {
            return self;
        }
        serde_json::to_string(&fields).map_or(self, Self)
    }

    /// Parses all values. Only an operation of another program needs that, to put each value into its place in a request.
    pub(crate) fn to_values(&self) -> Result<Map<String, Value>, OperationError> {
        check_json(self.0.as_bytes()).map_err(too_many)?;
        from_json(&self.0).map_err(|error| {
            OperationError::new(Code::Malformed, format!("the arguments cannot be read: {error}"))
        })
    }
}

impl From<Map<String, Value>> for Arguments {
    fn from(fields: Map<String, Value>) -> Self {
        Self(Value::Object(fields).to_string())
    }
}

/// Returns the problem for an invalid argument of a general tool. An empty name stands for all arguments.
pub(crate) fn invalid_argument(name: &str, message: impl Into<String>) -> WholeProblem {
    let violation = Violation::of(ViolationPlace::Body, name, message);
    OperationError::invalid_input([violation]).into()
}

/// Returns the refusal of arguments that have too many values.
pub(crate) fn too_many(error: TooManyValues) -> OperationError {
    OperationError::new(Code::TooLarge, format!("the message {error}; nothing ran"))
}
