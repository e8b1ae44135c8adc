//! Replaces the secrets in a JSON value, guided by its schema. Pure.
//!
//! The value need not be valid. A part that the schema does not describe is hidden, too: it may be a secret under a
//! mistyped name. Of alternatives, one that says "secret" suffices.

use std::ptr;

use serde_json::{
    Map, Value,
    value::{RawValue, to_raw_value},
};

use crate::extensions::{HIDDEN, SECRET};

const ALTERNATIVES: [&str; 3] = ["anyOf", "oneOf", "allOf"];

/// The schema that allows everything.
static ANYTHING: Value = Value::Bool(true);

/// The places of the secrets in the values of one schema.
#[derive(Debug)]
pub struct Secrets(Value);

impl Secrets {
    /// Reads a schema that has its definitions under `$defs`; `None` if it has no secrets.
    pub fn of(schema: Map<String, Value>) -> Option<Self> {
        Some(Self::new(schema)).filter(|secrets| Self::are_in(&secrets.0))
    }

    pub(crate) fn new(schema: Map<String, Value>) -> Self {
        Self(Value::Object(schema))
    }

    /// Returns true if any part of a schema has the mark. References are not followed.
    pub(crate) fn are_in(schema: &Value) -> bool {
        is_marked(schema)
            || schema.as_object().is_some_and(|keywords| keywords.values().any(Self::are_in))
            || schema.as_array().is_some_and(|all| all.iter().any(Self::are_in))
    }

    /// Hides the secrets of a value. Null stays, because it says that there is none.
    pub fn hide(&self, value: &mut Value) {
        self.hide_by(vec![&self.0], value);
    }

    /// Returns JSON without its secrets. If it is nested too deeply to be read, all of it is hidden.
    pub fn hidden(&self, json: &RawValue) -> Box<RawValue> {
        let mut value = serde_json::from_str(json.get()).unwrap_or_else(|_| HIDDEN.into());
        self.hide(&mut value);
        to_raw_value(&value).unwrap_or_default()
    }

    /// Returns true if a valid value has `***` in the place of a secret, as a copy of what was shown has.
    pub fn has_placeholder(&self, value: &Value) -> bool {
        // In the place of a secret, a text is hidden again and null is not. Elsewhere, neither is.
        let shown_with = |stand_in: Value| {
            let mut value = value.clone();
            replace_placeholders(&mut value, &stand_in);
            self.hide(&mut value);
            replace_placeholders(&mut value, &Value::Null)
        };
        shown_with("".into()) > shown_with(Value::Null)
    }

    fn hide_by<'a>(&'a self, schemas: Vec<&'a Value>, value: &mut Value) {
        if value.is_null() {
            return;
        }
        let mut schemas = self.with_alternatives(schemas);
        let is_secret = schemas.iter().any(|schema| is_marked(schema));
        schemas.retain(|schema| describes(schema, value));
        if is_secret || schemas.is_empty() {
            *value = HIDDEN.into();
        } else if let Value::Object(fields) = value {
            for (name, field) in fields {
                self.hide_by(schemas.iter().flat_map(|it| of_field(it, name)).collect(), field);
            }
        } else if let Value::Array(items) = value {
            for (index, item) in items.iter_mut().enumerate() {
                self.hide_by(schemas.iter().filter_map(|it| of_item(it, index)).collect(), item);
            }
        }
    }

    /// Adds the schemas that these refer to or consist of, each once.
    fn with_alternatives<'a>(&'a self, mut left: Vec<&'a Value>) -> Vec<&'a Value> {
        let mut all: Vec<&Value> = Vec::new();
        while let Some(schema) = left.pop() {
            if all.iter().any(|known| ptr::eq(*known, schema)) {
                continue;
            }
            all.push(schema);
            let target = schema.get("$ref").and_then(|target| target.as_str()?.strip_prefix('#'));
            left.extend(target.and_then(|pointer| self.0.pointer(pointer)));
            left.extend(
                ALTERNATIVES.iter().filter_map(|key| schema.get(key)?.as_array()).flatten(),
            );
        }
        all
    }
}

/// Returns their number.
fn replace_placeholders(value: &mut Value, by: &Value) -> usize {
    match value {
        Value::String(text) if text == HIDDEN => {
            value.clone_from(by);
            1
        }
        Value::Array(items) => items.iter_mut().map(|it| replace_placeholders(it, by)).sum(),
        Value::Object(fields) => fields.values_mut().map(|it| replace_placeholders(it, by)).sum(),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => 0,
    }
}

