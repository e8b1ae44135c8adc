//! One parameter: the schema of its type, with the rules and the default of the argument.

use schemars::{Schema, SchemaGenerator};
use serde_json::{Map, Value, json};

use super::{
    CHECKS_ITSELF, VALUES,
    schemas::{INVALID_PATTERN, SECRET_BY_TYPE, Schemas, has_rules, keywords},
    secret::marked_secret,
};
use crate::{
    lean::{CollectInserting as _, inserted},
    path_template::{self, Segment},
    schema::SchemaNode,
    spec::{Location, Number, Parameter, Rule},
};

/// Returns the parameter object of a value in path, query, header or cookie. `template` is the path of its operation.
pub(super) fn parameter(parameter: &Parameter, template: &str, schemas: &mut Schemas) -> Value {
    let schema = schemas.of(|generator| schema(parameter, generator));
    let is_object = is_object(SchemaNode::with_definitions(&schema, schemas.definitions()));
    let mut object: Map<String, Value> = inserted([
        (String::from("name"), parameter.name.into()),
        (String::from("in"), place(parameter).into()),
        (String::from("required"), parameter.is_required().into()),
        (String::from("description"), description(parameter).into()),
        (String::from("schema"), without_null(schema)),
    ]);
    if is_object && parameter.location == Location::Query {
        object.insert(String::from("style"), "deepObject".into());
        object.insert(String::from("explode"), true.into());
    }
    if let Some(example) = parameter.example {
        object.insert(String::from("example"), example());
    }
    object.extend(deprecated(parameter));
    if path_template::segments(template).last() == Some(Segment::Wildcard(parameter.name)) {
        object.insert(String::from("x-arsenal-wildcard"), true.into());
    }
    Value::Object(object)
}

/// Returns the schema of a value inside of a JSON object.
pub(super) fn property(parameter: &Parameter, generator: &mut SchemaGenerator) -> Schema {
    let mut property = keywords(schema(parameter, generator).to_value());
    property.insert(String::from("description"), description(parameter).into());
    if let Some(example) = parameter.example {
        property.insert(String::from("examples"), json!([example()]));
    }
    property.extend(deprecated(parameter));
    property.into()
}

/// Returns the schema of a newtype, whose only field this is.
pub(crate) fn newtype(
    field: &Parameter,
    is_secret: bool,
    generator: &mut SchemaGenerator,
) -> Schema {
    let mut newtype = property(field, generator);
    if field.description.is_empty() {
        newtype.remove("description");
    }
    if is_secret {
        newtype = marked_secret(newtype);
        newtype.insert(CHECKS_ITSELF.to_owned(), true.into());
    }
    if !has_rules(generator) {
        if is_secret {
            newtype.insert(SECRET_BY_TYPE.to_owned(), true.into());
        }
        if let Some(error) = invalid_pattern(field.rules) {
            newtype.insert(INVALID_PATTERN.to_owned(), error.into());
        }
    }
    newtype
}

/// Returns the error of the first pattern that is not a regular expression.
fn invalid_pattern(rules: &[Rule]) -> Option<String> {
    rules.iter().find_map(|rule| match rule {
        Rule::Pattern(pattern) => pattern.error().map(ToString::to_string),
        Rule::Items(rules) => invalid_pattern(rules),
        Rule::Range { .. } | Rule::Length { .. } => None,
    })
}

/// Returns the doc comment of the argument; without one, a sentence made from its name.
pub(super) fn description(parameter: &Parameter) -> String {
    if parameter.description.is_empty() {
        format!("The {}.", parameter.name.replace(['_', '-'], " "))
    } else {
        parameter.description.to_owned()
    }
}

fn deprecated(parameter: &Parameter) -> Option<(String, Value)> {
    parameter.is_deprecated.then(|| (String::from("deprecated"), true.into()))
}

fn place(parameter: &Parameter) -> &'static str {
    match parameter.location {
        Location::Header if parameter.is_cookie() => "cookie",
        Location::Path => "path",
        Location::Header => "header",
        Location::Query | Location::Body | Location::WholeBody | Location::RawBody => "query",
    }
}

fn schema(parameter: &Parameter, generator: &mut SchemaGenerator) -> Schema {
    let schema = (parameter.schema)(generator);
    if parameter.rules.is_empty() && parameter.default.is_none() && parameter.values.is_none() {
        return schema;
    }
    let mut keywords = keywords(schema.to_value());
    // The length of a raw body differs from the length of its base64 form.
    if parameter.location != Location::RawBody && has_rules(generator) {
        add_rules(&mut keywords, parameter.rules, generator);
    }
    if let Some(default) = parameter.default {
        keywords.insert(String::from("default"), default());
    }
    if let Some(values) = parameter.values {
        // For a list, these are the values of its items.
        match keywords.get_mut("items").and_then(Value::as_object_mut) {
            Some(items) => items.insert(VALUES.to_owned(), values.into()),
            None => keywords.insert(VALUES.to_owned(), values.into()),
        };
    }
    keywords.into()
}

