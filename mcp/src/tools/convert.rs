//! Gives arguments the types of their schema. Real clients send numbers, lists and objects as text, a
//! name as a number, and null or an empty text for a value that they leave out. What does not fit even
//! then stays unchanged, so that the operation can say what is wrong. Pure.

use std::mem::take;

use arsenal_core::{answer::Shown, lean::from_json};
use serde_json::{Map, Value};

/// Converts the arguments of a tool or an operation that has this schema.
pub(super) fn convert(arguments: &mut Map<String, Value>, schema: Map<String, Value>) {
    let schema = Value::Object(schema);
    let schema = Shown::new(&schema, &schema);
    for (name, value) in &mut *arguments {
        // A client writes JSON as text if a parameter has no type. Further inside, a text is meant.
        let parameter = schema.field(name);
        if parameter.is_known() && types(&parameter).is_empty() {
            *value = structure(value).unwrap_or_else(|| take(value));
        }
    }
    convert_fields(arguments, &schema);
}

fn convert_fields(fields: &mut Map<String, Value>, schema: &Shown<'_>) {
    let required = || schema.keywords("required").filter_map(Value::as_array).flatten();
    let named = schema.names();
    fields.retain(|name, value| {
        let field = schema.field(name);
        let is_optional = named.contains(&&**name) && !required().any(|one| one == name);
        convert_value(value, &field);
        let is_blank = value.is_null() || matches!(value.as_str(), Some("" | "null"));
        !(is_optional && is_blank && !fits(value, &types(&field)))
    });
}

fn convert_value(value: &mut Value, schema: &Shown<'_>) {
    let types = types(schema);
    if types.is_empty() {
        return;
    }
    let fitting = |other: &Value| fits(other, &types);
    // An enum can have texts and objects as its cases.
    let mut converted = structure(value).filter(fitting);
    if converted.is_none() && !fitting(value) {
        converted = readings(value, schema).into_iter().flatten().find(fitting);
    }
    *value = converted.unwrap_or_else(|| take(value));
    match value {
        Value::Object(fields) => convert_fields(fields, schema),
        Value::Array(items) => {
            let schema = schema.items();
            for item in items {
                convert_value(item, &schema);
            }
        }
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}

/// Returns the object or the list that a text contains.
fn structure(value: &Value) -> Option<Value> {
    let text = value.as_str().filter(|text| text.trim_start().starts_with(['{', '[']))?;
    from_json(text).ok()
}

/// Returns what else a value can mean, the likeliest first: another single value, or a list.
fn readings(value: &Value, schema: &Shown<'_>) -> [Option<Value>; 2] {
    let items = types(&schema.items());
    // A list in a list of the same type would be wrapped again and again.
    let is_flat = !items.is_empty() && !items.contains(&"array");
    let (single, list) = match value {
        Value::String(text) => {
            let is_broken = text.is_empty() || text.starts_with('[');
            let has_commas = items.contains(&"string") || items.contains(&"object");
            let parts: Value =
                if has_commas { [&**text].into() } else { text.split(',').collect() };
            // Python writes `True`.
            (
                from_json(&text.to_ascii_lowercase()).ok().filter(is_single),
                (!is_broken).then_some(parts),
            )
        }
        // Some clients write every number with a fraction.
        Value::Number(number) if number.is_f64() => {
            let whole = number.to_string().strip_suffix(".0").and_then(|it| it.parse().ok());
            (whole, Some([value.clone()].into()))
        }
        Value::Number(_) | Value::Bool(_) => {
            (Some(value.to_string().into()), Some([value.clone()].into()))
        }
        Value::Object(_) | Value::Array(_) | Value::Null => (None, None),
    };
    [single, list.filter(|_| is_flat)]
}

const fn is_single(value: &Value) -> bool {
    matches!(value, Value::Null | Value::Bool(_) | Value::Number(_))
}

/// Returns the types that a schema allows; none if it allows any value.
fn types<'a>(schema: &Shown<'a>) -> Vec<&'a str> {
    let names = |types: &'a Value| {
        types.as_array().map_or_else(|| std::slice::from_ref(types), Vec::as_slice)
    };
    let types: Vec<&str> =
        schema.keywords("type").flat_map(names).filter_map(Value::as_str).collect();
    // This is how an optional value of any type is written.
    if types.iter().all(|name| *name == "null") { Vec::new() } else { types }
}

fn fits(value: &Value, types: &[&str]) -> bool {
    let name = match value {
        Value::Null => "null",
        Value::Bool(_) => "boolean",
        Value::Number(number) if !number.is_f64() && types.contains(&"integer") => "integer",
        Value::Number(_) => "number",
        Value::String(_) => "string",
        Value::Array(_) => "array",
        Value::Object(_) => "object",
    };
    types.is_empty() || types.contains(&name)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn converted(parameter: &Value, given: &Value) -> Option<Value> {
        let child = json!({ "type": "object", "properties": { "count": { "type": "integer" }, "any": {} } });
        let schema = json!({ "properties": { "x": parameter }, "$defs": { "Child": child } });
        let mut arguments = Map::from_iter([(String::from("x"), given.clone())]);
        convert(&mut arguments, schema.as_object().unwrap().clone());
        arguments.remove("x")
    }

    #[test]
    fn values_get_the_type_of_their_parameter() {
        let of = |name: &str| json!({ "type": name });
        let list = |items: Value| json!({ "type": "array", "items": items });
        let child = json!({ "$ref": "#/$defs/Child" });
        for (parameter, given, expected) in [
            (of("integer"), json!(" 1"), json!(1)),
            (of("integer"), json!(5.0), json!(5)),
            (of("number"), json!("0.5"), json!(0.5)),
            (of("boolean"), json!("False"), json!(false)),
            (of("string"), json!(7), json!("7")),
            (json!({ "type": ["integer", "null"] }), json!("null"), json!(null)),
            (json!({}), json!(r#"{"add":1}"#), json!({ "add": 1 })),
            (list(of("string")), json!(r#"["A", "b"]"#), json!(["A", "b"])),
            (list(of("string")), json!("a,b"), json!(["a,b"])),
            (list(of("integer")), json!("1, 2"), json!([1, 2])),
            (list(of("integer")), json!(1), json!([1])),
            (list(child.clone()), json!([r#"{"count":"2"}"#]), json!([{ "count": 2 }])),
            (json!({ "oneOf": [of("string"), child] }), json!("{}"), json!({})),
        ] {
            assert_eq!(converted(&parameter, &given), Some(expected), "{given} for {parameter}");
        }
        for left_out in [json!(null), json!(""), json!("null")] {
            assert_eq!(converted(&of("integer"), &left_out), None, "{left_out}");
        }
    }

    #[test]
    fn values_that_fit_or_cannot_fit_stay_unchanged() {
        for (parameter, given) in [
            (json!({ "type": "string" }), json!("5")),
            (json!({ "type": "string" }), json!("")),
            (json!({ "type": "string" }), json!("[1]")),
            (json!({ "type": ["string", "null"] }), json!("null")),
            (json!({ "anyOf": [{ "type": "integer" }, { "type": "string" }] }), json!("5")),
            (json!({}), json!("5")),
            (json!({}), json!(null)),
            (json!({ "$ref": "#/$defs/Child" }), json!({ "any": "[1]", "other": "" })),
            (json!({ "type": "integer" }), json!("many")),
            (json!({ "type": "integer" }), json!(1.5)),
            (json!({ "type": "integer" }), json!("123456789012345678901")),
        ] {
            assert_eq!(converted(&parameter, &given), Some(given), "{parameter}");
        }
    }
}
