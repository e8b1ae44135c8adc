//! `POST /api/v1/health/alerts/shares`: the request with which a node tells its alerts to the others.

use std::time::Duration;

use arsenal_core::prelude::*;
use serde_json::Value;

use super::Alerts;

/// Takes the alerts that another node has raised or changed.
///
/// Used between nodes.
#[operation(
    post,
    "/api/v1/health/alerts/shares",
    name = "alert.share",
    target = all_nodes,
    partition = any,
    timeout = "2s",
    body_limit = "4MiB",
    internal,
    call
)]
pub async fn share_alerts(
    context: NodeContext,
    /// The node that tells them.
    from: NodeName,
    /// The interval at which it looks at the cluster, in ms, if it watches.
    every_ms: Option<u64>,
    /// The alerts, as they are: a node of a later release may tell some that this one does not know.
    alerts: Vec<Value>,
) -> Result<bool, OperationError> {
    Alerts::of(&context)?.take_alerts(&from, every_ms.map(Duration::from_millis), alerts);
    Ok(true)
}