fn add_rules(keywords: &mut Map<String, Value>, rules: &[Rule], generator: &SchemaGenerator) {
    let schema = Value::Object(keywords.clone());
    let node = SchemaNode::with_definitions(&schema, generator.definitions());
    let [low, high] =
        if is_list(node) { ["minItems", "maxItems"] } else { ["minLength", "maxLength"] };
    for rule in rules {
        match rule {
            Rule::Items(rules) => {
                let items = keywords.remove("items").and_then(|items| items.as_object().cloned());
                let mut items = items.unwrap_or_default();
                add_rules(&mut items, rules, generator);
                keywords.insert(String::from("items"), Value::Object(items));
            }
            Rule::Range { min, max } => {
                set(keywords, "minimum", min.and_then(number));
                set(keywords, "maximum", max.and_then(number));
            }
            Rule::Length { min, max } => {
                set(keywords, low, min.map(Value::from));
                set(keywords, high, max.map(Value::from));
            }
            Rule::Pattern(pattern) => set(keywords, "pattern", Some(pattern.as_str().into())),
        }
    }
}

fn set(keywords: &mut Map<String, Value>, name: &str, value: Option<Value>) {
    if let Some(value) = value {
        keywords.insert(name.to_owned(), value);
    }
}

/// Returns a bound as JSON; `None` beyond 64 bits, which JSON cannot hold. The check at run time
/// still applies.
fn number(number: Number) -> Option<Value> {
    match number {
        Number::Integer(integer) => serde_json::Number::from_i128(integer).map(Value::Number),
        Number::Float(float) => serde_json::Number::from_f64(float).map(Value::Number),
    }
}

/// True if lengths count items: the type, or the type that it refers to, is an array.
fn is_list(schema: SchemaNode<'_>) -> bool {
    schema.has_type("array")
        || schema.target().is_some_and(|target| target.has_type("array"))
        || schema.subschemas("anyOf").into_iter().flatten().any(is_list)
}

/// True for the schema of a struct or a map, or of an optional one.
fn is_object(schema: SchemaNode<'_>) -> bool {
    let inner = schema.inside_option().unwrap_or(schema);
    inner.resolved().and_then(SchemaNode::only_type) == Some("object")
}

/// Removes null from a schema. In path, query and header a value is absent or present, never null.
pub(super) fn without_null(schema: Value) -> Value {
    let Value::Object(mut keywords) = schema else { return schema };
    if let Some(Value::Array(kinds)) = keywords.get_mut("type") {
        kinds.retain(|kind| kind != "null");
        if let [only] = kinds.as_slice() {
            let only = only.clone();
            keywords.insert(String::from("type"), only);
        }
    }
    if let Some(Value::Array(values)) = keywords.get_mut("enum") {
        values.retain(|value| !value.is_null());
    }
    if let Some(Value::Array(choices)) = keywords.get_mut("anyOf") {
        choices.retain(|choice| choice.get("type").is_none_or(|kind| kind != "null"));
        if let [Value::Object(only)] = choices.as_slice() {
            let only = only.clone();
            keywords.remove("anyOf");
            // The keywords around the choice describe the argument, so they take precedence.
            return Value::Object(only.into_iter().chain(keywords).collect_inserting());
        }
    }
    if keywords.get("default").is_some_and(Value::is_null) {
        keywords.remove("default");
    }
    Value::Object(keywords)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::samples::parameter as sample;

    #[test]
    fn values_are_those_of_the_items_of_a_list() {
        let schema_of = |of: fn(&mut SchemaGenerator) -> Schema| {
            let values = Some("own.list");
            let named = Parameter { schema: of, values, ..sample("own", Location::Query) };
            schema(&named, &mut SchemaGenerator::default()).to_value()
        };
        let one = schema_of(crate::samples::schema::<Option<String>>);
        assert_eq!(one[VALUES], "own.list");
        let list = schema_of(crate::samples::schema::<Vec<String>>);
        assert_eq!((&list["items"][VALUES], &list[VALUES]), (&json!("own.list"), &Value::Null));
    }

    #[test]
    fn a_null_is_no_choice_outside_of_a_body() {
        let cases = [
            (json!({ "type": ["string", "null"] }), json!({ "type": "string" })),
            (
                json!({ "anyOf": [{ "$ref": "#/x" }, { "type": "null" }], "minLength": 1 }),
                json!({ "$ref": "#/x", "minLength": 1 }),
            ),
            (
                json!({ "type": ["string", "null"], "enum": ["a", null] }),
                json!({ "type": "string", "enum": ["a"] }),
            ),
            (json!(true), json!(true)),
        ];
        for (given, expected) in cases {
            assert_eq!(without_null(given), expected);
        }
    }
}
