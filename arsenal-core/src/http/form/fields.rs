//! Converts the fields of a form, which are all text, to a JSON object. Pure.
//!
//! A text that does not fit its type stays a JSON string. The decoder then reports it, together with all other violations.

use std::borrow::Cow;

use percent_encoding::percent_decode;
use serde::de::IgnoredAny;
use serde_json::{Number, Value};

use crate::{
    error::{Code, OperationError, Violation},
    extensions::UPLOAD_KEYWORD,
    lean::from_json,
    limits::FORM_FIELDS_MAX,
    schema::SchemaView,
};

/// The JSON object of a form, while its fields arrive.
pub(crate) struct FormObject<'a> {
    /// The schema of the object.
    schema: SchemaView<'a>,
    members: Vec<Member>,
    /// The number of fields so far, those without a value included.
    field_count: usize,
}

/// A member of the object. A field that is no list and is sent twice becomes two members, which the decoder refuses.
struct Member {
    name: String,
    /// The JSON of the value, or of the items of a list with commas between them.
    json: String,
    is_list: bool,
}

/// A field of the form, as the schema describes it.
pub(super) struct Field<'a> {
    name: String,
    is_list: bool,
    /// The schema of the value, or of an item of the list.
    value: SchemaView<'a>,
}

impl<'a> FormObject<'a> {
    pub(crate) const fn new(schema: SchemaView<'a>) -> Self {
        Self { schema, members: Vec::new(), field_count: 0 }
    }

    /// Looks up the next field of the form.
    pub(super) fn field(&mut self, name: &str) -> Result<Field<'a>, OperationError> {
        self.field_count += 1;
        if self.field_count > FORM_FIELDS_MAX {
            let detail = format!(
                "the form has more than {FORM_FIELDS_MAX} fields; the operation did not run"
            );
            return Err(OperationError::new(Code::TooLarge, detail));
        }
        // PHP, Rails, jQuery and axios mark the items of a list with brackets.
        let name = name
            .strip_suffix("[]")
            .filter(|list| self.schema.field(list).is_known())
            .unwrap_or(name);
        let schema = self.schema.field(name);
        // With `unknown = ignore`, `category[id]=1` would be lost without a word.
        if !schema.is_known()
            && let Some((outer_name, _key)) = name.split_once('[')
            && self.schema.field(outer_name).is_known()
        {
            let message = "cannot have a key in brackets: send an object as JSON, and repeat the field for a list";
            return Err(OperationError::invalid_input([Violation::of_body(outer_name, message)]));
        }
        let is_list = schema.types().contains(&"array");
        Ok(Field {
            name: name.to_owned(),
            is_list,
            value: if is_list { schema.items() } else { schema },
        })
    }

    /// Adds a field that was sent as text.
    pub(super) fn add_text(
        &mut self,
        field: Field<'_>,
        bytes: &[u8],
    ) -> Result<(), OperationError> {
        let Ok(text) = str::from_utf8(bytes) else {
            return Err(OperationError::invalid_input([Violation::of_body(
                &field.name,
                "is not UTF-8",
            )]));
        };
        let types = field.value.types();
        let is_text = types.contains(&"string") || types.iter().all(|kind| *kind == "null");
        if is_text {
            // A browser sends an empty text for a choice that was left open.
            let is_open_choice = text.is_empty() && field.is_constrained();
            if !is_open_choice {
                self.add_json(field, &Value::from(text).to_string());
            }
        } else if field.is_list
            && !types.contains(&"array")
            && text.starts_with('[')
            && is_json(text)
        {
            // Generated clients send a list of objects as one JSON text.
            self.add_json(Field { is_list: false, ..field }, text);
        } else if !text.trim().is_empty() {
            let json = typed(text.trim(), &types).unwrap_or_else(|| Value::from(text).to_string());
            self.add_json(field, &json);
        }
        Ok(())
    }

    /// Adds a field whose value is JSON already.
    pub(super) fn add_json(&mut self, field: Field<'_>, json: &str) {
        let Field { name, is_list, .. } = field;
        match self
            .members
            .iter_mut()
            .find(|member| is_list && member.is_list && member.name == name)
        {
            Some(list) => list.json.extend([",", json]),
            None => self.members.push(Member { name, json: json.to_owned(), is_list }),
        }
    }

    /// Returns the JSON of the object.
    pub(super) fn finish(self) -> String {
        let members = self.members.into_iter().map(|Member { name, json, is_list }| {
            let name = Value::from(name);
            if is_list { format!("{name}:[{json}]") } else { format!("{name}:{json}") }
        });
        format!("{{{}}}", members.collect::<Vec<_>>().join(","))
    }
}

