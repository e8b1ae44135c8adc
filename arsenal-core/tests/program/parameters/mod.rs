//! Every kind of parameter, over HTTP, as a client sends it.

#![expect(
    clippy::tests_outside_test_module,
    clippy::unwrap_used,
    clippy::indexing_slicing,
    reason = "a test binary"
)]

mod addresses;
mod bytes;
mod document;
mod extremes;
mod flattened;
mod foreign_types;
mod generic;
mod nested;
mod newtypes;
mod patches;
mod serde_types;
mod sets;
mod texts;

use std::sync::Arc;

use arsenal_core::{
    context::{NodeParts, Services},
    http::{documents_router, router},
    membership::{Alone, Mode},
    name::NodeName,
    principal::{Principal, Role},
};
use axum::body::Body;
use http::{Request, request};
use http_body_util::BodyExt as _;
use serde_json::Value;
use tower::ServiceExt as _;

fn app() -> axum::Router {
    let name: NodeName = "alone".parse().unwrap();
    let cluster = Arc::new(Alone::new(name.clone()));
    let registry = Arc::new(crate::registry_of("parameters"));
    let node = NodeParts::new(name, cluster, registry, Services::default(), Mode::Cluster);
    let node = Arc::new(node);
    router(Arc::clone(&node)).merge(documents_router(node))
}

fn request(method: &str, uri: &str) -> request::Builder {
    Request::builder().method(method).uri(uri).extension(Principal::new("tester", Role::Admin))
}

async fn send(request: Request<Body>) -> (u16, Value) {
    let (parts, body) = app().oneshot(request).await.unwrap().into_parts();
    let bytes = body.collect().await.unwrap().to_bytes();
    (parts.status.as_u16(), serde_json::from_slice(&bytes).unwrap())
}

async fn get(uri: &str) -> (u16, Value) {
    send(request("GET", uri).body(Body::empty()).unwrap()).await
}

async fn post(uri: &str, body: &str) -> (u16, Value) {
    let request = request("POST", uri).header("content-type", "application/json");
    send(request.body(Body::from(body.to_owned())).unwrap()).await
}

async fn document() -> Value {
    fine(get("/openapi.json").await)
}

/// Returns the answer to a valid request.
fn fine((status, answer): (u16, Value)) -> Value {
    assert_eq!(status, 200, "{answer}");
    answer
}

/// Returns every violation as `place name pointer: message`.
fn violations((status, problem): (u16, Value)) -> Vec<String> {
    assert_eq!(status, 422, "{problem}");
    let text = |violation: &Value, key: &str| violation[key].as_str().unwrap().to_owned();
    let all = problem["violations"].as_array().unwrap().iter();
    let all = all.map(|violation| {
        let place = text(violation, "in");
        let name = text(violation, "name");
        format!("{place} {name} {}: {}", text(violation, "pointer"), text(violation, "message"))
    });
    all.collect()
}

/// Returns every violation as `place rule limit: message`. The place is the pointer, or the name outside of a body.
fn broken_rules((status, problem): (u16, Value)) -> Vec<String> {
    assert_eq!(status, 422, "{problem}");
    let describe = |violation: &Value| {
        let text = |key: &str| violation[key].as_str().unwrap_or_default();
        let place = if text("in") == "body" { text("pointer") } else { text("name") };
        let limit = violation.get("limit").map_or_default(|limit| format!(" {limit}"));
        format!("{place} {}{limit}: {}", text("rule"), text("message"))
    };
    problem["violations"].as_array().unwrap().iter().map(describe).collect()
}