fn is_marked(schema: &Value) -> bool {
    schema.get(SECRET) == Some(&Value::Bool(true))
}

/// Returns true if a schema itself, without its alternatives, is for values of this shape. All scalars have one shape,
/// since those of a query are texts.
fn describes(schema: &Value, value: &Value) -> bool {
    let is_scalar = !value.is_object() && !value.is_array();
    let fits = |kind: &Value| match kind.as_str() {
        Some("object") => value.is_object(),
        Some("array") => value.is_array(),
        Some("null") => false,
        _ => is_scalar,
    };
    match schema.get("type") {
        Some(Value::Array(kinds)) => kinds.iter().any(fits),
        Some(kind) => fits(kind),
        None if has_any(schema, &["const", "enum"]) => is_scalar,
        None if has_any(schema, &["properties"]) => value.is_object(),
        None => *schema != Value::Bool(false) && !is_composed(schema),
    }
}

fn of_field<'a>(schema: &'a Value, name: &str) -> Vec<&'a Value> {
    if let Some(field) = schema.get("properties").and_then(|fields| fields.get(name)) {
        return vec![field];
    }
    let patterns = schema.get("patternProperties").and_then(Value::as_object);
    let others = ["additionalProperties", "unevaluatedProperties"].map(|key| schema.get(key));
    let found: Vec<&Value> =
        patterns.into_iter().flat_map(Map::values).chain(others.into_iter().flatten()).collect();
    let is_open = found.is_empty() && !has_any(schema, &["properties"]) && !is_composed(schema);
    if is_open { vec![&ANYTHING] } else { found }
}

fn of_item(schema: &Value, index: usize) -> Option<&Value> {
    match schema.get("prefixItems") {
        Some(first) => first.get(index).or_else(|| schema.get("items")),
        None => schema.get("items").or(Some(&ANYTHING)),
    }
}

fn is_composed(schema: &Value) -> bool {
    has_any(schema, &ALTERNATIVES) || has_any(schema, &["$ref"])
}

fn has_any(schema: &Value, keywords: &[&str]) -> bool {
    keywords.iter().any(|keyword| schema.get(keyword).is_some())
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use schemars::JsonSchema;
    use serde::Serialize;
    use serde_json::json;

    use super::*;
    use crate::{openapi::written_schema, secret::Secret};

    #[derive(Serialize, JsonSchema)]
    #[serde(tag = "kind", content = "of")]
    enum Access {
        Open,
        Pair(u8, #[schemars(transform = Secret)] &'static str),
        Key(#[schemars(transform = Secret)] &'static str),
    }

    #[derive(Serialize, JsonSchema)]
    struct Tree {
        #[serde(flatten)]
        access: Access,
        below: BTreeMap<u8, Option<Self>>,
    }

    fn shown<T: Serialize + JsonSchema>(value: &T) -> Value {
        let mut value = json!(value);
        Secrets::of(written_schema(T::json_schema)).unwrap().hide(&mut value);
        value
    }

    #[test]
    fn a_mark_holds_in_enums_maps_and_recursive_types() {
        let leaf = |access| Some(Tree { access, below: BTreeMap::new() });
        let below = [(1, leaf(Access::Key("x"))), (2, leaf(Access::Pair(1, "x"))), (3, None)];
        let hidden = |kind| json!({ "kind": kind, "of": "***", "below": {} });
        assert_eq!(
            shown(&Tree { access: Access::Open, below: below.into() }),
            json!({ "kind": "Open", "below": { "1": hidden("Key"), "2": hidden("Pair"), "3": null } })
        );
    }

    #[test]
    fn a_mark_holds_in_tuples_and_in_wrappers() {
        #[derive(Serialize, JsonSchema)]
        struct Pair(u8, #[schemars(transform = Secret)] u8);
        #[derive(Serialize, JsonSchema)]
        #[serde(transparent)]
        struct Pin(#[schemars(transform = Secret)] u8);
        assert_eq!(shown(&Pair(1, 2)), json!([1, "***"]));
        assert_eq!(shown(&[Some(Pin(1))]), json!(["***"]));
    }
}
