//! `GET /api/v1/cluster/nodes/{node}/health`

use arsenal_core::{answer::Unit, prelude::*};
use arsenal_node::{
    findings::{Finding, HealthVerdict},
    health::NodeMeasurements,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{cluster::findings::list::call_findings, health::metrics::call_metrics};

/// The health of a node.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct NodeHealth {
    /// The node.
    pub node: NodeName,
    /// Its health.
    pub status: HealthVerdict,
    /// The problems that concern the node, the worst first.
    pub findings: Vec<Finding>,
    /// Its last measurements; absent if it does not answer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub measurements: Option<NodeMeasurements>,
    /// Time of the check (RFC 3339).
    #[schemars(transform = Unit::Time)]
    pub at: String,
}

/// Shows the health of one node, with its problems and its last measurements.
#[operation(
    get,
    "/api/v1/cluster/nodes/{node}/health",
    tag = "node",
    alias = "/api/v1/nodes/{node}/health",
    timeout = "5s"
)]
pub async fn node_health(
    context: NodeContext,
    /// The name of the node.
    #[param(values = "cluster.topology")]
    node: NodeName,
) -> Result<NodeHealth, OperationError> {
    let view = context.membership();
    if view.member(node.as_str()).is_none() {
        return Err(OperationError::not_found(format!("no node `{node}` in this cluster")));
    }
    let findings = call_findings(&context, None).await?;
    let health = findings.health([node.clone()]);
    let measured = call_metrics(&context, Some(node.clone())).await;
    Ok(NodeHealth {
        status: health.nodes.get(&node).copied().unwrap_or(HealthVerdict::Unknown),
        findings: findings.of_node(&node).cloned().collect(),
        measurements: measured.ok().and_then(|mut measured| measured.data.remove(&node)),
        at: findings.at,
        node,
    })
}
