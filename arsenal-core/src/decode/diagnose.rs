//! Slow path for an invalid body: reads every field separately, so that all errors are reported at
//! once.

use std::{fmt, slice};

use serde::{
    Deserializer as _,
    de::{IgnoredAny, MapAccess, Visitor},
};
use serde_json::{Value, value::RawValue};

use super::{
    UnknownNames,
    abridged::abridged,
    cause,
    inspect::{Finding, Inspector},
    list::Slots,
    object::Fields,
    piecewise::{Refused, Search},
    pointer,
    report::{NameHint, Report},
    rules::{self, broken_range},
    secret::may_have_secrets,
    slots::GIVEN_TWICE,
    wording::{in_plain_words, narrowed_by},
};
use crate::{
    error::{InvalidInput, ViolationPlace},
    limits::VIOLATIONS_LISTED_MAX,
    nearest::meant,
    openapi::read_schema,
    schema::SchemaNode,
    spec::{Parameter, Rule},
};

/// Maximum number of characters that are quoted from a body that is not JSON.
const FOUND_CHARS_MAX: usize = 20;

/// Reads the fields of an object one by one, into empty slots.
#[cold]
pub(super) fn fields(
    slots: &mut dyn Slots,
    fields: Fields<'_>,
    json: &[u8],
    report: &mut Report,
) -> Result<(), InvalidInput> {
    if let Err(error) = each_field(json, &mut |_, _| {}) {
        return not_an_object(fields, json, &error, report);
    }
    // Number of times that each parameter was given. The work is bounded: a repeated field is read
    // once.
    let mut counts = vec![0_u32; fields.parameters.len()];
    let mut read_field = |name: &str, value: &RawValue| {
        let index = fields.find(name, 0);
        let known = index
            .and_then(|index| Some((index, fields.parameters.get(index)?, counts.get_mut(index)?)));
        let Some((index, parameter, count)) = known else {
            return unknown(fields, name, report);
        };
        *count = count.saturating_add(1);
        match *count {
            1 => field(slots, fields, (index, parameter), value, report),
            2 => report.parameter(index, parameter, "", GIVEN_TWICE),
            _ => {}
        }
    };
    each_field(json, &mut read_field).map_err(|error| InvalidInput::malformed(error.to_string()))
}

/// Reports the errors of a body that is a single argument.
#[cold]
pub(super) fn whole(
    slots: &mut dyn Slots,
    (index, parameter): (usize, &Parameter),
    body: &[u8],
    error: &serde_json::Error,
    report: &mut Report,
) -> Result<(), InvalidInput> {
    refuse_what_is_not_json(body, slice::from_ref(parameter))?;
    let pointer = pointer::at(body, error.line(), error.column());
    let first = Finding::all(&pointer, message(error));
    let Ok(json) = serde_json::from_slice(body) else {
        report.add_findings((index, parameter), first);
        return Ok(());
    };
    let inspector = slots.inspector(index);
    let search =
        Search { attempt: &mut |text| slots.read_body(index, text).err(), lead: String::new() };
    report_all((index, parameter), Failure { json, first, inspector }, search, report);
    Ok(())
}

/// Reads one field as an object of its own, through the same code as the whole object.
fn field(
    slots: &mut dyn Slots,
    fields: Fields<'_>,
    (index, parameter): (usize, &Parameter),
    json: &RawValue,
    report: &mut Report,
) {
    let lead = format!("{{{}:", Value::from(parameter.name));
    let alone = format!("{lead}{}}}", json.get());
    let Err(error) = slots.read_object(fields, alone.as_bytes()) else { return };
    let mut first = findings_of(json, &error, lead.len(), parameter.rules);
    if json.get() == "null" && !parameter.is_required() {
        for finding in &mut first {
            finding.message.push_str("; it may be omitted");
        }
    }
    let inspector = slots.inspector(index);
    let search = Search { attempt: &mut |text| slots.read_object(fields, text).err(), lead };
    report_all((index, parameter), Failure { json, first, inspector }, search, report);
}

/// An argument that could not be decoded.
struct Failure<'a> {
    json: &'a RawValue,
    /// The errors that serde has reported.
    first: Vec<Finding>,
    inspector: Option<Inspector>,
}

/// Reports all errors inside of an argument; if none is found, those that serde has reported.
fn report_all(
    (index, parameter): (usize, &Parameter),
    Failure { json, first, inspector }: Failure<'_>,
    mut search: Search<'_>,
    report: &mut Report,
) {
    let is_explained = match inspector {
        Some(inspector) => report.inspect(index, parameter, json, inspector),
        None if json.get().starts_with(['{', '[']) && report.spend_schema() => {
            let root = Value::Object(read_schema(parameter.schema));
            let schema = Some(SchemaNode::new(&root, &root));
            report.inspect(index, parameter, json, |json, inspection| {
                search.look_inside(Refused { json, schema, first: &first }, inspection);
            })
        }
        None => false,
    };
    if !is_explained {
        report.add_findings((index, parameter), first);
    }
}

