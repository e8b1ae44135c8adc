//! Gets a dashboard address with a one-time sign-in code.

use std::path::Path;

use serde::Deserialize;
use serde_json::json;

use super::{client::NodeClient, plan::NodePlan};

/// The response to a request for a sign-in code.
#[derive(Deserialize)]
struct Made {
    path: String,
}

/// Returns the address of the dashboard. If the node does not issue a code, the address has no
/// sign-in.
pub(super) async fn address(node: &NodePlan, token: &Path) -> String {
    let made =
        async { NodeClient::with_token(node, token)?.post("/-/session/codes", json!({})).await };
    let Made { path } = made.await.unwrap_or_else(|error| {
        tracing::warn!("cannot get a sign-in code from node {}: {error:#}", node.name);
        Made { path: String::from("/") }
    });
    format!("http://{}{path}", node.http)
}
