//! Schemas of a single operation or type, for surfaces that show it without the document.

use schemars::{Schema, SchemaGenerator};
use serde_json::{Map, Value};

use super::{
    answer, body,
    schemas::{Contract, Schemas, keywords},
};
use crate::spec::{OperationSpec, Parameter};

/// Returns all parameters as one JSON object, whatever their location: the input of
/// `Arguments::Json`. Definitions are located under `$defs`.
pub fn input_schema(spec: &'static OperationSpec) -> Map<String, Value> {
    parameters_schema(spec.parameters)
}

/// As [`input_schema`], for any list of parameters, such as that of a blueprint.
pub fn parameters_schema(parameters: &'static [Parameter]) -> Map<String, Value> {
    let mut schemas = Schemas::standalone(Contract::Read);
    let schema = schemas.of(|generator| body::object(parameters.iter(), |_| false, generator));
    with_definitions(schema, schemas)
}

/// Returns the schema of the whole answer, as surfaces return it. Definitions are located under
/// `$defs`.
pub fn output_schema(spec: &'static OperationSpec) -> Map<String, Value> {
    let mut schemas = Schemas::standalone(Contract::Written);
    let schema = answer::schema(spec, &mut schemas);
    with_definitions(schema, schemas)
}

/// Returns a standalone schema of data that is read: `make` may refer to types. Definitions are
/// located under `$defs`.
pub fn read_schema(make: impl FnOnce(&mut SchemaGenerator) -> Schema) -> Map<String, Value> {
    let mut schemas = Schemas::standalone(Contract::Read);
    let schema = schemas.of(make);
    with_definitions(schema, schemas)
}

/// As [`read_schema`], for data that is written.
pub fn written_schema(make: impl FnOnce(&mut SchemaGenerator) -> Schema) -> Map<String, Value> {
    let mut schemas = Schemas::standalone(Contract::Written);
    let schema = schemas.of(make);
    with_definitions(schema, schemas)
}

fn with_definitions(schema: Value, schemas: Schemas) -> Map<String, Value> {
    let definitions = schemas.into_definitions();
    let mut keywords = keywords(schema);
    if !definitions.is_empty() {
        keywords.insert(String::from("$defs"), Value::Object(definitions));
    }
    keywords
}
