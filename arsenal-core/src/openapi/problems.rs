//! The responses of an operation that fails.

use std::collections::BTreeSet;

use serde_json::{Map, Value, json};

use super::{
    frame,
    schemas::{Schemas, keywords},
};
use crate::{
    error::PROBLEM_MEDIA_TYPE,
    headers::shown::{IDEMPOTENCY_REPLAYED, RETRY_AFTER},
    lean::CollectInserting as _,
    spec::{ErrorCase, Location, Method, OperationSpec, Target},
};

/// A condition that is true if an operation can have the problem.
type Applies = fn(&OperationSpec) -> bool;

/// Name, status, codes and meaning of the framework's problems, with the operations that can have them.
const PROBLEMS: &[(&str, &str, &str, Applies)] = &[
    ("Malformed", "400", "`malformed`: the request cannot be parsed.", |spec| {
        !spec.parameters.is_empty()
    }),
    ("Unauthenticated", "401", "`unauthenticated`: credentials are missing or unknown.", |_| true),
    ("Forbidden", "403", "`forbidden`: the role is too low, or the resource is protected.", |_| {
        true
    }),
    (
        "NotFound",
        "404",
        "`not_found`: a resource that the request names does not exist.",
        acts_on_something,
    ),
    (
        "NotInVersionYet",
        "404",
        "`not_found`: the requested version of the API does not have the operation yet.",
        |spec| spec.versions.since.is_some(),
    ),
    (
        "NotAcceptable",
        "406",
        "`not_acceptable`: the client does not accept the media type of the answer.",
        |_| true,
    ),
    (
        "RequestTimeout",
        "408",
        "`request_timeout`: timed out reading the body.",
        OperationSpec::has_body,
    ),
    (
        "Conflict",
        "409",
        "`conflict`: the state of a resource does not allow the request, or several resources \
         match.",
        acts_on_something,
    ),
    ("Gone", "410", "`gone`: the resource existed and is permanently gone.", acts_on_something),
    (
        "RemovedFromVersion",
        "410",
        "`gone`: the requested version of the API no longer has the operation.",
        |spec| spec.versions.until.is_some(),
    ),
    ("TooLarge", "413", "`too_large`: the body is too large.", OperationSpec::has_body),
    (
        "UnsupportedMediaType",
        "415",
        "`unsupported_media_type`: the media type of the body is not supported.",
        OperationSpec::has_body,
    ),
    (
        "InvalidInput",
        "422",
        "`invalid_input`: values are missing, unknown, or break a rule.",
        |_| true,
    ),
    (
        "RateLimited",
        "429",
        "`rate_limited`: too many requests; the operation did not run.",
        has_rate,
    ),
    ("Internal", "500", "`internal`: an error of the server; the reason is in its log.", |_| true),
    ("Unavailable", "503", "The operation is not available now; `code` states the reason.", |_| {
        true
    }),
    (
        "Timeout",
        "504",
        "`distributed_timeout`: the deadline passed; the operation may have run.",
        |_| true,
    ),
    (
        "OtherProblem",
        "default",
        "Another problem, such as a code that the operation defines.",
        |_| true,
    ),
];

/// Statuses whose problems can state when to retry, in addition to those of the operation's own
/// codes.
const ASKS_TO_WAIT: [&str; 3] = ["429", "503", "default"];

/// Returns the responses of the framework's problems, by name.
pub(super) fn shared() -> Map<String, Value> {
    let named = PROBLEMS.iter().flat_map(|(name, status, meaning, _)| {
        [&[][..], &[IDEMPOTENCY_REPLAYED]].map(|headers| {
            (
                shared_name(name, headers).unwrap_or_default(),
                response(status, &[meaning], &[], headers),
            )
        })
    });
    named.collect_inserting()
}

/// Returns the name of the shared response with these further headers, if there is one.
fn shared_name(problem: &str, headers: &[&str]) -> Option<String> {
    match headers {
        [] => Some(problem.to_owned()),
        [IDEMPOTENCY_REPLAYED] => Some(format!("{problem}WithKey")),
        _ => None,
    }
}

