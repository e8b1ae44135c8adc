//! Rewords serde's error messages for senders of JSON, who do not know Rust types, variants or
//! maps.
//!
//! serde returns only text, so the text is parsed. Unknown messages stay unchanged. Pure.

use std::fmt;

use super::{moments, rules::narrowed};
use crate::spec::Rule;

/// The start of a message that states the bounds of a type.
const WHOLE_NUMBER: &str = "must be a whole number from ";

/// Returns the description of an error, to be read after the name or the pointer of the value.
pub(super) fn in_plain_words(message: String) -> String {
    plain(&message).unwrap_or(message)
}

fn plain(message: &str) -> Option<String> {
    if message.starts_with("data did not match any variant of untagged enum ") {
        return Some("matches none of the allowed forms".to_owned());
    }
    match message {
        "invalid number" => return Some("must be a number".to_owned()),
        "invalid IP address syntax"
        | "invalid IPv4 address syntax"
        | "invalid IPv6 address syntax" => {
            return Some("must be an IP address, such as 10.0.0.7 or ::1".to_owned());
        }
        _ if moments::is_about_moment(message) => return Some(moments::ANY_MOMENT.to_owned()),
        // From an enum that received a number, a list or null.
        "expected value" => return Some("is not an allowed value".to_owned()),
        _ => {}
    }
    if let Some(field) = message.strip_prefix("missing field ") {
        return Some(format!("lacks the field {field}"));
    }
    if let Some(field) = message.strip_prefix("duplicate field ") {
        return Some(format!("has the field {field} twice"));
    }
    // The value comes first and may contain any text; the expected type comes last.
    let (found, expected) = message.rsplit_once(", expected ")?;
    if found == "unknown variant ``" {
        return Some(format!("is empty: it must be {expected}"));
    }
    if let Some(variant) = found.strip_prefix("unknown variant ") {
        let choices = expected.split('`').skip(1).step_by(2);
        if choices.clone().count() > CHOICES_LISTED_MAX
            && let Some(meant) = crate::nearest::meant(variant.trim_matches('`'), choices)
        {
            return Some(format!("cannot be {variant}; did you mean `{meant}`?"));
        }
        return Some(format!("must be {expected}, not {variant}"));
    }
    if let Some(field) = found.strip_prefix("unknown field ") {
        return Some(format!("unknown field {field}; expected {expected}"));
    }
    if let Some(length) = found.strip_prefix("invalid length ") {
        let expected = kind(expected);
        return Some(format!("must be {expected}, but has a length of {length}"));
    }
    let found =
        found.strip_prefix("invalid type: ").or_else(|| found.strip_prefix("invalid value: "))?;
    Some(format!("must be {}, not {}", kind(expected), value(found)))
}

/// Maximum number of choices that are listed for a typo. A longer list would be cut off.
const CHOICES_LISTED_MAX: usize = 20;

/// Adjusts the bounds in the message if the rules of the parameter narrow a whole number.
pub(super) fn narrowed_by(rules: &[Rule], message: String) -> String {
    let narrower = || {
        let (bounds, found) = message.strip_prefix(WHOLE_NUMBER)?.split_once(", not ")?;
        let (least, most) = bounds.split_once(" to ")?;
        let (least, most) = narrowed(rules, least, most);
        Some(format!("{WHOLE_NUMBER}{least} to {most}, not {found}"))
    };
    narrower().unwrap_or(message)
}

/// Describes the value that was received. Scalars are shown without their kind.
fn value(found: &str) -> &str {
    match found {
        "sequence" => "a list",
        "map" => "an object",
        // JSON that was encoded twice, with all its secrets.
        _ if found.starts_with("string ") && found.contains("\\\":") => "a text",
        "unit value" | "Option value" => "null",
        _ => ["string ", "integer ", "floating point ", "boolean ", "character "]
            .into_iter()
            .find_map(|kind| found.strip_prefix(kind))
            .unwrap_or(found),
    }
}

/// Describes a Rust type in terms of JSON.
fn kind(expected: &str) -> String {
    let whole = match expected.strip_prefix("a nonzero ") {
        Some(number) => nonzero_number(number),
        None => whole_number(expected, 0),
    };
    whole.or_else(|| list_of(expected)).unwrap_or_else(|| scalar(expected).to_owned())
}

fn scalar(expected: &str) -> &str {
    match expected {
        "f32" | "f64" => "a number",
        "a boolean" => "`true` or `false`",
        "a character" => "one character",
        "unit" => "null",
        "a sequence" => "a list",
        "a map" => "an object",
        _ if expected.starts_with("unit struct ") => "null",
        _ if expected.starts_with("struct ") => "an object",
        _ if expected.starts_with("tuple struct ") => "a list",
        _ if expected.starts_with("tuple variant ") => "a list",
        _ => expected,
    }
}

/// Describes a list with the number of items of a tuple, an array or a struct.
fn list_of(expected: &str) -> Option<String> {
    let tail = ["tuple of size ", "an array of length "]
        .into_iter()
        .find_map(|head| expected.strip_prefix("a ").unwrap_or(expected).strip_prefix(head));
    let of_struct =
        || expected.strip_suffix(" elements")?.rsplit_once(" with ").map(|(_, count)| count);
    let items: usize = tail.or_else(of_struct)?.parse().ok()?;
    Some(format!("a list of {items} items"))
}

