//! `GET /api/v1/cluster/nodes/{node}/health`

use arsenal_core::prelude::*;
use arsenal_node::findings as open;

use crate::{cluster::findings::list::call_list_findings, health::metrics::call_metrics};

pub use crate::cluster::released::{NodeHealth, node_health};

/// Shows the health, problems and latest measurements of one node.
#[operation(
    get,
    "/api/v1/cluster/nodes/{node}/health",
    name = "node.health",
    alias = "/api/v1/nodes/{node}/health",
    timeout = "5s"
)]
pub(crate) async fn show_node_health(
    context: NodeContext,
    /// The name of the node.
    #[param(values = "cluster.topology")]
    node: NodeName,
) -> Result<open::NodeHealth, OperationError> {
    let view = context.membership();
    if view.member(node.as_str()).is_none() {
        return Err(OperationError::not_found(format!("no node `{node}` in this cluster")));
    }
    let findings = call_list_findings(&context, None).await?;
    let measured = call_metrics(&context, Some(node.clone())).await;
    let measurements = measured.ok().and_then(|mut measured| measured.data.remove(&node));
    Ok(findings.node_health(node, measurements))
}
