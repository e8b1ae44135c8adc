//! The errors of an operation that is open, or whose program has a shape of its own for errors.
//!
//! The readers of such an operation have a contract in mind, and not Arsenal. So only the errors that follow from its signature
//! have entries of their own, and `default` stands for the rest.

use schemars::SchemaGenerator;
use serde_json::{Map, Value, json};

use super::{problems, schemas::Schemas, typed_answer};
use crate::{
    error::{Code, ErrorFormat, OperationError, PROBLEM_MEDIA_TYPE, Problem, Violation},
    registry::Registry,
    spec::OperationSpec,
};

/// An error that an operation can have.
struct KnownError {
    /// An error of this kind, from which the program's function tells the status.
    sample: OperationError,
    description: String,
}

/// The entry of one status.
#[derive(Default)]
struct Entry {
    descriptions: Vec<String>,
    /// The codes that the operation itself defines.
    own_codes: Vec<String>,
}

/// Returns the responses by status.
pub(super) fn responses(
    spec: &OperationSpec,
    registry: &Registry,
    schemas: &mut Schemas,
) -> Map<String, Value> {
    let format = registry.error_format_of(spec);
    let listed = spec.supplement().openapi.errors;
    let mut entries: Vec<(u16, Entry)> =
        listed.unwrap_or_default().iter().map(|status| (*status, Entry::default())).collect();
    for KnownError { sample, description } in known_errors(spec) {
        let status = format
            .and_then(|format| format.apply(&sample, Some(spec.name)))
            .map_or_else(|| sample.status(), |shaped| shaped.status);
        if listed.is_none() && entries.iter().all(|(known, _)| *known != status) {
            entries.push((status, Entry::default()));
        }
        let Some((_, entry)) = entries.iter_mut().find(|(known, _)| *known == status) else {
            continue;
        };
        if !entry.descriptions.contains(&description) {
            entry.descriptions.push(description);
        }
        if matches!(sample.code(), Code::Custom { .. }) {
            entry.own_codes.push(sample.code().to_string());
        }
    }
    let other =
        Entry { descriptions: vec![String::from("Any other error.")], own_codes: Vec::new() };
    let mut responses = Map::new();
    for (status, entry) in
        entries.into_iter().map(|(status, entry)| (Some(status), entry)).chain([(None, other)])
    {
        let key = status.map_or_else(|| String::from("default"), |status| status.to_string());
        responses.insert(key, response(status, entry, format, schemas));
    }
    if format.is_none() {
        problems::add_fields(spec, &mut responses, schemas);
    }
    responses
}

fn known_errors(spec: &OperationSpec) -> Vec<KnownError> {
    let supplement = spec.supplement();
    let is_closed = !supplement.audience.is_open();
    let of_framework = [
        (
            Code::Unauthenticated,
            is_closed || supplement.caller.is_some(),
            "The credentials are missing or wrong.",
        ),
        (
            Code::Forbidden,
            is_closed || supplement.caller.is_some_and(|caller| !caller.scopes.is_empty()),
            "The credentials do not allow this.",
        ),
        (Code::TooLarge, supplement.body_formats.has_uploads(), "The body is too large."),
        (
            Code::RateLimited,
            spec.limits.rate.is_some(),
            "Too many requests; the operation did not run.",
        ),
    ];
    let mut errors = Vec::new();
    for (code, _, description) in of_framework.into_iter().filter(|(_, applies, _)| *applies) {
        errors.push(KnownError {
            sample: OperationError::new(code, description),
            description: description.to_owned(),
        });
    }
    // A contract may have different statuses for a bad id and for a bad body.
    for parameter in spec.parameters {
        let violation = Violation::of(parameter.location.place(), parameter.name, "is not valid");
        let description = String::from("Values are missing or break a rule.");
        errors.push(KnownError { sample: OperationError::invalid_input([violation]), description });
    }
    for case in (spec.error_cases)() {
        let description = case.description.split_whitespace().collect::<Vec<_>>().join(" ");
        let sample = OperationError::new(Code::custom(case.code, case.status), description.clone());
        errors.push(KnownError { sample, description });
    }
    errors
}

fn response(
    status: Option<u16>,
    entry: Entry,
    format: Option<&ErrorFormat>,
    schemas: &mut Schemas,
) -> Value {
    let Entry { mut descriptions, own_codes } = entry;
    descriptions.retain(|description| !description.is_empty());
    if descriptions.is_empty() {
        let reason =
            status.and_then(|status| http::StatusCode::from_u16(status).ok()?.canonical_reason());
        descriptions.push(format!("{}.", reason.unwrap_or("An error")));
    }
    let content = match format {
        Some(format) => {
            let bodies = format.bodies.responses(status.unwrap_or(500));
            Value::from(typed_answer::content(&bodies.iter().collect::<Vec<_>>(), schemas))
        }
        None => {
            json!({ PROBLEM_MEDIA_TYPE: { "schema": schemas.of(SchemaGenerator::subschema_for::<Problem>) } })
        }
    };
    let mut response = Map::new();
    response.insert(String::from("description"), descriptions.join("\n\n").into());
    if content != json!({}) {
        response.insert(String::from("content"), content);
    }
    if status == Some(429) {
        response.insert(
            String::from("headers"),
            super::frame::header_refs([crate::headers::shown::RETRY_AFTER]).into(),
        );
    }
    if !own_codes.is_empty() {
        response.insert(String::from("x-arsenal-codes"), own_codes.into());
    }
    response.into()
}
