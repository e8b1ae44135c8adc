//! Converts the text of a flag to the JSON value that its parameter expects.
//!
//! The command line never refuses a value here. A text that does not fit its kind is sent as a text, so
//! that the server reports the mistake, in the same words as to every other client.

use arsenal_core::lean::from_json;
use serde_json::{Map, Value};

use crate::catalogue::Kind;

/// Returns the value of a flag that was given once.
pub(super) fn value(text: &str, kind: &Kind) -> Value {
    let converted = match kind {
        Kind::Text | Kind::Word | Kind::File | Kind::Choice(_) => None,
        Kind::Boolean | Kind::Number { .. } => {
            parse_without_loss(text.trim()).filter(|value| value.is_boolean() || value.is_number())
        }
        Kind::List(_) => Some(list(&[text], kind)),
        Kind::Object(field_kinds, other_kind) => {
            let kind_of_field =
                |name: &str| field_kinds.get(name).or(other_kind.as_deref()).unwrap_or(&Kind::Any);
            parse_object_or_array(text).or_else(|| parse_assignments(text, kind_of_field))
        }
        Kind::Any => parse_without_loss(text),
    };
    converted.unwrap_or_else(|| text.into())
}

/// Returns the list for all texts of one flag. `--node a --node b`, `--node a,b` and
/// `--node '["a","b"]'` give the same list.
pub(super) fn list(texts: &[&str], kind: &Kind) -> Value {
    let item_kind = if let Kind::List(item_kind) = kind { item_kind } else { &Kind::Any };
    let items_are_texts = matches!(item_kind, Kind::Text | Kind::Word);
    let mut items = Vec::new();
    for text in texts {
        match parse_object_or_array(text) {
            Some(Value::Array(several)) => items.extend(several),
            Some(object) if !items_are_texts => items.push(object),
            // A comma separates items only if no item can contain a comma.
            _ if item_kind.is_without_commas() => {
                items.extend(text.split(',').map(|part| value(part.trim(), item_kind)));
            }
            _ => items.push(value(text, item_kind)),
        }
    }
    items.into()
}

/// Parses any JSON, except for a whole number beyond 64 bits, which would lose its last digits.
fn parse_without_loss(text: &str) -> Option<Value> {
    let value: Value = from_json(text).ok()?;
    let is_whole_number = text.trim_start_matches('-').bytes().all(|byte| byte.is_ascii_digit());
    let was_rounded = is_whole_number && !value.is_i64() && !value.is_u64();
    if was_rounded { None } else { Some(value) }
}

/// Parses an object or an array that was typed as JSON.
fn parse_object_or_array(text: &str) -> Option<Value> {
    if text.trim_start().starts_with(['{', '[']) { from_json(text).ok() } else { None }
}

/// Parses `name=value,name=value` as an object. Returns `None` unless the text begins with a name.
fn parse_assignments<'a>(text: &str, kind_of_field: impl Fn(&str) -> &'a Kind) -> Option<Value> {
    let mut assignments: Vec<(&str, String)> = Vec::new();
    for part in text.split(',') {
        if let Some((name, field_text)) = part.split_once('=') {
            assignments.push((name.trim(), field_text.to_owned()));
        } else {
            // No name follows this comma, so the comma belongs to the value before it.
            let (_name, field_text) = assignments.last_mut()?;
            field_text.push(',');
            field_text.push_str(part);
        }
    }
    let mut object = Map::new();
    for (name, field_text) in assignments {
        object.insert(name.to_owned(), value(&field_text, kind_of_field(name)));
    }
    Some(object.into())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn number() -> Kind {
        Kind::Number { range: String::new() }
    }

    #[test]
    fn texts_get_the_type_that_the_server_expects() {
        let child = Kind::Object(
            [(String::from("count"), number()), (String::from("blueprint"), Kind::Text)].into(),
            None,
        );
        let labels = Kind::Object(std::collections::BTreeMap::new(), Some(Box::new(Kind::Text)));
        for (text, kind, expected) in [
            ("5", number(), json!(5)),
            ("five", number(), json!("five")),
            ("123456789012345678901", number(), json!("123456789012345678901")),
            ("5", Kind::Text, json!("5")),
            ("true", Kind::Boolean, json!(true)),
            ("5", Kind::Any, json!(5)),
            ("tick", Kind::Any, json!("tick")),
            (r#"{"count":2}"#, child.clone(), json!({ "count": 2 })),
            (
                "blueprint=counter, count=2",
                child.clone(),
                json!({ "blueprint": "counter", "count": 2 }),
            ),
            ("counter", child, json!("counter")),
            ("zone=1,2,disk=ssd", labels, json!({ "zone": "1,2", "disk": "ssd" })),
        ] {
            assert_eq!(value(text, &kind), expected, "{text}");
        }
    }

    #[test]
    fn a_list_can_be_typed_in_three_ways() {
        let words = Kind::List(Box::new(Kind::Word));
        for texts in [&["a", "b"][..], &["a,b"], &[r#"["a", "b"]"#]] {
            assert_eq!(list(texts, &words), json!(["a", "b"]));
        }
        let texts = Kind::List(Box::new(Kind::Text));
        assert_eq!(list(&["a,b", "{c}"], &texts), json!(["a,b", "{c}"]));
        assert_eq!(list(&["1,2"], &Kind::List(Box::new(number()))), json!([1, 2]));
    }
}
