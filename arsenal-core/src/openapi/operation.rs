//! One operation of the document.

use serde_json::{Map, Value, json};

use super::{
    answer, body, document::BothWays, frame, lenient, own_errors, parameter, problems, security,
    typed_answer,
};
use crate::{
    duration::milliseconds,
    headers::shown,
    path_template,
    registry::Registry,
    spec::{
        Answers, Limits, Location, OperationSpec, Parameter, Rate, Target, Versions,
        supplement::RateScope,
    },
    unknown_names::UnknownNames,
};

/// Returns the operation object. Properties that nodes need, but OpenAPI does not define, are `x-`
/// extensions.
pub(super) fn operation(
    spec: &'static OperationSpec,
    registry: &Registry,
    schemas: &mut BothWays,
) -> Value {
    let mut operation = supplement_extensions(spec, registry);
    let mut set = |key: &str, value: Value| drop(operation.insert(key.to_owned(), value));
    set("operationId", spec.supplement().openapi.id.unwrap_or(spec.name).into());
    set("tags", json!(frame::tags_of(spec)));
    set("summary", spec.summary.into());
    if !spec.description.is_empty() {
        set("description", spec.description.into());
    }
    if spec.is_deprecated {
        set("deprecated", true.into());
    }
    set("security", security::requirements(spec, registry));
    set("parameters", parameters(spec, schemas));
    if spec.has_body() {
        set("requestBody", body::request_body(spec, &mut schemas.read));
    }
    set("responses", responses(spec, registry, schemas));
    if !spec.aliases.is_empty() {
        set(
            "x-aliases",
            spec.aliases.iter().map(|alias| path_template::documented(alias)).collect(),
        );
    }
    if let Some(date) = spec.sunset {
        set("x-arsenal-sunset", date.day.into());
    }
    if !spec.is_built_in() {
        set("x-arsenal-package", spec.source.package.into());
    }
    set("x-arsenal-limits", limits(&spec.limits, spec.supplement().rate_scope));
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

/// Returns the extensions that only some operations have. Readers of earlier releases take `x-arsenal-access` for the whole
/// truth, and so treat an open operation as closed.
fn supplement_extensions(spec: &OperationSpec, registry: &Registry) -> Map<String, Value> {
    let supplement = spec.supplement();
    let audience = supplement.audience.as_str().filter(|_| registry.admits_outsiders(spec));
    let scopes = supplement.caller.map(|caller| caller.scopes).filter(|scopes| !scopes.is_empty());
    let extensions = [
        ("x-arsenal-name", supplement.openapi.id.map(|_| Value::from(spec.name))),
        ("x-arsenal-audience", audience.map(Value::from)),
        ("x-arsenal-scopes", scopes.map(Value::from)),
        ("x-arsenal-effect", supplement.effect.map(|effect| effect.as_str().into())),
        ("x-arsenal-audit", supplement.is_audited.map(Value::from)),
        (
            lenient::IGNORES_UNKNOWN,
            (supplement.unknown_names == UnknownNames::Ignored).then_some(Value::Bool(true)),
        ),
    ];
    let mut members = Map::new();
    members
        .extend(extensions.into_iter().filter_map(|(key, value)| Some((key.to_owned(), value?))));
    members
}

fn parameters(spec: &'static OperationSpec, schemas: &mut BothWays) -> Value {
    let own: Vec<&Parameter> =
        spec.parameters.iter().filter(|parameter| has_a_place(parameter)).collect();
    let mut all: Vec<Value> =
        own.iter().map(|found| parameter::parameter(found, spec.path, &mut schemas.read)).collect();
    let key = spec.is_idempotent.then_some(shown::IDEMPOTENCY_KEY);
    let resumes = spec.answers == Answers::Stream { is_resumable: true };
    let after = resumes.then_some(shown::LAST_EVENT_ID);
    let version = (spec.versions != Versions::default()).then_some(shown::API_VERSION);
    // The public needs none of the headers with which operators steer a request.
    let usual = frame::CONTROL_HEADERS.into_iter().filter(|_| !spec.is_open());
    let controls = usual.chain([key, after, version].into_iter().flatten());
    // A document must not contain a header twice: the operation's own description takes precedence.
    let is_own = |name: &str| {
        own.iter().any(|own| {
            own.location == Location::Header
                && !own.is_cookie()
                && own.name.eq_ignore_ascii_case(name)
        })
    };
    all.extend(controls.filter(|name| !is_own(name)).map(frame::control_ref));
    Value::Array(all)
}

/// True if the document lists the parameter with the operation's parameters. It does not list
/// values in the body, nor headers that OpenAPI describes elsewhere, which readers ignore here.
fn has_a_place(parameter: &Parameter) -> bool {
    const SAID_ELSEWHERE: [&str; 3] = ["accept", "content-type", "authorization"];
    let is_said = !parameter.is_cookie()
        && SAID_ELSEWHERE.iter().any(|name| parameter.name.eq_ignore_ascii_case(name));
    !(parameter.location.is_in_body() || parameter.location == Location::Header && is_said)
}

fn responses(spec: &'static OperationSpec, registry: &Registry, schemas: &mut BothWays) -> Value {
    let schemas = &mut schemas.written;
    let supplement = spec.supplement();
    let follows_contract = spec.is_open()
        || registry.is_for_outsiders()
        || supplement.openapi.errors.is_some()
        || registry.error_format_of(spec).is_some();
    let mut responses = if follows_contract {
        own_errors::responses(spec, registry, schemas)
    } else {
        let mut responses = problems::responses(spec);
        problems::add_fields(spec, &mut responses, schemas);
        responses
    };
    match supplement.answer {
        Some(shape) => responses.extend(typed_answer::responses(
            spec,
            shape,
            &answer::usual_headers(spec),
            schemas,
        )),
        None => drop(responses.insert(spec.status.to_string(), answer::response(spec, schemas))),
    }
    Value::Object(responses)
}

/// Returns the limits of the operation on one node. Limits that are not set are absent.
fn limits(limits: &Limits, rate_scope: RateScope) -> Value {
    let mut all = Map::new();
    all.insert(String::from("body_bytes"), limits.body_bytes_max.into());
    if let Some(count) = limits.concurrency {
        all.insert(String::from("concurrency"), count.into());
    }
    if let Some(Rate { count, per }) = limits.rate {
        let milliseconds = milliseconds(per);
        let rate = match rate_scope {
            RateScope::Total => json!({ "count": count, "per_ms": milliseconds }),
            RateScope::Caller => json!({ "count": count, "per_ms": milliseconds, "per": "caller" }),
            RateScope::Address => {
                json!({ "count": count, "per_ms": milliseconds, "per": "address" })
            }
        };
        all.insert(String::from("rate"), rate);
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
