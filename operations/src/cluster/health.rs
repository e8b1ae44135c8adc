//! `GET /api/v1/cluster/health`

use arsenal_core::{membership::NodeStatus, prelude::*};
use arsenal_node::findings::ClusterHealth;

use super::findings::list::call_list_findings;

/// Shows the overall health, and the health of each node.
///
/// The health is derived from the findings. It is `critical` if the system as a whole does not
/// work, `degraded` if a part does not work, `warning` if something needs attention, and `unknown`
/// if a node does not answer.
#[operation(get, "/api/v1/cluster/health", tag = "cluster", timeout = "3s", without_cluster)]
pub async fn health(context: NodeContext) -> Result<ClusterHealth, OperationError> {
    let findings = call_list_findings(&context, None).await?;
    let view = context.membership();
    let there = view.members.iter().filter(|member| member.status != NodeStatus::Left);
    Ok(findings.health(there.map(|member| member.name.clone())))
}
