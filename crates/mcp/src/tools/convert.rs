//! Coerces arguments to the types of their schema. Pure.
//!
//! Real clients send numbers, lists and objects as text, a name as a number, and null or an empty text for a value that
//! they leave out. A value that cannot be coerced stays unchanged, so that the operation can say what is wrong.
//!
//! The arguments go from text to text, one level at a time, so that they take little more memory than their size.
//! Fields are sorted and spaces left out: a call that is repeated with an idempotency key must have the same bytes.

use std::fmt::{self, Write as _};

use arsenal_core::{
    lean::from_json,
    schema::SchemaView,
    sizes::{TooManyValues, check_json},
};
use serde::{
    Deserializer as _,
    de::{SeqAccess, Visitor},
};
use serde_json::{Map, Value, value::RawValue};

use crate::arguments::{Arguments, Fields};

/// The deepest level that is converted. Each level reads all levels below it once more.
const DEPTH_MAX: usize = 32;

/// Converts the arguments of a tool or an operation that has this schema.
///
/// # Errors
///
/// A text that stands for an object or a list has too many values.
pub(super) fn convert(
    arguments: &Arguments,
    schema: Map<String, Value>,
) -> Result<Arguments, TooManyValues> {
    let schema = Value::Object(schema);
    let json = String::with_capacity(arguments.as_json().len());
    let mut writer = CoercingWriter { json, depth: 0, refusal: None };
    writer.object(&arguments.fields(), &SchemaView::new(&schema, &schema));
    match writer.refusal {
        Some(refusal) => Err(refusal),
        None => Ok(Arguments::of_object(writer.json)),
    }
}

/// Writes converted values as JSON.
struct CoercingWriter {
    /// The output so far.
    json: String,
    /// The number of objects and lists around the value that is being written.
    depth: usize,
    /// Set once a text has turned out to contain too many values. The output is then discarded.
    refusal: Option<TooManyValues>,
}

impl CoercingWriter {
    /// Writes any JSON value, converted as far as possible.
    fn value(&mut self, json: &str, schema: &SchemaView<'_>) {
        if self.depth > DEPTH_MAX {
            return self.json.push_str(json);
        }
        let written = if json.starts_with('[') {
            self.list(json, schema)
        } else if json.starts_with('{') {
            from_json(json).map(|fields| self.object(&fields, schema))
        } else {
            from_json(json).map(|scalar| self.scalar(&scalar, schema))
        };
        // A value that cannot be read, such as a number that is out of range, is left for the operation to refuse.
        if written.is_err() {
            self.json.push_str(json);
        }
    }

    /// Writes an object, without the optional fields whose value only stands for "left out".
    fn object(&mut self, fields: &Fields<'_>, schema: &SchemaView<'_>) {
        let field_names = schema.names();
        let are_parameters = self.depth == 0;
        self.open('{');
        for (name, value) in fields {
            let field = schema.field(name);
            let field_start = self.json.len();
            self.separate();
            self.write(&Value::from(name.as_str()));
            self.json.push(':');
            let value_start = self.json.len();
            // A client writes JSON as text if a parameter has no type. Further inside, a text is meant.
            if are_parameters && field.is_known() && field.types().is_empty() {
                self.untyped_parameter(value.get(), &field);
            } else {
                self.value(value.get(), &field);
            }
            let is_optional = field_names.contains(&name.as_str()) && !schema.requires(name);
            let placeholder = self.json.get(value_start..).and_then(placeholder_for_absent);
            if is_optional
                && placeholder.is_some_and(|placeholder| !fits(&placeholder, &field.types()))
            {
                self.json.truncate(field_start);
            }
        }
        self.close('}');
    }

    /// Writes a parameter that takes any JSON. A text that contains an object or a list becomes that object or list.
    fn untyped_parameter(&mut self, json: &str, schema: &SchemaView<'_>) {
        let text = from_json::<String>(json).unwrap_or_default();
        let structure = self.structure(&text);
        self.value(structure.unwrap_or(json), schema);
    }

    /// Writes a list, item by item. Writes nothing if the list cannot be read.
    fn list(&mut self, json: &str, schema: &SchemaView<'_>) -> serde_json::Result<()> {
        let items = schema.items();
        let start = self.json.len();
        self.open('[');
        let mut write_item = |item: &RawValue| {
            self.separate();
            self.value(item.get(), &items);
        };
        let mut reader = serde_json::Deserializer::from_slice(json.as_bytes());
        let outcome = reader.deserialize_seq(EachItem(&mut write_item));
        self.close(']');
        outcome.inspect_err(|_| self.json.truncate(start))
    }

    /// Writes a value that is neither an object nor a list. The first reading that fits the schema is taken: the structure
    /// in a text, the value itself, the value as another scalar, or a list that has the value.
    fn scalar(&mut self, value: &Value, schema: &SchemaView<'_>) {
        let types = schema.types();
        // An enum can have texts and objects as its cases.
        let may_be_structure = |text: &&str| match text.trim_start().chars().next() {
            Some('{') => types.contains(&"object"),
            Some('[') => types.contains(&"array"),
            _ => false,
        };
        let text = value.as_str().filter(may_be_structure);
        if let Some(structure) = text.and_then(|text| self.structure(text)) {
            self.value(structure, schema);
        } else if fits(value, &types) {
            self.write(value);
        } else if let Some(other) = other_reading(value).filter(|other| fits(other, &types)) {
            self.write(&other);
        } else if types.contains(&"array") {
            self.scalar_as_list(value, &schema.items());
        } else {
            self.write(value);
        }
    }

