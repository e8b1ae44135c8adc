//! Reads the operations of a server from its OpenAPI document.

use arsenal_core::{
    answer::JSON_MEDIA_TYPE,
    lean::CollectInserting as _,
    media_types::{FORM_MEDIA_TYPE, MULTIPART_MEDIA_TYPE},
    openapi::BASE_PATH,
    schema::SchemaNode,
    vocabulary::BUILT_IN_TAGS,
};
use serde::Deserialize as _;
use serde_json::{Map, Value, json};

use super::{
    answer::AnswerSchema,
    callers::{Audience, Callers, Scheme},
    kind::Kind,
    operation::{
        BodyFormats, Details, Operation, Parameter, Place, with_duration_flags, with_flags,
    },
    responses, schema,
};
use crate::harmless::{is_harmful, plain, plain_lines};

const METHODS: [&str; 5] = ["get", "post", "put", "patch", "delete"];

/// The parts of a document that its operations share.
struct Shared<'a> {
    definitions: &'a Map<String, Value>,
    /// The schemes of the program's callers.
    schemes: Vec<Scheme>,
    /// The beginning of all paths, if the document has moved it into the address of its server.
    base_path: &'a str,
}

/// Returns the operations of a document. What cannot be understood is left out.
pub(super) fn operations(mut document: Value) -> Vec<Operation> {
    clean(&mut document);
    let none = Map::new();
    let components = document.pointer("/components/schemas").and_then(Value::as_object);
    let schemes = document.pointer("/components/securitySchemes").and_then(Value::as_object);
    let schemes = schemes.into_iter().flatten();
    let shared = Shared {
        definitions: components.unwrap_or(&none),
        schemes: schemes.filter_map(|(name, object)| Scheme::documented(name, object)).collect(),
        base_path: document.get(BASE_PATH).and_then(Value::as_str).unwrap_or_default(),
    };
    let paths = document.get("paths").and_then(Value::as_object).unwrap_or(&none);
    let all = paths.iter().flat_map(|(path, item)| {
        METHODS.iter().filter_map(move |method| Some((path, *method, item.get(*method)?)))
    });
    all.filter_map(|(path, method, object)| operation(path, method, object, &shared)).collect()
}

