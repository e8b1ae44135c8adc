//! The responses of an operation whose type of answer has its own statuses, headers or kinds of body.

use serde_json::{Map, Value, json};

use super::{parameter::without_null, schemas::Schemas};
use crate::{
    answer::{AnswerHeader, AnswerShape, JSON_MEDIA_TYPE, PossibleResponse},
    media_types::BYTES_MEDIA_TYPE,
    spec::{Method, OperationSpec},
};

/// The extension that marks the content of a [`Download`](crate::answer::Download), which clients should not hold in memory.
const DOWNLOAD: &str = "x-arsenal-download";

/// Returns the responses by status. `usual_headers` are those that each response of the operation has.
pub(super) fn responses(
    spec: &OperationSpec,
    shape: &AnswerShape,
    usual_headers: &Map<String, Value>,
    schemas: &mut Schemas,
) -> Map<String, Value> {
    let mut possible = shape.responses(spec.status);
    if spec.method == Method::Get {
        possible.extend(conditional_responses(&possible));
    }
    let mut responses = Map::new();
    for response in &possible {
        let alike: Vec<_> =
            possible.iter().filter(|other| other.status == response.status).collect();
        responses
            .entry(response.status.to_string())
            .or_insert_with(|| of_one_status(&alike, usual_headers, schemas));
    }
    responses
}

/// Returns the responses into which a range or a condition of the request can turn those with the status 200.
fn conditional_responses(possible: &[PossibleResponse]) -> Vec<PossibleResponse> {
    let is_validator = |header: &AnswerHeader| {
        ["etag", "last-modified"].iter().any(|name| header.name.eq_ignore_ascii_case(name))
    };
    let mut responses = Vec::new();
    let mut has_validator = false;
    for whole in possible.iter().filter(|response| response.status == 200) {
        let is_download = matches!(whole.body, AnswerShape::Download(_));
        has_validator |= is_download || whole.headers.iter().any(is_validator);
        if is_download {
            let description = "The part that the header `Range` asks for.";
            responses.push(PossibleResponse { status: 206, description, ..whole.clone() });
        }
    }
    if has_validator && possible.iter().all(|response| response.status != 304) {
        let description = "The client's copy of the answer is up to date.";
        responses.push(PossibleResponse {
            status: 304,
            description,
            headers: Vec::new(),
            body: AnswerShape::Empty,
        });
    }
    responses
}

/// Returns the Response Object for all cases that have one status.
fn of_one_status(
    cases: &[&PossibleResponse],
    usual_headers: &Map<String, Value>,
    schemas: &mut Schemas,
) -> Value {
    let mut descriptions: Vec<&str> =
        cases.iter().map(|case| case.description).filter(|text| !text.is_empty()).collect();
    descriptions.dedup();
    if descriptions.is_empty() {
        descriptions.push("The answer of the operation.");
    }
    let mut headers = usual_headers.clone();
    headers.extend(own_headers(cases, schemas));
    let mut response = Map::new();
    response.insert(String::from("description"), descriptions.join("\n\n").into());
    for (key, members) in [("headers", headers), ("content", content(cases, schemas))] {
        if !members.is_empty() {
            response.insert(key.to_owned(), members.into());
        }
    }
    response.into()
}

fn own_headers(cases: &[&PossibleResponse], schemas: &mut Schemas) -> Map<String, Value> {
    let mut headers = Map::new();
    let mut cookies = Vec::new();
    for header in cases.iter().flat_map(|case| &case.headers) {
        let Some(schema) = header.schema else {
            cookies
                .push(format!("`{}`. {}", header.name, header.description).trim_end().to_owned());
            continue;
        };
        let has_it = |case: &&PossibleResponse| {
            case.headers.iter().any(|own| own.name == header.name && own.is_required)
        };
        let object = json!({
            "description": header.description,
            "required": cases.iter().all(has_it),
            "schema": without_null(schemas.of(schema)),
        });
        headers.entry(header.name).or_insert(object);
    }
    if !cookies.is_empty() {
        cookies.dedup();
        let description = format!("Sets the cookie {}", cookies.join("\n\nSets the cookie "));
        headers.insert(
            String::from("Set-Cookie"),
            json!({ "description": description, "schema": { "type": "string" } }),
        );
    }
    headers
}

/// Returns the Media Type Objects by media type.
pub(super) fn content(cases: &[&PossibleResponse], schemas: &mut Schemas) -> Map<String, Value> {
    let bytes = json!({ "type": "string", "format": "binary" });
    let mut content = Map::new();
    let mut json_schemas = Vec::new();
    for case in cases.iter().filter(|case| ![204, 304].contains(&case.status)) {
        match case.body {
            AnswerShape::Empty | AnswerShape::Cases(_) => {}
            AnswerShape::Json(schema) => json_schemas.push(super::answer::output(schema, schemas)),
            AnswerShape::Content(media_type) => {
                let schema = if media_type.starts_with("text/") {
                    json!({ "type": "string" })
                } else {
                    bytes.clone()
                };
                content.insert(media_type.to_owned(), json!({ "schema": schema }));
            }
            // `*/*` would be more exact, but several generators make no function for it.
            AnswerShape::Download(media_type) => {
                let media_type = media_type.unwrap_or(BYTES_MEDIA_TYPE);
                content.insert(media_type.to_owned(), json!({ "schema": bytes, DOWNLOAD: true }));
            }
        }
    }
    json_schemas.dedup();
    let schema = if json_schemas.len() > 1 {
        Some(json!({ "anyOf": json_schemas }))
    } else {
        json_schemas.pop()
    };
    content.extend(schema.map(|schema| (JSON_MEDIA_TYPE.to_owned(), json!({ "schema": schema }))));
    content
}
