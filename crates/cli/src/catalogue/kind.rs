//! What values a parameter takes, as far as a command line needs to know: a small part of JSON
//! Schema. The server alone judges a value.

use std::collections::BTreeMap;

use arsenal_core::{lean::CollectInserting as _, schema::SchemaNode};
use regex::Regex;
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// The number of levels of nested objects that are described. Deeper levels take any JSON.
const DEPTH_MAX: u8 = 4;

/// The extension of a file that a request carries.
const UPLOAD: &str = "x-arsenal-upload";

/// The kind of values that a parameter takes.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) enum Kind {
    /// Any JSON.
    #[default]
    Any,
    /// `true` or `false`.
    Boolean,
    /// A number, with its range as text, such as `1 to 500`.
    Number {
        /// The range; empty if every number is accepted.
        range: String,
    },
    /// A text.
    Text,
    /// A text that has no commas, such as the name of a node.
    Word,
    /// One of these texts.
    Choice(Vec<String>),
    /// A file, which the user names by its path.
    File,
    /// A list.
    List(Box<Self>),
    /// An object: the kinds of its named fields, and the kind of any further field if such fields are described.
    Object(BTreeMap<String, Self>, Option<Box<Self>>),
}

impl Kind {
    /// Returns the kind of the values that a schema describes.
    pub(crate) fn of(schema: SchemaNode<'_>) -> Self {
        Self::within(schema, DEPTH_MAX)
    }

    /// Returns the kind of a schema, as far as `depth` levels of it tell.
    fn within(schema: SchemaNode<'_>, depth: u8) -> Self {
        let Some(schema) = schema.resolved() else { return Self::Any };
        if schema.keyword(UPLOAD).is_some() {
            return Self::File;
        }
        if depth == 0 {
            return Self::Any;
        }
        let inner = |schema: SchemaNode<'_>| Self::within(schema, depth - 1);
        if let Some(choices) = choices(schema) {
            return Self::Choice(choices);
        }
        if let Some(only) = only_choice(schema) {
            return inner(only);
        }
        match schema.only_type() {
            Some("boolean") => Self::Boolean,
            Some("integer" | "number") => {
                Self::Number { range: range(schema, "minimum", "maximum") }
            }
            Some("string") if forbids_commas(schema) => Self::Word,
            Some("string") => Self::Text,
            Some("array") => Self::List(Box::new(schema.items().map_or(Self::Any, inner))),
            Some("object") => {
                let fields =
                    schema.properties().map(|(name, field)| (name.to_owned(), inner(field)));
                let others =
                    schema.keyword("additionalProperties").filter(|other| other.is_object());
                let others = others.map(|other| Box::new(inner(schema.child(other))));
                Self::Object(fields.collect_inserting(), others)
            }
            _ => Self::Any,
        }
    }

    /// Returns true for a file, and for a list of files.
    pub(crate) fn has_files(&self) -> bool {
        if let Self::List(item) = self { **item == Self::File } else { *self == Self::File }
    }

    /// Returns true if no value contains a comma, so that a list can be written with commas.
    pub(crate) fn is_without_commas(&self) -> bool {
        matches!(self, Self::Boolean | Self::Number { .. } | Self::Choice(_) | Self::Word)
    }
}

/// Returns the texts of an enumeration, however it is written.
fn choices(schema: SchemaNode<'_>) -> Option<Vec<String>> {
    let values: Vec<&Value> = match schema.keyword("enum").and_then(Value::as_array) {
        Some(values) => values.iter().collect(),
        None => {
            let cases = schema.subschemas("oneOf")?;
            cases.into_iter().map(|case| case.keyword("const")).collect::<Option<_>>()?
        }
    };
    let present = values.into_iter().filter(|value| !value.is_null());
    present.map(|value| value.as_str().map(str::to_owned)).collect()
}

