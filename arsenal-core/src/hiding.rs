//! Replaces the secrets in a JSON value, guided by its schema. Pure.
//!
//! The value need not be valid. A part that the schema does not describe is hidden, too, because it may be a secret under
//! a mistyped name. If a value has several alternatives, it is hidden as soon as any of them is marked as secret.

use serde_json::{
    Map, Value,
    value::{RawValue, to_raw_value},
};

use crate::{
    extensions::{HIDDEN, SECRET},
    lean::from_json,
    schema::{SchemaNode, SchemaView},
    shown::Shown,
};

/// The depth and the number of the parts of a value for which [`Secrets::shown`] has a verdict. A schema may be recursive.
const SHOWN_DEPTH_MAX: usize = 5;
const SHOWN_PARTS_MAX: usize = 500;

/// The schema that allows everything.
static ANYTHING: Value = Value::Bool(true);

/// The places of the secrets in the values of one schema.
#[derive(Debug)]
pub struct Secrets(Value);

impl Secrets {
    /// Reads a schema that has its definitions under `$defs`; `None` if the schema marks no secrets.
    pub fn of(schema: Map<String, Value>) -> Option<Self> {
        let secrets = Self::new(schema);
        Self::are_in(&secrets.0).then_some(secrets)
    }

    /// Reads a schema that may lack secrets. Values that the schema does not describe are still hidden.
    pub(crate) fn new(schema: Map<String, Value>) -> Self {
        Self(Value::Object(schema))
    }

    /// Returns true if any part of a schema is marked as secret. References are not followed.
    pub fn are_in(schema: &Value) -> bool {
        is_marked(schema)
            || schema.as_object().is_some_and(|keywords| keywords.values().any(Self::are_in))
            || schema.as_array().is_some_and(|schemas| schemas.iter().any(Self::are_in))
    }

    /// Returns true if a field is secret, or one of its own items or members.
    pub(crate) fn are_in_field(&self, name: &str) -> bool {
        let field = SchemaView::new(&self.0, &self.0).field(name);
        let members = field.names().into_iter().map(|member| field.field(member));
        let parts = [field.items(), field.values(), field.clone()].into_iter().chain(members);
        parts.flat_map(|part| [part.items(), part]).any(|part| part.keyword(SECRET).is_some())
    }

    /// Hides the secrets of a value. Null stays, because null says that there is no secret.
    pub fn hide(&self, value: &mut Value) {
        self.hide_by(vec![&self.0], value);
    }

    /// Returns JSON without its secrets. JSON that is nested too deeply to be read is hidden as a whole.
    pub fn hidden(&self, json: &RawValue) -> Box<RawValue> {
        let mut value = from_json(json.get()).unwrap_or_else(|_| HIDDEN.into());
        self.hide(&mut value);
        to_raw_value(&value).unwrap_or_default()
    }

    /// Returns true if a valid value has `***` in the place of a secret, as a copy of a displayed value does.
    pub fn has_placeholder(&self, value: &Value) -> bool {
        // Each `***` is replaced, once by a text and once by null. In the place of a secret, the text is hidden again
        // and null is not, so the counts differ. In any other place, neither is hidden.
        let count_hidden_with = |substitute: Value| {
            let mut value = value.clone();
            replace_placeholders(&mut value, &substitute);
            self.hide(&mut value);
            replace_placeholders(&mut value, &Value::Null)
        };
        count_hidden_with("".into()) > count_hidden_with(Value::Null)
    }

    /// Returns the parts of a value that [`Self::hide`] is sure to leave as they are.
    pub(crate) fn shown(&self) -> Shown {
        let mut parts_left = SHOWN_PARTS_MAX;
        self.shown_by(vec![&self.0], SHOWN_DEPTH_MAX, &mut parts_left)
    }

    /// Takes the steps of [`Self::hide_by`] for each shape that a value may have. It leaves out maps and tuples.
    fn shown_by<'a>(
        &'a self,
        schemas: Vec<&'a Value>,
        depth_left: usize,
        parts_left: &mut usize,
    ) -> Shown {
        let view = SchemaView::of_all(schemas, &self.0);
        let is_secret = view.nodes().any(|schema| is_marked(schema.value()));
        if is_secret || depth_left == 0 || *parts_left == 0 {
            return Shown::default();
        }
        *parts_left -= 1;
        let fitting = |shape| view.nodes().filter(move |schema| describes(*schema, shape));
        let is_allowed = |shape| fitting(shape).next().is_some();
        let is_tuple = view.keyword("prefixItems").is_some();
        let items = (is_allowed(JsonShape::List) && !is_tuple).then(|| {
            let schemas = fitting(JsonShape::List).filter_map(|schema| schema_of_item(schema, 0));
            Box::new(self.shown_by(schemas.collect(), depth_left - 1, parts_left))
        });
        let shown_field = |name: &str| {
            let schemas =
                fitting(JsonShape::Object).flat_map(|schema| schemas_of_field(schema, name));
            (name.to_owned(), self.shown_by(schemas.collect(), depth_left - 1, parts_left))
        };
        let fields = is_allowed(JsonShape::Object)
            .then(|| view.names().into_iter().map(shown_field).collect());
        Shown { has_scalars: is_allowed(JsonShape::Scalar), items, fields }
    }

    /// Hides the secrets of a value that any of these schemas may describe.
    fn hide_by<'a>(&'a self, schemas: Vec<&'a Value>, value: &mut Value) {
        if value.is_null() {
            return;
        }
        let view = SchemaView::of_all(schemas, &self.0);
        let is_secret = view.nodes().any(|schema| is_marked(schema.value()));
        let shape = JsonShape::of(value);
        let fitting = || view.nodes().filter(|schema| describes(*schema, shape));
        if is_secret || fitting().next().is_none() {
            *value = HIDDEN.into();
        } else if let Value::Object(fields) = value {
            for (name, field) in fields {
                let schemas = fitting().flat_map(|schema| schemas_of_field(schema, name));
                self.hide_by(schemas.collect(), field);
            }
        } else if let Value::Array(items) = value {
            for (index, item) in items.iter_mut().enumerate() {
                let schemas = fitting().filter_map(|schema| schema_of_item(schema, index));
                self.hide_by(schemas.collect(), item);
            }
        }
    }
}

