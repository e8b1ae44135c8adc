//! `GET /api/v1/supervisor/children/{name}`

use arsenal_cluster::{node::RuntimeExt as _, process::ProcessName, supervisor::ChildRow};
use arsenal_core::prelude::*;
use arsenal_runtime::node::ClusterNode;

/// Shows one child of the cluster.
#[operation(get, "/api/v1/supervisor/children/{name}", tag = "supervisor")]
pub async fn inspect_child(
    context: NodeContext,
    /// The name of the child.
    #[param(values = "supervisor.list_children")]
    name: ProcessName,
) -> Result<ChildRow, OperationError> {
    let runtime = context.runtime()?;
    let child = ClusterNode::of(&context)?
        .look_up(context.time_left() / 2, || runtime.child(&name))
        .await?;
    child.ok_or_else(|| OperationError::not_found(format!("the supervisor has no child `{name}`")))
}
