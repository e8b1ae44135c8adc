//! What was typed → the request for an operation.

use std::{
    fs,
    io::{self, Read as _},
    iter,
    path::Path,
};

use arsenal_client::{Method, Request};
use arsenal_core::plain_text::plain_text;
use clap::ArgMatches;
use serde_json::{Map, Value};

use super::{flags::RequestFlags, tree, values};
use crate::{
    catalogue::{Details, Kind, Parameter, Place},
    error::Failure,
};

/// The path that stands for standard input.
const STANDARD_INPUT: &str = "-";

/// The media type of a body whose operation accepts any.
const BYTES: &str = "application/octet-stream";

/// The depth to which `serde_json` reads nested values.
const JSON_DEPTH_MAX: usize = 128;

/// Returns the request for an operation, and the JSON body that it still needs.
///
/// # Errors
///
/// The file of `--file` cannot be read.
pub(super) fn request(
    details: &Details,
    matches: &ArgMatches,
    flags: &RequestFlags,
) -> Result<(Request, Option<Value>), Failure> {
    let method = Method::from_bytes(details.method.as_bytes())
        .map_err(|error| Failure::failed(format!("{}: {error}", details.method)))?;
    let mut request = Request::new(method, &details.path);
    let mut fields = Map::new();
    let mut whole = None;
    for parameter in &details.parameters {
        let id = tree::id(parameter);
        let Ok(Some(texts)) = matches.try_get_many::<String>(&id) else { continue };
        let texts: Vec<&str> = texts.map(String::as_str).collect();
        let last = texts.last().copied().unwrap_or_default();
        refuse_broken_json(parameter, &texts)?;
        request = match parameter.place {
            Place::Path => request.path(&parameter.name, last),
            Place::Header => request.header(&parameter.name, last),
            Place::Query => query(request, &parameter.name, &texts, &parameter.kind),
            Place::Field | Place::Body => {
                let kind = &parameter.kind;
                let is_list = matches!(kind, Kind::List(_));
                let value =
                    if is_list { values::list(&texts, kind) } else { values::value(last, kind) };
                if parameter.place == Place::Body {
                    whole = Some(value);
                } else {
                    fields.insert(parameter.name.clone(), value);
                }
                request
            }
            Place::Raw => request,
        };
    }
    let (request, body) = with_body(request, details, flags, fields, whole)?;
    let request = if flags.dry_run { request.dry_run() } else { request };
    let request = match &flags.idempotency_key {
        Some(key) => request.header("Idempotency-Key", key),
        None => request,
    };
    Ok((flags.timeout.into_iter().fold(request, Request::timeout), body))
}

/// Refuses a text that begins like an object or a list, but is none.
fn refuse_broken_json(parameter: &Parameter, texts: &[&str]) -> Result<(), Failure> {
    let is_structured = matches!(parameter.kind, Kind::Any | Kind::Object(..) | Kind::List(_));
    let mut given = texts.iter().filter(|text| text.trim_start().starts_with(['{', '[']));
    let broken = given.find_map(|text| serde_json::from_str::<Value>(text).err());
    match broken.filter(|_| is_structured) {
        Some(error) => {
            Err(Failure::usage(format!("{} is not valid JSON: {error}", tree::flag(parameter))))
        }
        None => Ok(()),
    }
}

/// Adds the values of a list one by one, as the server reads them.
fn query(request: Request, name: &str, texts: &[&str], kind: &Kind) -> Request {
    let Kind::List(_) = kind else {
        return texts.last().into_iter().fold(request, |request, text| request.query(name, text));
    };
    let Value::Array(items) = values::list(texts, kind) else { return request };
    items.iter().fold(request, |request, item| match item.as_str() {
        Some(text) => request.query(name, text),
        None => request.query(name, item),
    })
}