/// Returns the only choice besides null.
fn only_choice(schema: SchemaNode<'_>) -> Option<SchemaNode<'_>> {
    let mut choices = schema.alternatives().or_else(|| schema.subschemas("allOf"))?;
    choices.retain(|choice| !choice.is_null());
    if let [only] = choices[..] { Some(only) } else { None }
}

/// Returns true if the pattern of a text refuses a list with commas.
fn forbids_commas(schema: SchemaNode<'_>) -> bool {
    let pattern = schema.keyword("pattern").and_then(Value::as_str);
    let regex = pattern.and_then(|pattern| Regex::new(pattern).ok());
    regex.is_some_and(|regex| !regex.is_match("a,b") && !regex.is_match("a, b"))
}

/// Returns the limits of a text or a list in words; empty if it has none.
pub(super) fn length(schema: SchemaNode<'_>) -> String {
    let limits = [("minLength", "maxLength", "character"), ("minItems", "maxItems", "item")];
    let words = limits.into_iter().map(|(low, high, noun)| match range(schema, low, high) {
        range if range.is_empty() => range,
        range if range.ends_with(" 1") => format!("{range} {noun}"),
        range => format!("{range} {noun}s"),
    });
    words.collect()
}

/// Returns the bounds that two keywords set, in words; empty if the schema has neither.
fn range(schema: SchemaNode<'_>, low: &str, high: &str) -> String {
    let bound = |name: &str| schema.keyword(name).filter(|bound| !is_technical(bound));
    match (bound(low), bound(high)) {
        (Some(low), Some(high)) if low == high => format!("exactly {low}"),
        (Some(low), Some(high)) => format!("{low} to {high}"),
        (Some(low), None) => format!("at least {low}"),
        (None, Some(high)) => format!("at most {high}"),
        (None, None) => String::new(),
    }
}

/// True for the bounds of integer types, which nobody reaches.
fn is_technical(bound: &Value) -> bool {
    bound.as_f64().is_some_and(|bound| bound.abs() > f64::from(i32::MAX))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn schemas_are_read_in_all_forms_that_documents_have() {
        let definitions = json!({
            "Order": { "type": "string", "enum": ["asc", "desc"] },
            "Class": { "oneOf": [{ "const": "eventual" }, { "const": "strict" }] },
            "Child": {
                "type": "object",
                "properties": { "count": { "type": "integer", "minimum": 1, "maximum": 9 } },
            },
            "Circle": { "$ref": "#/x/Circle" },
        });
        let definitions = definitions.as_object().unwrap();
        let choice =
            |texts: &[&str]| Kind::Choice(texts.iter().map(|text| (*text).to_owned()).collect());
        let number = |range: &str| Kind::Number { range: range.to_owned() };
        let child = Kind::Object([(String::from("count"), number("1 to 9"))].into(), None);
        for (schema, expected) in [
            (json!({ "$ref": "#/components/schemas/Order" }), choice(&["asc", "desc"])),
            (
                json!({ "anyOf": [{ "$ref": "#/$defs/Class" }, { "type": "null" }] }),
                choice(&["eventual", "strict"]),
            ),
            (json!({ "type": ["integer", "null"], "minimum": 0 }), number("at least 0")),
            (
                json!({ "type": "array", "items": { "$ref": "x/Child" } }),
                Kind::List(Box::new(child)),
            ),
            (
                json!({ "type": "object", "additionalProperties": { "type": "string" } }),
                Kind::Object(BTreeMap::new(), Some(Box::new(Kind::Text))),
            ),
            (json!({ "$ref": "#/x/Circle" }), Kind::Any),
            (json!({ "type": "string", "pattern": "^[a-z]+$" }), Kind::Word),
            (json!({ "type": "string", "pattern": "^[^ ]+$" }), Kind::Text),
            (json!({}), Kind::Any),
            (json!(true), Kind::Any),
        ] {
            assert_eq!(
                Kind::of(SchemaNode::with_definitions(&schema, definitions)),
                expected,
                "{schema}"
            );
        }
    }
}
