//! `POST /api/v1/supervisor/children/{name}/restart`

use arsenal_cluster::{node::RuntimeExt as _, process::ProcessName, supervisor::ChildRow};
use arsenal_core::prelude::*;

/// Restarts the actor of a child.
///
/// This also starts a child that the cluster has given up on after too many restarts.
#[operation(
    post,
    "/api/v1/supervisor/children/{name}/restart",
    tag = "supervisor",
    timeout = "10s",
    idempotent,
    rehearse = super::rehearse_on_child
)]
pub async fn restart_child(
    context: NodeContext,
    /// The name of the child.
    #[param(values = "supervisor.list_children")]
    name: ProcessName,
) -> Result<ChildRow, OperationError> {
    let runtime = context.runtime()?;
    let before = runtime.child(&name).and_then(|row| row.report);
    runtime.restart_child(&name, context.time_left() / 2).await?;
    runtime.changed_child(&name, before.as_ref(), context.time_left() / 2).await
}