fn with_body(
    request: Request,
    details: &Details,
    flags: &RequestFlags,
    fields: Map<String, Value>,
    whole: Option<Value>,
) -> Result<(Request, Option<Value>), Failure> {
    let at = |place: Place| details.parameters.iter().find(|parameter| parameter.place == place);
    if let Some(raw) = at(Place::Raw) {
        let Some(file) = &flags.file else { return Ok((request, None)) };
        return Ok((request.raw(raw.media_type.as_deref().unwrap_or(BYTES), read(file)?), None));
    }
    let given = flags.file.as_deref().map(|file| document(file, details.batched())).transpose()?;
    let body = match (given, whole) {
        (Some(_), Some(_)) => {
            return Err(Failure::usage("give the body as a flag or as a file, not as both"));
        }
        (Some(Value::Object(mut own)), None) => {
            // Flags change single values of a file.
            own.extend(fields);
            Some(Value::Object(own))
        }
        (Some(other), None) if fields.is_empty() => Some(other),
        (Some(_), None) => {
            return Err(Failure::usage("the file is not an object, so flags cannot change it"));
        }
        (None, Some(whole)) => Some(whole),
        (None, None) => at(Place::Field).map(|_| Value::Object(fields)),
    };
    Ok((request, body))
}

fn read(file: &Path) -> Result<Vec<u8>, Failure> {
    let bytes = if file.as_os_str() == STANDARD_INPUT {
        let mut bytes = Vec::new();
        io::stdin().lock().read_to_end(&mut bytes).map(|_| bytes)
    } else {
        fs::read(file)
    };
    bytes.map_err(|error| Failure::usage(format!("cannot read {}: {error}", file.display())))
}

/// Reads a file as JSON, YAML or TOML. The content decides, unless the name says TOML. The items of a list
/// that is sent in batches may also come alone.
fn document(file: &Path, list: Option<&Parameter>) -> Result<Value, Failure> {
    let bytes = read(file)?;
    let refused = |reason: String| Failure::usage(format!("{}: {reason}", file.display()));
    let text = plain_text(&bytes).map_err(|error| refused(error.to_string()))?;
    let is_toml = file.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("toml"));
    if is_toml {
        let value = toml::from_str::<toml::Value>(&text);
        return value.map(json).map_err(|error| refused(error.to_string()));
    }
    // A command that failed leaves such a file behind.
    if text.trim().is_empty() {
        return Err(refused(String::from("the file is empty")));
    }
    if let Some(items) = list.and_then(|list| items(&text, list)) {
        return items.map_err(|error| refused(error.to_string()));
    }
    if text.trim_start().starts_with(['{', '[']) {
        // YAML reads JSON, too, but the messages about JSON are better.
        match serde_json::from_str(&text) {
            Ok(value) => return Ok(value),
            Err(error) if is_named_json(file) => return Err(refused(error.to_string())),
            Err(_) => {}
        }
    }
    // As in YAML 1.2: `no` is a text, and so is `007`.
    let options = serde_saphyr::options! {
        strict_booleans: true,
        leading_zero_numbers_as_strings: true,
        budget: Some(yaml_budget(text.len())),
    };
    match serde_saphyr::from_str_with_options::<Value>(&text, options) {
        Ok(value) if !value.is_string() => Ok(value),
        // TOML without its name: to YAML, it is one long text, or an error.
        value => match (toml::from_str::<toml::Value>(&text), value) {
            (Ok(table), _) => Ok(json(table)),
            (Err(_), Ok(value)) => Ok(value),
            (Err(_), Err(error)) => Err(refused(first_line(&error.to_string()))),
        },
    }
}

/// Reads JSON Lines or a JSON array as the items of a list. Returns `None` if the text does not begin with either.
fn items(text: &str, list: &Parameter) -> Option<serde_json::Result<Value>> {
    let mut values = serde_json::Deserializer::from_str(text).into_iter::<Value>().peekable();
    let first = values.next()?.ok()?;
    let items = if first.is_array() && values.peek().is_none() {
        Ok(first)
    } else if list.batch_key.iter().any(|field| first.get(field).is_some())
        && first.get(&list.name).is_none()
    {
        iter::once(Ok(first)).chain(values).collect()
    } else {
        return None;
    };
    Some(items.map(|items| Map::from_iter([(list.name.clone(), items)]).into()))
}

