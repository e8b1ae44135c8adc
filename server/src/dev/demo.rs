//! The demo workload of `arsenal dev`, and the problems of `--trouble`.

use std::{path::Path, time::Duration};

use anyhow::bail;
use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

use super::{client::NodeClient, plan::NodePlan};

/// True if the program has the demo.
pub(super) const IS_LINKED: bool = cfg!(all(feature = "demo", feature = "sandboxes"));

/// The name of the demo sandbox.
const DEMO: &str = "demo";

/// Maximum time until the nodes know what they kept from their last run.
const KNOWN_WITHIN: Duration = Duration::from_secs(5);

/// Creates the demo sandbox, unless the cluster still has one from its last run.
pub(super) async fn start(node: &NodePlan, token: &Path) -> anyhow::Result<()> {
    let node = NodeClient::with_token(node, token)?;
    let until = Instant::now() + KNOWN_WITHIN;
    loop {
        let supervisor: Value = node.get("/api/v1/supervisor").await?;
        let is_known = supervisor.get("revision").and_then(Value::as_u64) > Some(0);
        if is_known || Instant::now() >= until {
            break;
        }
        sleep(Duration::from_millis(50)).await;
    }
    let known: Value = node.get("/api/v1/cluster/sandboxes").await?;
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
    node.post::<Value>("/api/v1/cluster/sandboxes", request).await.map(drop)
}

/// Starts processes with problems to find.
pub(super) async fn make_trouble(node: &NodePlan, token: &Path) -> anyhow::Result<()> {
    if !IS_LINKED {
        bail!("they need the features `demo` and `sandboxes`");
    }
    NodeClient::with_token(node, token)?.post::<Value>("/api/v1/trouble", json!({})).await.map(drop)
}