/// Returns what an error says about a value that was decoded behind `lead_bytes` of other text, on the same line.
pub(super) fn findings_of(
    json: &RawValue,
    error: &serde_json::Error,
    lead_bytes: usize,
    rules: &[Rule],
) -> Vec<Finding> {
    let rules = cause::rules_behind(error, rules);
    if let Some((rule, breach)) = broken_range(&rules, json.get()) {
        return vec![Finding { pointer: String::new(), message: rules::message(rule), breach }];
    }
    let lead_columns = if error.line() == 1 { lead_bytes } else { 0 };
    let column = error.column().saturating_sub(lead_columns);
    let inside = pointer::at(json.get().as_bytes(), error.line(), column);
    let message = message(error);
    // The rules apply to the value itself, not to its parts.
    Finding::all(&inside, if inside.is_empty() { narrowed_by(&rules, message) } else { message })
}

fn unknown(fields: Fields<'_>, name: &str, report: &mut Report) {
    if fields.unknown == UnknownNames::Ignored {
        return;
    }
    let is_listed = report.unknown_count() < VIOLATIONS_LISTED_MAX;
    let nearest = if is_listed { meant(name, fields.names()) } else { None };
    // Only the first unknown name of an object gets the list, which would be the same for the others.
    let lists_names = report.unknown_count() == 0 && fields.names().next().is_some();
    let hint = match nearest {
        Some(nearest) => Some(NameHint::Nearest(nearest)),
        None if lists_names => Some(NameHint::All(fields.names().collect())),
        None => None,
    };
    report.unknown(ViolationPlace::Body, name, hint);
}

fn not_an_object(
    fields: Fields<'_>,
    json: &[u8],
    error: &serde_json::Error,
    report: &mut Report,
) -> Result<(), InvalidInput> {
    refuse_what_is_not_json(json, fields.parameters)?;
    report.body(message(error));
    // The whole object is missing, so its fields are not reported one by one.
    for (index, parameter) in fields.parameters.iter().enumerate() {
        if fields.find(parameter.name, index) == Some(index) {
            report.suppress(index);
        }
    }
    Ok(())
}

/// Returns an error if the bytes are not JSON. Does not recurse, so that no depth of nesting can
/// exhaust the stack.
fn refuse_what_is_not_json(bytes: &[u8], parameters: &[Parameter]) -> Result<(), InvalidInput> {
    serde_json::from_slice::<IgnoredAny>(bytes).map(drop).map_err(|error| {
        let mut found = found(bytes, &error);
        if !found.is_empty() && parameters.iter().any(may_have_secrets) {
            found.clear();
        }
        InvalidInput::malformed(format!("{error}{found}"))
    })
}

/// Quotes the characters at which the text stops being JSON.
fn found(bytes: &[u8], error: &serde_json::Error) -> String {
    let line =
        error.line().checked_sub(1).and_then(|line| bytes.split(|byte| *byte == b'\n').nth(line));
    let rest = line.and_then(|line| line.get(error.column().saturating_sub(1)..));
    let rest = String::from_utf8_lossy(rest.unwrap_or_default());
    let shown: String = rest.trim_end().chars().take(FOUND_CHARS_MAX).collect();
    let is_readable = !shown.is_empty() && !shown.contains(char::is_control);
    if is_readable { format!(", near `{shown}`") } else { String::new() }
}

/// Returns serde's message in plain words, without line and column: the pointer names the place.
pub(super) fn message(error: &serde_json::Error) -> String {
    in_plain_words(without_position(error))
}

/// Returns the message of an error, shortened, and without the line and the column that serde appends.
pub fn without_position(error: &serde_json::Error) -> String {
    let mut text = abridged(error);
    let position = format!(" at line {} column {}", error.line(), error.column());
    if let Some(end) = text.strip_suffix(&position).map(str::len) {
        text.truncate(end);
    }
    text
}

/// Calls a function with each field of an object, undecoded, in the order received, including repeated fields. None is
/// kept: a large body can have millions.
pub(super) fn each_field(
    json: &[u8],
    look: &mut dyn FnMut(&str, &RawValue),
) -> Result<(), serde_json::Error> {
    let mut deserializer = serde_json::Deserializer::from_slice(json);
    deserializer.deserialize_map(EachField(look))?;
    deserializer.end()
}

struct EachField<'a>(&'a mut dyn FnMut(&str, &RawValue));

impl<'de> Visitor<'de> for EachField<'_> {
    type Value = ();

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("an object")
    }

    fn visit_map<M: MapAccess<'de>>(self, mut map: M) -> Result<(), M::Error> {
        while let Some((name, value)) = map.next_entry::<String, &RawValue>()? {
            (self.0)(&name, value);
        }
        Ok(())
    }
}