    /// Writes a scalar as a list with one item, or with the parts between its commas.
    fn scalar_as_list(&mut self, value: &Value, items: &SchemaView<'_>) {
        let item_types = items.types();
        // A list in a list of the same type would be wrapped again and again.
        let is_flat = !item_types.is_empty() && !item_types.contains(&"array");
        // Such a text is no item: it is empty, or a list that could not be read.
        let is_broken = value.as_str().is_some_and(|text| text.is_empty() || text.starts_with('['));
        if !is_flat || is_broken || value.is_null() {
            return self.write(value);
        }
        let items_have_commas = item_types.contains(&"string") || item_types.contains(&"object");
        self.open('[');
        match value.as_str().filter(|_| !items_have_commas) {
            Some(text) => {
                for part in text.split(',') {
                    self.separate();
                    self.scalar(&part.into(), items);
                }
            }
            None => self.scalar(value, items),
        }
        self.close(']');
    }

    /// Returns the object or the list that a text contains.
    fn structure<'t>(&mut self, text: &'t str) -> Option<&'t str> {
        if !starts_structure(text) || self.refusal.is_some() {
            return None;
        }
        let json = from_json::<&RawValue>(text).ok()?.get();
        // The message was weighed with this text as one value.
        self.refusal = check_json(json.as_bytes()).err();
        self.refusal.is_none().then_some(json)
    }

    /// Begins an object or a list.
    fn open(&mut self, bracket: char) {
        self.json.push(bracket);
        self.depth += 1;
    }

    /// Ends an object or a list.
    fn close(&mut self, bracket: char) {
        self.json.push(bracket);
        self.depth -= 1;
    }

    /// Writes a comma, unless the first field or item follows.
    fn separate(&mut self) {
        if !self.json.ends_with(['{', '[']) {
            self.json.push(',');
        }
    }

    /// Writes a scalar unchanged.
    fn write(&mut self, scalar: &Value) {
        write!(self.json, "{scalar}").expect("a string takes any text");
    }
}

/// A visitor that passes each item of a list to a function, and keeps no item.
struct EachItem<'a>(&'a mut dyn FnMut(&RawValue));

impl<'de> Visitor<'de> for EachItem<'_> {
    type Value = ();

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("a list")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<(), A::Error> {
        while let Some(item) = items.next_element()? {
            (self.0)(item);
        }
        Ok(())
    }
}

/// Returns true if a text begins like a JSON object or list.
fn starts_structure(text: &str) -> bool {
    text.trim_start().starts_with(['{', '['])
}

/// Parses a value that clients write for a field that they leave out; `None` for any other value.
fn placeholder_for_absent(json: &str) -> Option<Value> {
    if matches!(json, "null" | r#""""# | r#""null""#) { from_json(json).ok() } else { None }
}

/// Returns the scalar of another type that a value can stand for, such as `5` for `"5"`.
fn other_reading(value: &Value) -> Option<Value> {
    match value {
        Value::String(text) if starts_structure(text) => None,
        // Python writes `True`.
        Value::String(text) => from_json(&text.to_ascii_lowercase()).ok().filter(is_literal),
        // Some clients write every number with a fraction.
        Value::Number(number) if number.is_f64() => {
            number.to_string().strip_suffix(".0")?.parse().ok()
        }
        Value::Number(_) | Value::Bool(_) => Some(value.to_string().into()),
        Value::Object(_) | Value::Array(_) | Value::Null => None,
    }
}

/// Returns true for the values that JSON writes without quotes or brackets.
const fn is_literal(value: &Value) -> bool {
    matches!(value, Value::Null | Value::Bool(_) | Value::Number(_))
}

/// Returns true if a value has one of these types. No types stand for any value.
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
        let arguments = Map::from_iter([(String::from("x"), given.clone())]);
        let converted = convert(&arguments.into(), schema.as_object().unwrap().clone());
        converted.unwrap().to_values().unwrap().remove("x")
    }

    fn converted_text(parameter: &Value, json: &str) -> Result<String, TooManyValues> {
        let schema = json!({ "properties": { "x": parameter } });
        let arguments = Arguments::of_object(format!(r#"{{"x": {json}}}"#));
        convert(&arguments, schema.as_object().unwrap().clone()).map(Arguments::into_json)
    }

    #[test]
    fn equal_values_have_equal_bytes() {
        let expected = r#"{"x":{"a":["ä",100.0],"b":{"c":2,"d":null}}}"#;
        let given = r#"{ "b": {"d": null, "c": 1, "c": 2}, "a": [ "\u00e4", 1e2 ] }"#;
        assert_eq!(converted_text(&json!({}), given).unwrap(), expected);
    }

    #[test]
    fn a_text_is_weighed_only_if_it_stands_for_a_structure() {
        let text = json!(format!("[{}0]", r#"{"a":0},"#.repeat(200_000))).to_string();
        for parameter in [json!({ "type": "array" }), json!({})] {
            assert_eq!(converted_text(&parameter, &text), Err(TooManyValues), "{parameter}");
        }
        for name in ["string", "integer", "object"] {
            let converted = converted_text(&json!({ "type": name }), &text);
            assert!(converted == Ok(format!(r#"{{"x":{text}}}"#)), "{name}");
        }
    }

    #[test]
    fn what_is_too_deep_or_no_value_is_left_to_the_operation() {
        let lists = json!({ "type": "array", "items": { "$ref": "#/properties/x" } });
        let deep = format!("{}{}", "[".repeat(100_000), "]".repeat(100_000));
        for json in [&*deep, "[1e999]", r#"[{"\ud800":1}]"#] {
            assert_eq!(converted_text(&lists, json), Ok(format!(r#"{{"x":{json}}}"#)));
        }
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