/// The kinds of values that are told apart. All scalars are one kind, because those of a query arrive as texts.
#[derive(Clone, Copy, PartialEq, Eq)]
enum JsonShape {
    Object,
    List,
    Scalar,
}

impl JsonShape {
    const fn of(value: &Value) -> Self {
        match value {
            Value::Object(_) => Self::Object,
            Value::Array(_) => Self::List,
            Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => Self::Scalar,
        }
    }
}

/// Replaces each `***` in a value, and returns the number of replacements.
fn replace_placeholders(value: &mut Value, substitute: &Value) -> usize {
    let replace_inside = |inner: &mut Value| replace_placeholders(inner, substitute);
    match value {
        Value::String(text) if text == HIDDEN => {
            value.clone_from(substitute);
            1
        }
        Value::Array(items) => items.iter_mut().map(replace_inside).sum(),
        Value::Object(fields) => fields.values_mut().map(replace_inside).sum(),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => 0,
    }
}

/// Returns true if this very schema is marked as secret.
fn is_marked(schema: &Value) -> bool {
    schema.get(SECRET) == Some(&Value::Bool(true))
}

/// Returns true if a schema itself, without its alternatives, is for values of this shape.
fn describes(schema: SchemaNode<'_>, shape: JsonShape) -> bool {
    let has = |keyword: &str| schema.keyword(keyword).is_some();
    if has("type") {
        return schema.types().any(|name| match name {
            "object" => shape == JsonShape::Object,
            "array" => shape == JsonShape::List,
            "null" => false,
            _ => shape == JsonShape::Scalar,
        });
    }
    if has("const") || has("enum") {
        return shape == JsonShape::Scalar;
    }
    if has("properties") {
        return shape == JsonShape::Object;
    }
    // A composed schema allows only what its components allow, and those are asked by themselves.
    *schema.value() != Value::Bool(false) && !schema.is_composed()
}

/// Returns the schemas that may describe a field of an object. A field without any schema is hidden.
fn schemas_of_field<'a>(object: SchemaNode<'a>, name: &str) -> Vec<&'a Value> {
    if let Some(field) = object.property(name) {
        return vec![field.value()];
    }
    let patterns = object.keyword("patternProperties").and_then(Value::as_object);
    let mut schemas: Vec<&Value> = patterns.into_iter().flat_map(Map::values).collect();
    schemas.extend(object.keyword("additionalProperties"));
    schemas.extend(object.keyword("unevaluatedProperties"));
    let takes_any_field =
        schemas.is_empty() && object.keyword("properties").is_none() && !object.is_composed();
    if takes_any_field { vec![&ANYTHING] } else { schemas }
}

/// Returns the schema of an item of a list or a tuple; `None` beyond the end of a tuple.
fn schema_of_item(list: SchemaNode<'_>, index: usize) -> Option<&Value> {
    let of_other_items = list.keyword("items");
    match list.keyword("prefixItems") {
        Some(of_first_items) => of_first_items.get(index).or(of_other_items),
        None => of_other_items.or(Some(&ANYTHING)),
    }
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

    fn without_secrets<T: Serialize + JsonSchema>(value: &T) -> Value {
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
            without_secrets(&Tree { access: Access::Open, below: below.into() }),
            json!({ "kind": "Open", "below": { "1": hidden("Key"), "2": hidden("Pair"), "3": null } })
        );
    }

    #[test]
    fn only_the_secret_is_hidden_in_a_type_whose_name_is_not_ascii() {
        #[derive(Serialize, JsonSchema)]
        struct Schlüssel {
            label: &'static str,
            #[schemars(transform = Secret)]
            key: &'static str,
        }
        let keys = [Schlüssel { label: "door", key: "x" }];
        assert_eq!(without_secrets(&keys), json!([{ "label": "door", "key": "***" }]));
    }

    #[test]
    fn a_mark_holds_in_tuples_and_in_wrappers() {
        #[derive(Serialize, JsonSchema)]
        struct Pair(u8, #[schemars(transform = Secret)] u8);
        #[derive(Serialize, JsonSchema)]
        #[serde(transparent)]
        struct Pin(#[schemars(transform = Secret)] u8);
        assert_eq!(without_secrets(&Pair(1, 2)), json!([1, "***"]));
        assert_eq!(without_secrets(&[Some(Pin(1))]), json!(["***"]));
    }
}