/// Cleans all texts, because help, completions and the manual page show them.
fn clean(value: &mut Value) {
    match value {
        Value::String(text) if text.contains(is_harmful) => *text = plain_lines(text),
        Value::Array(items) => items.iter_mut().for_each(clean),
        Value::Object(members) => {
            if members.keys().any(|key| key.contains(is_harmful)) {
                let all = std::mem::take(members).into_iter();
                *members = all.map(|(key, value)| (plain(&key), value)).collect_inserting();
            }
            members.values_mut().for_each(clean);
        }
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}

fn operation(path: &str, method: &str, object: &Value, shared: &Shared<'_>) -> Option<Operation> {
    let definitions = shared.definitions;
    let text = |name: &str| object.get(name).and_then(Value::as_str).unwrap_or_default().to_owned();
    let is = |name: &str| object.get(name).and_then(Value::as_bool).unwrap_or(false);
    let name = [text("x-arsenal-name"), text("operationId")]
        .into_iter()
        .find(|name| name.contains('.'))?;
    let given = object.get("parameters").and_then(Value::as_array).into_iter().flatten();
    // Parameters of the framework are references.
    let mut parameters: Vec<Parameter> =
        given.filter_map(|given| parameter(given, definitions)).collect();
    parameters.extend(body(object.get("requestBody"), definitions));
    let aliases: Option<Vec<String>> =
        object.get("x-aliases").and_then(|aliases| Vec::deserialize(aliases).ok());
    let callers = Callers::documented(&name, object, &shared.schemes);
    // Only an operation of the program names its package, but not in the documents of 0.1, nor in a foreign one.
    let is_built_in = object.get("x-arsenal-package").is_none()
        && !matches!(callers.audience, Audience::Public | Audience::Callers)
        && name.split_once('.').is_some_and(|(tag, _)| BUILT_IN_TAGS.contains(&tag));
    let details = Details {
        description: text("description"),
        method: method.to_ascii_uppercase(),
        // The base path must not lead to another host, as `.example.org` would after an address.
        path: Some(with_wildcard(&format!("{}{path}", shared.base_path), object))
            .filter(|path| path.starts_with('/'))?,
        aliases: aliases
            .unwrap_or_default()
            .iter()
            .map(|alias| with_wildcard(alias, object))
            .collect(),
        access: text("x-arsenal-access"),
        timeout_ms: object.get("x-arsenal-timeout-ms").and_then(Value::as_u64).unwrap_or_default(),
        body_limit: object
            .pointer("/x-arsenal-limits/body_bytes")
            .and_then(|bytes| usize::deserialize(bytes).ok()),
        is_built_in,
        is_stream: is("x-arsenal-stream"),
        is_idempotent: is("x-arsenal-idempotent"),
        is_deprecated: is("deprecated"),
        is_long: is("x-arsenal-long"),
        has_cluster: Some(object.get("x-arsenal-target").is_some()),
        answer: answer(object, definitions),
        parameters: with_flags(parameters, &callers),
        callers,
        declared_effect: text("x-arsenal-effect"),
        body_formats: body_formats(object),
        responses: if is("x-arsenal-stream") || is("x-arsenal-long") {
            Vec::new()
        } else {
            responses::documented(object)
        },
    };
    Some(Operation::served(name, text("summary"), with_duration_flags(details)))
}

/// Returns a path template as the program has written it. OpenAPI has no `{*name}`, so a document marks the parameter.
fn with_wildcard(template: &str, object: &Value) -> String {
    let mut parameters = object.get("parameters").and_then(Value::as_array).into_iter().flatten();
    let wildcard = parameters.find(|parameter| parameter.get("x-arsenal-wildcard").is_some());
    match wildcard.and_then(|wildcard| wildcard.get("name")?.as_str()) {
        Some(name) => template.replace(&format!("{{{name}}}"), &format!("{{*{name}}}")),
        None => template.to_owned(),
    }
}

/// Returns the schema of the JSON that any success has.
fn answer(object: &Value, definitions: &Map<String, Value>) -> AnswerSchema {
    let responses = object.get("responses").and_then(Value::as_object).into_iter().flatten();
    let successes = responses.filter(|(status, _)| status.starts_with(['2', '3']));
    let mut schemas: Vec<&Value> = successes
        .filter_map(|(_, response)| response.pointer("/content/application~1json/schema"))
        .collect();
    schemas.dedup();
    match schemas.as_slice() {
        [] => AnswerSchema::default(),
        [only] => AnswerSchema::new(only, definitions),
        several => AnswerSchema::new(&json!({ "anyOf": several }), definitions),
    }
}

fn body_formats(object: &Value) -> BodyFormats {
    let Some(content) = object.pointer("/requestBody/content") else {
        return BodyFormats::default();
    };
    let accepts = |media_type: &str| content.get(media_type).is_some();
    BodyFormats {
        json: accepts(JSON_MEDIA_TYPE),
        form: accepts(FORM_MEDIA_TYPE),
        multipart: accepts(MULTIPART_MEDIA_TYPE),
    }
}

fn parameter(given: &Value, definitions: &Map<String, Value>) -> Option<Parameter> {
    let name = given.get("name")?.as_str()?;
    let place = match given.get("in")?.as_str()? {
        "path" => Place::Path,
        "query" => Place::Query,
        "header" => Place::Header,
        "cookie" => Place::Cookie,
        _ => return None,
    };
    let mut parameter = schema::parameter(name, given.get("schema")?, definitions);
    if let Some(description) = given.get("description").and_then(Value::as_str) {
        description.clone_into(&mut parameter.description);
    }
    let is_required = given.get("required").and_then(Value::as_bool).unwrap_or(false);
    Some(Parameter { place, is_required, ..parameter })
}

fn body(given: Option<&Value>, definitions: &Map<String, Value>) -> Vec<Parameter> {
    let Some(given) = given else { return Vec::new() };
    let is_required = given.get("required").and_then(Value::as_bool).unwrap_or(false);
    let content = given.get("content").and_then(Value::as_object);
    let schema_of =
        |media_type: &str| Some(content?.get(media_type)?.get("schema").unwrap_or(&Value::Null));
    // An operation that reads the bytes of a form itself has the same media type, but no fields.
    let forms = [MULTIPART_MEDIA_TYPE, FORM_MEDIA_TYPE].into_iter().filter_map(schema_of);
    let mut forms =
        forms.filter(|schema| schema.get("format").is_none_or(|format| format != "binary"));
    if let Some(schema) = schema_of(JSON_MEDIA_TYPE).or_else(|| forms.next()) {
        return schema::of_body(schema, definitions, is_required);
    }
    let media_type = content.and_then(|content| content.keys().next().cloned());
    let schema = media_type.as_deref().and_then(schema_of).unwrap_or(&Value::Null);
    let kind = Kind::of(SchemaNode::with_definitions(schema, definitions));
    let name = String::from("body");
    vec![Parameter {
        name,
        place: Place::Raw,
        kind,
        is_required,
        media_type,
        ..Parameter::default()
    }]
}
