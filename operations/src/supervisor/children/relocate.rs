//! `POST /api/v1/supervisor/children/{name}/move`

use arsenal_cluster::{
    node::RuntimeExt as _,
    process::ProcessName,
    supervisor::{ChildRow, DesiredChild},
};
use arsenal_core::prelude::*;
use arsenal_runtime::node::ClusterNode;

/// Moves a child to another node, with its state.
///
/// The child keeps its state if the state's type derives `ArsenalState` and the blueprint reads it.
/// Messages that arrive meanwhile are forwarded. The child stays on the new node for as long as
/// that node can run it.
#[operation(
    post,
    "/api/v1/supervisor/children/{name}/move",
    name = "supervisor.move_child",
    timeout = "15s",
    idempotent,
    rehearse = rehearse
)]
pub async fn relocate_child(
    context: NodeContext,
    /// The name of the child.
    #[param(values = "supervisor.list_children")]
    name: ProcessName,
    /// The node to which the child moves. If absent, the child stays where it is, and loses its tie
    /// to the node of an earlier move.
    node: Option<NodeName>,
) -> Result<ChildRow, OperationError> {
    let runtime = context.runtime()?;
    if let Some(node) = &node {
        ClusterNode::of(&context)?
            .look_up(context.time_left() / 3, || runtime.child(&name))
            .await?;
        runtime.check_child_node(&name, node)?;
    }
    let prefer = |child: &mut DesiredChild| child.preferred_node.clone_from(&node);
    runtime.change_child(&name, context.time_left() / 3, prefer).await?;
    runtime.moved_child(&name, node.as_ref(), context.time_left() * 2 / 3).await
}

/// The dry run of [`relocate_child`].
async fn rehearse(
    context: NodeContext,
    name: ProcessName,
    node: Option<NodeName>,
) -> Result<Vec<NodeName>, OperationError> {
    super::ensure_child_exists(&context, &name).await?;
    if let Some(node) = &node {
        context.runtime()?.check_child_node(&name, node)?;
    }
    Ok(vec![context.node().clone()])
}
