//! The parts around the operations: info, servers, tags and credentials; and the names of the
//! headers.

use serde_json::{Map, Value, json};
use utoipa::openapi::{
    ComponentsBuilder, InfoBuilder, OpenApiBuilder, ServerBuilder,
    security::{HttpAuthScheme, HttpBuilder, SecurityScheme},
    tag::TagBuilder,
};

use super::{schemas::keywords, security::security_schemes};
use crate::{
    headers::shown::{
        DEADLINE_MS, DEPRECATION, DRY_RUN, IDEMPOTENCY_REPLAYED, MODE, NODE, PARTIAL, REQUEST_ID,
        STALE, SUNSET,
    },
    lean::CollectInserting as _,
    registry::Registry,
    spec::OperationSpec,
};

/// The name of the security scheme.
pub(super) const BEARER: &str = "bearer";

/// Headers of every response.
pub(super) const ANSWER_HEADERS: [&str; 3] = [NODE, MODE, REQUEST_ID];

/// Headers that only the answer of an operation has.
pub(super) const OUTCOME_HEADERS: [&str; 2] = [PARTIAL, STALE];

/// Request headers that every operation accepts and that do not change the type of its response.
/// [`DRY_RUN`] is documented once.
pub(super) const CONTROL_HEADERS: [&str; 3] = [DEADLINE_MS, MODE, REQUEST_ID];

const ABOUT: &str = "Every operation of this cluster. Errors are problem documents (RFC 9457). \
    Reads from the machine of a node need no token. Everything else needs \
    `Authorization: Bearer …` with the token of the cluster: the file `token` in \
    the data directory, or the file given by `--token-file`.\n\n\
    With `Arsenal-Dry-Run: true`, an operation only checks the request and does not run. It returns \
    200 and a `DryRun` that names the nodes on which it would run.\n\n\
    If there is a simulated cluster beside the real one, `Arsenal-Mode: simulated` or \
    `simulated; node=NAME` sends one request to it, and `Arsenal-Mode: cluster` to the real one.";

const ABOUT_STANDALONE: &str = "Errors are problem documents (RFC 9457). With \
    `Arsenal-Dry-Run: true`, an operation only checks the request and does not run.";

const TOKEN: &str = "The token of the cluster: the file `token` in the data directory, or the file given by `--token-file`.";

const TOKEN_STANDALONE: &str = "A token of the server.";

/// The extension that refers to the header of a dry run and to its response.
const DRY_RUNS: &str = "x-arsenal-dry-run";

/// The name of the response to a dry run.
pub(super) const DRY_RUN_RESPONSE: &str = "DryRun";

/// The address of the server: the location of the document itself, whatever prefix a program has
/// mounted it under.
pub(super) const HERE: &str = ".";

/// Returns the document without paths and schemas.
pub(super) fn frame(registry: &Registry) -> Map<String, Value> {
    let (title, version) = registry.title();
    let (about, token) = if registry.is_standalone() {
        (ABOUT_STANDALONE, TOKEN_STANDALONE)
    } else {
        (ABOUT, TOKEN)
    };
    let about = if registry.is_for_outsiders() { None } else { Some(about) };
    let info = InfoBuilder::new().title(title).version(version).description(about).build();
    let tags = tags(registry).into_iter().map(|tag| TagBuilder::new().name(tag).build());
    let bearer = HttpBuilder::new().scheme(HttpAuthScheme::Bearer).description(Some(token)).build();
    let frame = OpenApiBuilder::new()
        .info(info)
        .servers(Some([ServerBuilder::new().url(HERE).build()]))
        .tags(Some(tags))
        .components(Some(
            ComponentsBuilder::new().security_scheme(BEARER, SecurityScheme::Http(bearer)).build(),
        ))
        .build();
    let frame = serde_json::to_value(frame).expect("utoipa's model is plain data");
    let mut frame = keywords(frame);
    if let Some(Value::Object(schemes)) =
        frame.get_mut("components").and_then(|all| all.get_mut("securitySchemes"))
    {
        if registry.is_for_outsiders() {
            schemes.clear();
        }
        schemes.extend(security_schemes(registry.schemes()));
    }
    if let Some(head) = registry.head() {
        head.apply(&mut frame);
    }
    let dry_runs = if registry.is_standalone() || registry.is_for_outsiders() {
        json!({ "parameter": control_ref(DRY_RUN) })
    } else {
        json!({ "parameter": control_ref(DRY_RUN), "response": response_ref(DRY_RUN_RESPONSE) })
    };
    frame.insert(String::from(DRY_RUNS), dry_runs);
    frame
}

/// Returns all tags. Those of the program's own operations come first.
fn tags(registry: &Registry) -> Vec<&'static str> {
    let is_built_in = |specs: &[&OperationSpec]| specs.iter().all(|spec| spec.is_built_in());
    let (built_in, own): (Vec<_>, Vec<_>) =
        registry.by_tag().into_iter().partition(|(_, specs)| is_built_in(specs));
    let mut tags = Vec::new();
    for tag in own.into_iter().chain(built_in).flat_map(|(_, specs)| specs).flat_map(tags_of) {
        if !tags.contains(tag) {
            tags.push(*tag);
        }
    }
    tags
}

/// Returns the tags under which the document lists an operation.
pub(super) fn tags_of(spec: &OperationSpec) -> &[&'static str] {
    match spec.supplement().openapi.tags {
        [] => std::slice::from_ref(&spec.tag),
        of_contract => of_contract,
    }
}

/// Returns the response headers that announce the deprecation and the removal of an operation, if
/// they are planned.
pub(super) fn end_headers_of(spec: &OperationSpec) -> impl Iterator<Item = &'static str> {
    let deprecation = spec.is_deprecated.then_some(DEPRECATION);
    let sunset = spec.sunset.map(|_| SUNSET);
    [deprecation, sunset].into_iter().flatten()
}

/// Returns the response headers that some operations have, both on success and on failure.
pub(super) fn outcome_headers_of(spec: &OperationSpec) -> impl Iterator<Item = &'static str> {
    end_headers_of(spec).chain(spec.is_idempotent.then_some(IDEMPOTENCY_REPLAYED))
}

/// Returns references to shared headers, by name.
pub(super) fn header_refs(names: impl IntoIterator<Item = &'static str>) -> Map<String, Value> {
    let reference = |name| json!({ "$ref": format!("#/components/headers/{name}") });
    names.into_iter().map(|name| (name.to_owned(), reference(name))).collect_inserting()
}

/// Returns a reference to a shared request header.
pub(super) fn control_ref(name: &str) -> Value {
    json!({ "$ref": format!("#/components/parameters/{name}") })
}

/// Returns a reference to a shared response.
pub(super) fn response_ref(name: &str) -> Value {
    json!({ "$ref": format!("#/components/responses/{name}") })
}