/// Returns limits that grow with the file, so that a large backup fits. Those on aliases stay.
fn yaml_budget(bytes: usize) -> serde_saphyr::Budget {
    let mut budget = serde_saphyr::Budget::default();
    budget.max_nodes += bytes;
    budget.max_events += bytes;
    budget.max_total_scalar_bytes += bytes;
    budget.max_depth = JSON_DEPTH_MAX;
    budget
}

/// Returns the beginning of a message, without the advice for programmers behind it.
fn first_line(message: &str) -> String {
    message.lines().next().unwrap_or_default().to_owned()
}

/// Converts TOML. JSON has no dates, so they become texts.
fn json(value: toml::Value) -> Value {
    match value {
        toml::Value::String(text) => text.into(),
        toml::Value::Integer(number) => number.into(),
        toml::Value::Float(number) => number.into(),
        toml::Value::Boolean(value) => value.into(),
        toml::Value::Datetime(time) => time.to_string().into(),
        toml::Value::Array(items) => items.into_iter().map(json).collect(),
        toml::Value::Table(fields) => {
            fields.into_iter().map(|(name, value)| (name, json(value))).collect()
        }
    }
}

fn is_named_json(file: &Path) -> bool {
    file.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("json"))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn the_items_of_a_list_can_come_alone_and_in_any_number() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("list");
        let (name, batch_key) = (String::from("rows"), vec![String::from("id")]);
        let list = Parameter { name, batch_key, ..Parameter::default() };
        let read = |text: &str| {
            fs::write(&file, text).unwrap();
            document(&file, Some(&list)).map_err(|failure| failure.message)
        };
        for text in [
            "{\"id\":1}\r{\n\"id\":2}",
            r#"[{"id":1},{"id":2}]"#,
            r#"{"rows":[{"id":1},{"id":2}]}"#,
        ] {
            assert_eq!(read(text), Ok(json!({ "rows": [{ "id": 1 }, { "id": 2 }] })), "{text}");
        }
        assert!(read("{\"id\":1}\n{\"id\"").unwrap_err().contains("line 2"));
        assert!(read("\n").unwrap_err().contains("empty"));
        let count = serde_saphyr::Budget::default().max_nodes;
        let yaml = read(&format!("rows:\n{}", "- 1\n".repeat(count))).unwrap();
        assert_eq!(yaml["rows"].as_array().unwrap().len(), count);
    }

    #[test]
    fn a_file_can_be_json_yaml_or_toml_however_it_was_saved() {
        let folder = tempfile::tempdir().unwrap();
        let expected =
            json!({ "name": "try", "children": [{ "blueprint": "counter", "count": 2 }] });
        let json = serde_json::to_string_pretty(&expected).unwrap();
        let yaml = "name: try\nchildren:\n  - blueprint: counter\n    count: 2\n";
        let toml = "name = 'try'\n[[children]]\nblueprint = 'counter'\ncount = 2\n";
        for (name, text) in [
            ("a.json", json.as_str()),
            ("a.yaml", yaml),
            ("a.toml", toml),
            ("a", &json),
            ("b", yaml),
            ("c", toml),
        ] {
            let file = folder.path().join(name);
            let marked = format!("\u{feff}{}", text.replace('\n', "\r\n"));
            let wide: Vec<u8> = marked.encode_utf16().flat_map(u16::to_le_bytes).collect();
            for saved in [text.as_bytes(), marked.as_bytes(), &wide] {
                fs::write(&file, saved).unwrap();
                assert_eq!(document(&file, None).unwrap(), expected, "{name}");
            }
        }
        let file = folder.path().join("b.yaml");
        fs::write(&file, "a: no\nb: 007\nc: 7\nd: true").unwrap();
        let expected = json!({ "a": "no", "b": "007", "c": 7, "d": true });
        assert_eq!(document(&file, None).unwrap(), expected);
        let file = folder.path().join("b.toml");
        fs::write(&file, "at = 2026-01-02T03:04:05Z").unwrap();
        assert_eq!(document(&file, None).unwrap(), json!({ "at": "2026-01-02T03:04:05Z" }));
        let file = folder.path().join("a.json");
        fs::write(&file, "{\"name\": }").unwrap();
        let refused = document(&file, None).unwrap_err().to_string();
        assert!(refused.contains("a.json") && refused.contains("line 1"), "{refused}");
    }
}
