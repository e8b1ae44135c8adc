//! Callers, the shape of errors and the head of the document, where Arsenal is a guest in a program.

#![cfg(test)]
#![cfg(feature = "observer")]

use std::{env, process::Command};

use arsenal::{
    DocumentHead, Observer,
    caller::{Credentials, Identity, Scheme},
    error::ErrorResponse,
    prelude::*,
};
use axum::{
    Router,
    body::{Body, to_bytes},
    extract::Request,
};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use tower::ServiceExt as _;

#[derive(Clone, Serialize, Deserialize)]
struct Customer(String);

impl Identity for Customer {
    const SCHEMES: &'static [Scheme] = &[Scheme::authorization("Key")];

    async fn identify(key: Credentials, _: &NodeContext) -> Result<Self, OperationError> {
        let name = key.secret().strip_prefix("of-");
        let name = name.ok_or_else(|| OperationError::unauthenticated("the key is unknown"))?;
        Ok(Self(name.to_owned()))
    }

    fn id(&self) -> String {
        self.0.clone()
    }
}

/// Shows the name of the customer who calls.
#[operation(get, "/me", name = "customer.show")]
async fn show(#[caller] customer: Customer) -> Result<String, OperationError> {
    Ok(customer.0)
}

fn shape(error: &OperationError) -> ErrorResponse<Vec<String>> {
    ErrorResponse::new(error.status(), vec![error.detail().to_owned()])
}

fn head() -> DocumentHead {
    DocumentHead::new().title("Bakery")
}

/// Runs a test again in a process of its own, whose variables name a temporary data directory. Returns true in that process.
fn is_in_own_process(test: &str) -> bool {
    if env::var_os("GUEST_TEST").is_some() {
        return true;
    }
    let folder = tempfile::tempdir().unwrap();
    let mut command = Command::new(env::current_exe().unwrap());
    command.args(["--exact", test]).env("GUEST_TEST", "1").env("ARSENAL_DATA_DIR", folder.path());
    let output = command.output().unwrap();
    let printed = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success() && printed.contains("1 passed"), "{printed}");
    false
}

async fn assert_serves_customers(arsenal: Router) {
    let program = Router::new().nest_service("/inner", arsenal);
    let get = async |path: &str, key: Option<&str>| {
        let mut request = Request::get(format!("/inner{path}")).header("host", "bakery.example");
        if let Some(key) = key {
            request = request.header("authorization", format!("Key {key}"));
        }
        let response = program.clone().oneshot(request.body(Body::empty()).unwrap()).await.unwrap();
        let status = response.status().as_u16();
        let body = to_bytes(response.into_body(), usize::MAX).await.unwrap();
        (status, serde_json::from_slice::<Value>(&body).unwrap())
    };
    assert_eq!(get("/me", Some("of-ada")).await, (200, json!("ada")));
    assert_eq!(get("/me", Some("forged")).await, (401, json!(["the key is unknown"])));
    assert_eq!(get("/api/v1/cluster/processes", Some("of-ada")).await.0, 401);
    let (_, document) = get("/openapi.json", None).await;
    assert_eq!(document["info"]["title"], "Bakery");
    assert!(
        document["paths"]["/me"].is_object()
            && document["paths"]["/api/v1/cluster/processes"].is_null()
    );
}

#[tokio::test]
async fn an_observer_serves_customers() {
    if is_in_own_process("an_observer_serves_customers") {
        assert_serves_customers(Observer::new().errors(shape).document(head()).router().unwrap())
            .await;
    }
}

#[cfg(feature = "node")]
#[tokio::test]
async fn an_embedded_node_serves_customers() {
    if is_in_own_process("an_embedded_node_serves_customers") {
        let any_port = std::net::SocketAddr::from(([127, 0, 0, 1], 0));
        let embedding = arsenal::Embedding::new("a", any_port).listen(any_port);
        let node = embedding.errors(shape).document(head()).start().await.unwrap();
        assert_serves_customers(node.router()).await;
        node.close().await;
    }
}
