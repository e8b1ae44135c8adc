//! The requests of `arsenal dev` to its nodes: the demo workload, and the problems of `--trouble`.

use std::{path::Path, time::Duration};

use anyhow::bail;
use arsenal_core::answer::JSON_MEDIA_TYPE;
use bytes::Bytes;
use http::{Request, header, request};
use http_body_util::Full;
use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

use super::{client, plan::NodePlan, ready::detail};
use crate::credentials::Token;

/// The name of the demo sandbox.
const DEMO: &str = "demo";

/// Maximum time until the nodes know what they kept from their last run.
const KNOWN_WITHIN: Duration = Duration::from_secs(5);

/// Creates the demo sandbox, unless the cluster still has one from its last run.
pub(super) async fn start(node: &NodePlan, token: &Path) -> anyhow::Result<()> {
    if cfg!(not(feature = "sandboxes")) {
        bail!("it needs the feature `sandboxes`");
    }
    let until = Instant::now() + KNOWN_WITHIN;
    loop {
        let supervisor = get(node, token, "/api/v1/supervisor").await?;
        let is_known = supervisor.get("revision").and_then(Value::as_u64) > Some(0);
        if is_known || Instant::now() >= until {
            break;
        }
        sleep(Duration::from_millis(50)).await;
    }
    let known = get(node, token, "/api/v1/cluster/sandboxes").await?;
    let rows = known.pointer("/data/items").and_then(Value::as_array);
    let is_demo = |row: &Value| row.get("name").is_some_and(|name| name == DEMO);
    if rows.is_some_and(|rows| rows.iter().any(is_demo)) {
        return Ok(());
    }
    let request = json!({
        "name": DEMO,
        "children": [
            { "blueprint": "counter", "count": 3 },
            { "blueprint": "ticker", "count": 3 },
            { "blueprint": "fragile", "count": 2 },
            { "blueprint": "tree", "count": 1 },
        ],
    });
    post(node, token, "/api/v1/cluster/sandboxes", &request).await.map(drop)
}

/// Starts processes with problems to find.
pub(super) async fn make_trouble(node: &NodePlan, token: &Path) -> anyhow::Result<()> {
    post(node, token, "/api/v1/trouble", &json!({})).await.map(drop)
}

async fn get(node: &NodePlan, token: &Path, path: &str) -> anyhow::Result<Value> {
    let answer = ask(node, token, Request::get(path), Bytes::new()).await?;
    Ok(serde_json::from_slice(&answer)?)
}

/// Sends an authenticated `POST` request to a node and returns the response body.
pub(super) async fn post(
    node: &NodePlan,
    token: &Path,
    path: &str,
    body: &Value,
) -> anyhow::Result<Bytes> {
    let request = Request::post(path).header(header::CONTENT_TYPE, JSON_MEDIA_TYPE);
    ask(node, token, request, body.to_string().into()).await
}

async fn ask(
    node: &NodePlan,
    token: &Path,
    request: request::Builder,
    body: Bytes,
) -> anyhow::Result<Bytes> {
    let token = Token::read(token)?;
    let request = request
        .header(header::AUTHORIZATION, format!("Bearer {}", token.expose()))
        .body(Full::new(body))?;
    let (status, answer) = client::send(node.http, request).await?;
    if !status.is_success() {
        bail!(detail(status, &answer));
    }
    Ok(answer)
}
