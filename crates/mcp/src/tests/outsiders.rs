//! Tests the endpoint for outsiders, on a node of a cluster and without a gate in front of it.

use arsenal_core::caller::{Credentials, Identity, Scheme};
use axum::{
    Router,
    body::{Body, to_bytes},
};
use serde::{Deserialize, Serialize};
use tower_service::Service as _;

use super::*;

/// A person with an account, whose session is `right`.
#[derive(Clone, Serialize, Deserialize)]
struct Guest;

impl Identity for Guest {
    const SCHEMES: &'static [Scheme] = &[Scheme::cookie("session"), Scheme::header("X-Key")];

    async fn identify(credentials: Credentials, _: &NodeContext) -> Result<Self, OperationError> {
        let is_right = credentials.secret() == "right";
        is_right.then_some(Self).ok_or_else(|| OperationError::unauthenticated("wrong"))
    }

    fn id(&self) -> String {
        String::from("guest")
    }
}

/// Opens the door.
#[operation(post, "/door", name = "door.open", rate = "2/h per address")]
async fn open(#[caller] _guest: Guest) -> Result<bool, OperationError> {
    Ok(true)
}

/// Rings the bell. The role is that of readers, but it is a change.
#[operation(post, "/bell", name = "door.ring", access = read)]
async fn ring() -> Result<bool, OperationError> {
    Ok(true)
}

fn endpoint() -> Router {
    let node = node_with(&["door", "greeting"]);
    crate::router(Arc::clone(&node), router(node))
}

/// Sends a message without a caller, and returns the status and the JSON of the response.
async fn send(
    endpoint: &mut Router,
    headers: &[(&str, &str)],
    method: &str,
    params: Value,
) -> (u16, Value) {
    let mut request = Request::post("/mcp")
        .header("host", "localhost")
        .header("content-type", "application/json")
        .header("accept", "application/json, text/event-stream");
    for (name, value) in headers {
        request = request.header(*name, *value);
    }
    let message = json!({ "jsonrpc": "2.0", "id": 1, "method": method, "params": params });
    let response = endpoint.call(request.body(Body::from(message.to_string())).unwrap());
    let (head, body) = response.await.unwrap().into_parts();
    let body = to_bytes(body, usize::MAX).await.unwrap();
    (head.status.as_u16(), serde_json::from_slice(&body).unwrap())
}

#[tokio::test]
async fn an_outsider_learns_nothing_of_the_cluster() {
    let mut endpoint = endpoint();
    let client = json!({ "name": "test", "version": "1" });
    let hello =
        json!({ "protocolVersion": "2025-06-18", "capabilities": {}, "clientInfo": client });
    let mut seen = send(&mut endpoint, &[], "initialize", hello).await.1.to_string();
    for list in ["tools/list", "resources/list", "prompts/list"] {
        seen += &send(&mut endpoint, &[], list, json!({})).await.1.to_string();
    }
    assert!(seen.contains("door_open") && seen.contains("`X-Key: …`"), "{seen}");
    for word in ["cluster", "node", "diagnose", "greeting", "ring"] {
        assert!(!seen.replace("string", "").contains(word), "{word}: {seen}");
    }
    let topology = json!({ "uri": "arsenal://topology" });
    let (_, refusal) = send(&mut endpoint, &[], "resources/read", topology).await;
    assert_eq!(refusal["error"]["message"], "no resource `arsenal://topology`");
    for header in ["arsenal-cluster", "arsenal-mode"] {
        let headers = [("x-key", "right"), (header, "other")];
        assert_eq!(send(&mut endpoint, &headers, "ping", json!({})).await.0, 403, "{header}");
    }
}

#[tokio::test]
async fn the_endpoint_itself_ignores_the_cookie_of_a_foreign_page() {
    for (origin, is_error) in [("http://localhost", false), ("https://other.example", true)] {
        let headers = [("cookie", "session=right"), ("origin", origin)];
        let (_, answer) =
            send(&mut endpoint(), &headers, "tools/call", json!({ "name": "door_open" })).await;
        assert_eq!(answer["result"]["isError"], is_error, "{origin}: {answer}");
    }
}

#[tokio::test]
async fn wrong_credentials_count_towards_the_rates_that_guard_against_guessing() {
    let mut endpoint = endpoint();
    for (key, status) in [("right", 200), ("1", 401), ("2", 401), ("3", 429), ("right", 429)] {
        assert_eq!(
            send(&mut endpoint, &[("x-key", key)], "ping", json!({})).await.0,
            status,
            "{key}"
        );
    }
    assert_eq!(send(&mut endpoint, &[], "ping", json!({})).await.0, 200);
}

#[tokio::test]
async fn a_wrong_cookie_is_overlooked_but_counts_as_a_guess() {
    let mut endpoint = endpoint();
    for (cookie, status) in [("session=1", 200), ("session=2", 200), ("session=right", 429)] {
        let (answered, _) = send(&mut endpoint, &[("cookie", cookie)], "ping", json!({})).await;
        assert_eq!(answered, status, "{cookie}");
    }
}

#[test]
fn the_role_of_readers_does_not_make_a_change_a_read() {
    let catalogue = Catalogue::new(&node_with(&["door"]).registry);
    let ring = catalogue.get("door.ring").unwrap();
    let admits = |query| CheckedProfile::read(query, &catalogue).unwrap().admits(ring);
    assert!(!admits("access=read") && admits("access=operate"));
}