impl Field<'_> {
    /// Returns true if the operation takes a file here.
    #[cfg_attr(
        not(feature = "multipart"),
        expect(dead_code, reason = "only such forms have files")
    )]
    pub(super) fn is_upload(&self) -> bool {
        self.value.keyword(UPLOAD_KEYWORD).is_some()
    }

    /// Returns true if the operation has this field.
    #[cfg_attr(
        not(feature = "multipart"),
        expect(dead_code, reason = "only such forms skip fields")
    )]
    pub(super) const fn is_known(&self) -> bool {
        self.value.is_known()
    }

    /// Returns true for a text that cannot be empty: a variant, a date or an id.
    fn is_constrained(&self) -> bool {
        ["enum", "const", "format"].iter().any(|keyword| self.value.keyword(keyword).is_some())
    }
}

/// Returns the JSON of a text as one of these types; `None` if it is none of them.
fn typed(text: &str, types: &[&str]) -> Option<String> {
    let is_one_of = |words: [&str; 3]| words.iter().any(|word| word.eq_ignore_ascii_case(text));
    types.iter().find_map(|kind| match *kind {
        // `on` is the value of a checkbox that has no other.
        "boolean" if is_one_of(["true", "on", "1"]) => Some(String::from("true")),
        "boolean" if is_one_of(["false", "off", "0"]) => Some(String::from("false")),
        "integer" | "number" => number(text),
        "object" | "array" => {
            (text.starts_with(['{', '[']) && is_json(text)).then(|| text.to_owned())
        }
        _ => None,
    })
}

/// Returns a number as JSON writes it. Forms also allow `+5`, `007` and `.5`.
fn number(text: &str) -> Option<String> {
    if text.starts_with(|first: char| first == '-' || first.is_ascii_digit()) && is_json(text) {
        return Some(text.to_owned());
    }
    match text.parse::<i128>() {
        Ok(whole) => Some(whole.to_string()),
        Err(_) => Number::from_f64(text.parse().ok()?).map(|number| number.to_string()),
    }
}

fn is_json(text: &str) -> bool {
    from_json::<IgnoredAny>(text).is_ok()
}

/// Converts a body of the type `application/x-www-form-urlencoded`.
pub(crate) fn urlencoded(
    mut object: FormObject<'_>,
    body: &[u8],
) -> Result<String, OperationError> {
    // A body from a file or from `echo` ends with a line break, which a form would have encoded.
    let pairs = body.trim_ascii_end().split(|byte| *byte == b'&');
    for pair in pairs.filter(|pair| !pair.is_empty()) {
        let mut halves = pair.splitn(2, |byte| *byte == b'=').map(unescaped);
        let name = halves.next().unwrap_or_default();
        let field = object.field(&String::from_utf8_lossy(&name))?;
        object.add_text(field, &halves.next().unwrap_or_default())?;
    }
    Ok(object.finish())
}

fn unescaped(encoded: &[u8]) -> Vec<u8> {
    let with_spaces: Vec<u8> =
        encoded.iter().map(|byte| if *byte == b'+' { b' ' } else { *byte }).collect();
    Cow::from(percent_decode(&with_spaces)).into_owned()
}
