//! The fields of an error: data that clients can read without taking the text apart. They are further members of the problem
//! document (RFC 9457, section 3.2).

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::{Serialize, de::DeserializeOwned};
use serde_json::{Map, Value};

use super::OperationError;
use crate::answer::SchemaFn;

/// The members that a problem document has itself, and `course`, which it has between nodes. The derive has the same list.
const RESERVED: [&str; 13] = [
    "type",
    "title",
    "status",
    "detail",
    "instance",
    "code",
    "request_id",
    "violations",
    "failures",
    "failures_omitted",
    "cluster",
    "suggestion",
    "course",
];

impl OperationError {
    /// Adds a field that clients get. `#[problem(fields)]` does this for an error type, and documents the fields, too.
    ///
    /// A field is left out if it has the name of a member of every problem, such as `status`, or if its value is not JSON.
    #[must_use]
    pub fn with_field(mut self, name: &str, value: impl Serialize) -> Self {
        match serde_json::to_value(value) {
            Ok(value) if !RESERVED.contains(&name) => {
                self.0.fields.insert(name.to_owned(), value);
            }
            Ok(_) | Err(_) => {
                tracing::error!(name, code = %self.code(), "an error cannot have this field");
            }
        }
        self
    }

    /// Returns the value of a field; `None` if the error has no field with this name and type.
    pub fn field<T: DeserializeOwned>(&self, name: &str) -> Option<T> {
        T::deserialize(self.0.fields.get(name)?).ok()
    }

    /// Returns all fields.
    pub fn fields(&self) -> &Map<String, Value> {
        &self.0.fields
    }

    /// Adds the fields that the expansion of the derive has encoded.
    #[doc(hidden)]
    #[must_use]
    pub fn with_encoded_fields(self, fields: Vec<(&'static str, Value)>) -> Self {
        fields.into_iter().fold(self, |error, (name, value)| error.with_field(name, value))
    }
}

/// The type of a field that is sent.
#[diagnostic::on_unimplemented(
    message = "`{Self}` cannot be sent as a field of an error",
    label = "not JSON",
    note = "with `#[problem(fields)]`, each field but the `#[source]` implements `serde::Serialize` and `schemars::JsonSchema`"
)]
pub trait ErrorField {
    /// The schema of the field.
    const SCHEMA: SchemaFn;

    /// Encodes the value. A value that is not JSON becomes `null`.
    fn encoded(&self) -> Value;
}

#[diagnostic::do_not_recommend]
impl<T: Serialize + JsonSchema> ErrorField for T {
    const SCHEMA: SchemaFn = SchemaGenerator::subschema_for::<T>;

    fn encoded(&self) -> Value {
        serde_json::to_value(self).unwrap_or_default()
    }
}

/// The description of a field that is sent.
#[derive(Debug)]
pub struct FieldSpec {
    name: &'static str,
    description: &'static str,
    schema: SchemaFn,
}

impl FieldSpec {
    /// Describes a field.
    pub const fn new(name: &'static str, description: &'static str, schema: SchemaFn) -> Self {
        Self { name, description, schema }
    }
}

/// Returns the schema of an object with these fields.
pub fn fields_schema(fields: &[FieldSpec], generator: &mut SchemaGenerator) -> Schema {
    let mut properties = Map::new();
    for FieldSpec { name, description, schema } in fields {
        let mut schema = schema(generator);
        if !description.is_empty() {
            schema.insert(String::from("description"), (*description).into());
        }
        properties.insert((*name).to_owned(), schema.to_value());
    }
    json_schema!({ "type": "object", "properties": properties })
}