/// Returns the problems of an operation as responses, by status: those of the framework and its
/// own. Most are references to the shared ones.
pub(super) fn responses(spec: &OperationSpec) -> Map<String, Value> {
    let headers: Vec<_> = frame::outcome_headers_of(spec).collect();
    let applying: Vec<_> = PROBLEMS.iter().filter(|(.., applies)| applies(spec)).collect();
    let mut statuses = own_statuses(spec);
    statuses.extend(applying.iter().map(|(_, status, ..)| (*status).to_owned()));
    let mut responses = Map::new();
    for status in statuses {
        let cases = own_cases(spec, &status);
        let mut names = Vec::new();
        let mut meanings = Vec::new();
        for (name, _, meaning, _) in applying.iter().filter(|(_, other, ..)| *other == status) {
            names.push(*name);
            meanings.push(*meaning);
        }
        let shared = match (&names[..], &cases[..]) {
            ([name], []) => shared_name(name, &headers),
            _ => None,
        };
        let whole = || response(&status, &meanings, &cases, &headers);
        let response = shared.map_or_else(whole, |name| frame::response_ref(&name));
        responses.insert(status, response);
    }
    responses
}

/// Adds the fields that the operation's own errors carry to the schemas of their responses. No field is required, because other
/// errors may have the same status.
pub(super) fn add_fields(
    spec: &OperationSpec,
    responses: &mut Map<String, Value>,
    schemas: &mut Schemas,
) {
    let Some(fields_of) = spec.supplement().error_fields else { return };
    for status in own_statuses(spec) {
        let mut properties = Map::new();
        for case in own_cases(spec, &status) {
            let mut fields =
                schemas.of(|generator| fields_of(case.code, generator).unwrap_or_default());
            properties
                .extend(fields.get_mut("properties").map(Value::take).map_or_default(keywords));
        }
        let content = responses.get_mut(&status).and_then(|response| response.get_mut("content"));
        let schema =
            content.and_then(|content| content.get_mut(PROBLEM_MEDIA_TYPE)?.get_mut("schema"));
        if let Some(schema) = schema.filter(|_| !properties.is_empty()) {
            *schema =
                json!({ "allOf": [schema.take(), { "type": "object", "properties": properties }] });
        }
    }
}

/// Returns the statuses of the errors of the operation's own type.
fn own_statuses(spec: &OperationSpec) -> BTreeSet<String> {
    (spec.error_cases)().iter().map(|case| case.status.to_string()).collect_inserting()
}

/// Returns the errors of the operation's own type that have this status.
fn own_cases(spec: &OperationSpec, status: &str) -> Vec<ErrorCase> {
    let mut cases = (spec.error_cases)().to_vec();
    cases.retain(|case| status.parse() == Ok(case.status));
    cases
}

fn response(status: &str, meanings: &[&str], own: &[ErrorCase], headers: &[&'static str]) -> Value {
    let names = frame::ANSWER_HEADERS.into_iter().chain(headers.iter().copied());
    let mut headers = frame::header_refs(names);
    if status == "401" {
        let challenge =
            json!({ "description": "Authentication challenge.", "schema": { "type": "string" } });
        headers.insert(String::from("WWW-Authenticate"), challenge);
    }
    if ASKS_TO_WAIT.contains(&status) || !own.is_empty() {
        headers.extend(frame::header_refs([RETRY_AFTER]));
    }
    let mut response = json!({
        "description": described(meanings, own),
        "headers": headers,
        "content": {
            PROBLEM_MEDIA_TYPE: { "schema": { "$ref": "#/components/schemas/Problem" } },
        },
    });
    if !own.is_empty()
        && let Value::Object(members) = &mut response
    {
        let codes: Vec<&str> = own.iter().map(|case| case.code).collect();
        members.insert(String::from("x-arsenal-codes"), json!(codes));
    }
    response
}

/// Returns a paragraph for each meaning that the framework gives a status, and one for each code
/// that the operation defines.
fn described(meanings: &[&str], own: &[ErrorCase]) -> String {
    let own = own.iter().map(|ErrorCase { code, description, .. }| {
        let words: Vec<&str> = description.split_whitespace().collect();
        if words.is_empty() {
            format!("`{code}`")
        } else {
            format!("`{code}`: {}", words.join(" "))
        }
    });
    let framework = meanings.iter().copied().map(str::to_owned);
    framework.chain(own).collect::<Vec<_>>().join("\n\n")
}

fn has_rate(spec: &OperationSpec) -> bool {
    spec.limits.rate.is_some()
}

/// True for every mutating operation, and for every read that names a resource.
fn acts_on_something(spec: &OperationSpec) -> bool {
    let is_addressed = matches!(
        spec.target,
        Target::Node { .. } | Target::Owner { .. } | Target::AllNodes { only: Some(_) }
    );
    spec.method != Method::Get
        || is_addressed
        || spec.parameters.iter().any(|parameter| parameter.location == Location::Path)
}