fn nonzero_number(number: &str) -> Option<String> {
    let except = if number.starts_with('i') { " except 0" } else { "" };
    Some(whole_number(number, 1)? + except)
}

/// Describes a whole number. `least` is the minimum of unsigned types.
fn whole_number(expected: &str, least: u8) -> Option<String> {
    fn from(least: impl fmt::Display, most: impl fmt::Display) -> String {
        format!("a whole number from {least} to {most}")
    }
    Some(match expected {
        "u8" => from(least, u8::MAX),
        "u16" => from(least, u16::MAX),
        "u32" => from(least, u32::MAX),
        "u64" | "usize" => from(least, u64::MAX),
        "i8" => from(i8::MIN, i8::MAX),
        "i16" => from(i16::MIN, i16::MAX),
        "i32" => from(i32::MIN, i32::MAX),
        "i64" | "isize" => from(i64::MIN, i64::MAX),
        "u128" | "i128" => "a whole number".to_owned(),
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use std::num::{NonZeroI8, NonZeroU16};

    use serde::{Deserialize, de::DeserializeOwned};

    use super::*;
    use crate::{decode::read_value, spec::Number};

    #[derive(Debug, Deserialize)]
    #[serde(deny_unknown_fields)]
    #[expect(dead_code, reason = "only read")]
    struct Point {
        x: i8,
        y: i8,
    }

    #[derive(Debug, Deserialize)]
    #[serde(rename_all = "snake_case")]
    enum Colour {
        Red,
        Green,
        Blue,
    }

    #[derive(Debug, Deserialize)]
    #[serde(rename_all = "snake_case")]
    enum Switch {
        On,
        Off,
    }

    #[derive(Debug, Deserialize)]
    #[serde(untagged)]
    #[expect(dead_code, reason = "only read")]
    enum Either {
        Number(u8),
        List(Vec<u8>),
    }

    #[track_caller]
    fn says<T: DeserializeOwned + fmt::Debug>(json: &str, expected: &str) {
        assert_eq!(read_value::<T>(json.as_bytes()).unwrap_err().message, expected);
    }

    #[test]
    fn numbers_say_their_bounds() {
        says::<u8>("300", "must be a whole number from 0 to 255, not `300`");
        says::<i8>("1.5", "must be a whole number from -128 to 127, not `1.5`");
        says::<u32>("\"x\"", "must be a whole number from 0 to 4294967295, not \"x\"");
        says::<NonZeroU16>("0", "must be a whole number from 1 to 65535, not `0`");
        says::<NonZeroI8>("0", "must be a whole number from -128 to 127 except 0, not `0`");
        says::<f64>("[]", "must be a number, not a list");
        says::<u128>("true", "must be a number");
    }

    #[test]
    fn rules_narrow_the_bounds_of_a_number_and_nothing_else() {
        let rules = [Rule::Range { min: None, max: Some(Number::Integer(9)) }];
        let said = |json: &[u8]| read_value::<u8>(json).unwrap_err().message;
        let narrowed = narrowed_by(&rules, said(b"\"5 to 7, not 6\""));
        assert_eq!(narrowed, "must be a whole number from 0 to 9, not \"5 to 7, not 6\"");
        let other = read_value::<bool>(b"1").unwrap_err().message;
        assert_eq!(narrowed_by(&rules, other.clone()), other);
    }

    #[test]
    fn other_types_are_named_as_in_json() {
        says::<bool>("1", "must be `true` or `false`, not `1`");
        says::<String>("{}", "must be a string, not an object");
        says::<Vec<u8>>("3", "must be a list, not `3`");
        says::<Point>("null", "must be an object, not null");
        says::<std::collections::BTreeMap<u8, u8>>("[]", "must be an object, not a list");
        says::<()>("0", "must be null, not `0`");
        says::<(u8, u8)>("[1]", "must be a list of 2 items, but has a length of 1");
        says::<[u8; 3]>("{}", "must be a list of 3 items, not an object");
    }

    #[test]
    fn choices_are_listed() {
        says::<Colour>("\"x\"", "must be one of `red`, `green`, `blue`, not `x`");
        says::<Switch>("\"of\"", "must be `on` or `off`, not `of`");
        says::<Switch>("\"\"", "is empty: it must be `on` or `off`");
        says::<Switch>("3", "is not an allowed value");
        says::<Either>("\"x\"", "matches none of the allowed forms");
    }

    #[test]
    fn fields_are_called_fields() {
        says::<Point>(r#"{"x":1}"#, "lacks the field `y`");
        says::<Point>(r#"{"x":1,"x":2}"#, "has the field `x` twice");
        says::<Point>(r#"{"z":1}"#, "unknown field `z`; expected `x` or `y`");
        says::<Point>("[1]", "must be a list of 2 items, but has a length of 1");
    }

    #[test]
    fn values_do_not_confuse_it_and_other_words_stay() {
        says::<u8>(
            "\", expected u8\"",
            "must be a whole number from 0 to 255, not \", expected u8\"",
        );
        let own = "the moon must be full, expected tomorrow";
        assert_eq!(in_plain_words(own.to_owned()), own);
    }
}
