//! Parameters from their schemas.

use arsenal_core::{schema::SchemaNode, secret::SECRET};
use serde::Deserialize as _;
use serde_json::{Map, Value};

use super::{
    kind::{Kind, length},
    operation::{Parameter, Place},
};

/// The extension that names the operation which lists the values.
const VALUES: &str = "x-arsenal-values";

/// The extension of a type whose lists may be sent in batches. It names the fields that identify an item.
const BATCH_KEY: &str = "x-arsenal-batch-key";

/// The name of a body that is no object with known fields.
const BODY: &str = "body";

/// Returns a parameter with everything that its schema says.
pub(super) fn parameter(name: &str, schema: &Value, definitions: &Map<String, Value>) -> Parameter {
    let text =
        |of: &Value, keyword: &str| of.get(keyword).and_then(Value::as_str).map(str::to_owned);
    let values = schema.get("items").and_then(|items| text(items, VALUES));
    let node = SchemaNode::with_definitions(schema, definitions);
    let item = node.items().and_then(SchemaNode::resolved);
    let batch_key = item.and_then(|item| Vec::deserialize(item.keyword(BATCH_KEY)?).ok());
    Parameter {
        name: name.to_owned(),
        is_secret: schema.get(SECRET).is_some(),
        secret_fields: node.resolved().map_or_default(secret_fields),
        batch_key: batch_key.unwrap_or_default(),
        description: text(schema, "description").unwrap_or_default(),
        kind: Kind::of(node),
        length: node.resolved().map_or_default(length),
        default: schema.get("default").filter(|default| !default.is_null()).map(plain),
        example: schema.pointer("/examples/0").map(plain),
        values: text(schema, VALUES).or(values),
        ..Parameter::default()
    }
}

/// Returns the names of the fields that are secret and required.
fn secret_fields(object: SchemaNode<'_>) -> Vec<String> {
    let required = object.properties().filter(|(name, _)| object.requires(name));
    required
        .filter(|(_, field)| field.keyword(SECRET).is_some())
        .map(|(name, _)| name.to_owned())
        .collect()
}

/// Returns the fields of a whole body, or the body as one parameter.
pub(super) fn of_body(
    schema: &Value,
    definitions: &Map<String, Value>,
    is_required: bool,
) -> Vec<Parameter> {
    let resolved = SchemaNode::with_definitions(schema, definitions).resolved();
    let has_fields =
        |body: &SchemaNode<'_>| body.keyword("properties").is_some_and(Value::is_object);
    let Some(body) = resolved.filter(has_fields) else {
        let body = parameter(BODY, schema, definitions);
        return vec![Parameter { place: Place::Body, is_required, ..body }];
    };
    body.properties()
        .map(|(name, field)| Parameter {
            place: Place::Field,
            is_required: is_required && body.requires(name),
            is_secret: schema.get(SECRET).or_else(|| field.keyword(SECRET)).is_some(),
            ..parameter(name, field.value(), definitions)
        })
        .collect()
}

/// Returns a value as it would be typed.
fn plain(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}
