//! `POST /api/v1/supervisor/nodes/{node}/drain`

use arsenal_cluster::{node::RuntimeExt as _, supervisor::Redistribution};
use arsenal_core::prelude::*;

/// Moves all children off a node, which stays in the cluster.
///
/// No child runs on the node until `supervisor.undrain`. To make a node leave the cluster, use
/// `node.drain`, which also moves its children first.
#[operation(
    post,
    "/api/v1/supervisor/nodes/{node}/drain",
    tag = "supervisor",
    access = admin,
    idempotent,
    rehearse = rehearse
)]
pub async fn drain(
    context: NodeContext,
    /// The node to drain.
    node: NodeName,
) -> Result<Redistribution, OperationError> {
    ensure_is_member(&context, &node)?;
    let add = |settings: &mut Redistribution| {
        settings.drained.insert(node.clone());
    };
    context.runtime()?.change_redistribution(context.time_left() / 2, add).await
}

/// The dry run of [`drain`].
async fn rehearse(context: NodeContext, node: NodeName) -> Result<Vec<NodeName>, OperationError> {
    ensure_is_member(&context, &node)?;
    Ok(vec![context.node().clone()])
}

/// Fails with `not_found` if the cluster has no node with this name.
fn ensure_is_member(context: &NodeContext, node: &NodeName) -> Result<(), OperationError> {
    if context.membership().member(node.as_str()).is_none() {
        return Err(OperationError::not_found(format!("no node `{node}` in this cluster")));
    }
    Ok(())
}
