//! `POST /api/v1/cluster/sandboxes/{id}/restart`

use arsenal_cluster::sandbox::{Sandbox, restart};
use arsenal_core::prelude::*;

use super::parse_id;

/// Restarts all actors of a sandbox, or some of them.
///
/// The actors can be selected by node, by blueprint or by name. A sandbox that has failed starts
/// again as a whole, on the nodes that are available. Actors whose node is not in the cluster start
/// on other nodes.
#[operation(
    post,
    "/api/v1/cluster/sandboxes/{id}/restart",
    tag = "sandbox",
    partition = voters,
    timeout = "30s",
    idempotent,
    rehearse = rehearse
)]
pub async fn restart_sandbox(
    context: NodeContext,
    /// The id or the name of the sandbox.
    #[param(values = "sandbox.list")]
    id: String,
    /// Only actors on this node.
    node: Option<NodeName>,
    /// Only actors of this blueprint, or the actor with this name.
    #[param(length(min = 1, max = 256))]
    only: Option<String>,
) -> Result<Sandbox, OperationError> {
    restart(&context, &parse_id(&context, &id).await?, node.as_ref(), only.as_deref()).await
}

/// The dry run of [`restart_sandbox`].
async fn rehearse(
    context: NodeContext,
    id: String,
    node: Option<NodeName>,
    only: Option<String>,
) -> Result<Vec<NodeName>, OperationError> {
    // In a dry run, the change is made on a copy of the record.
    restart_sandbox(context.clone(), id, node, only).await?;
    Ok(vec![context.node().clone()])
}
