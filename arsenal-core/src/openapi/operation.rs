//! One operation of the document.

use serde_json::{Map, Value, json};

use super::{answer, body, document::BothWays, frame, parameter, problems};
use crate::{
    duration::milliseconds,
    headers::shown,
    spec::{Access, Answers, Limits, Location, OperationSpec, Parameter, Rate, Target, Versions},
};

/// Returns the operation object. Properties that nodes need, but OpenAPI does not define, are `x-`
/// extensions.
pub(super) fn operation(spec: &'static OperationSpec, schemas: &mut BothWays) -> Value {
    let mut operation = Map::new();
    let mut set = |key: &str, value: Value| drop(operation.insert(key.to_owned(), value));
    set("operationId", spec.name.into());
    set("tags", json!([spec.tag]));
    set("summary", spec.summary.into());
    if !spec.description.is_empty() {
        set("description", spec.description.into());
    }
    if spec.is_deprecated {
        set("deprecated", true.into());
    }
    set("security", security(spec.access));
    set("parameters", parameters(spec, schemas));
    if spec.has_body() {
        set("requestBody", body::request_body(spec, &mut schemas.read));
    }
    set("responses", responses(spec, schemas));
    if !spec.aliases.is_empty() {
        set("x-aliases", json!(spec.aliases));
    }
    if let Some(date) = spec.sunset {
        set("x-arsenal-sunset", date.day.into());
    }
    if !spec.is_built_in() {
        set("x-arsenal-package", spec.source.package.into());
    }
    set("x-arsenal-limits", limits(&spec.limits));
    set("x-arsenal-idempotent", spec.is_idempotent.into());
    set("x-arsenal-access", spec.access.as_str().into());
    set("x-arsenal-target", target(spec.target).into());
    if spec.is_stream() {
        set("x-arsenal-stream", true.into());
    }
    if let Some(time_limit) = spec.run_timeout {
        set("x-arsenal-long", true.into());
        set("x-arsenal-run-timeout-ms", milliseconds(time_limit).into());
    }
    set("x-arsenal-timeout-ms", milliseconds(spec.timeout).into());
    let Versions { since, until, replaced_by } = spec.versions;
    for (key, version) in [("x-arsenal-since", since), ("x-arsenal-until", until)] {
        if let Some(version) = version {
            set(key, version.to_string().into());
        }
    }
    if let Some(name) = replaced_by {
        set("x-arsenal-replaced-by", name.into());
    }
    Value::Object(operation)
}

/// Returns the security requirements. Reads from the machine of the node need no token.
fn security(access: Access) -> Value {
    let bearer = json!({ frame::BEARER: [] });
    match access {
        Access::Read => json!([{}, bearer]),
        Access::Operate | Access::Admin => json!([bearer]),
    }
}

fn parameters(spec: &'static OperationSpec, schemas: &mut BothWays) -> Value {
    let own: Vec<&Parameter> =
        spec.parameters.iter().filter(|parameter| has_a_place(parameter)).collect();
    let mut all: Vec<Value> =
        own.iter().map(|found| parameter::parameter(found, &mut schemas.read)).collect();
    let key = spec.is_idempotent.then_some(shown::IDEMPOTENCY_KEY);
    let resumes = spec.answers == Answers::Stream { is_resumable: true };
    let after = resumes.then_some(shown::LAST_EVENT_ID);
    let version = (spec.versions != Versions::default()).then_some(shown::API_VERSION);
    let controls =
        frame::CONTROL_HEADERS.into_iter().chain([key, after, version].into_iter().flatten());
    // A document must not contain a header twice: the operation's own description takes precedence.
    let is_own = |name: &str| {
        own.iter()
            .any(|own| own.location == Location::Header && own.name.eq_ignore_ascii_case(name))
    };
    all.extend(controls.filter(|name| !is_own(name)).map(frame::control_ref));
    Value::Array(all)
}

/// True if the document lists the parameter with the operation's parameters. It does not list
/// values in the body, nor headers that OpenAPI describes elsewhere, which readers ignore here.
fn has_a_place(parameter: &Parameter) -> bool {
    const SAID_ELSEWHERE: [&str; 3] = ["accept", "content-type", "authorization"];
    let is_said = SAID_ELSEWHERE.iter().any(|name| parameter.name.eq_ignore_ascii_case(name));
    !(parameter.location.is_in_body() || parameter.location == Location::Header && is_said)
}

fn responses(spec: &'static OperationSpec, schemas: &mut BothWays) -> Value {
    let mut responses = problems::responses(spec);
    let success = answer::response(spec, &mut schemas.written);
    responses.insert(spec.status.to_string(), success);
    Value::Object(responses)
}

/// Returns the limits of the operation on one node. Limits that are not set are absent.
fn limits(limits: &Limits) -> Value {
    let mut all = Map::new();
    all.insert(String::from("body_bytes"), limits.body_bytes_max.into());
    if let Some(count) = limits.concurrency {
        all.insert(String::from("concurrency"), count.into());
    }
    if let Some(Rate { count, per }) = limits.rate {
        let milliseconds = milliseconds(per);
        all.insert(String::from("rate"), json!({ "count": count, "per_ms": milliseconds }));
    }
    Value::Object(all)
}

/// Returns the target as the attribute spells it.
fn target(target: Target) -> String {
    match target {
        Target::Here => String::from("here"),
        Target::AllNodes { only: None } => String::from("all_nodes"),
        Target::AllNodes { only: Some(parameter) } => format!("all_nodes({parameter})"),
        Target::Node { parameter } => format!("node({parameter})"),
        Target::Owner { parameter } => format!("owner({parameter})"),
        Target::Any => String::from("any"),
    }
}
