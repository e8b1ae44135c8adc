//! `DELETE /api/v1/supervisor/groups/{name}`

use arsenal_core::{prelude::*, process::ProcessName};
use arsenal_supervisor::{GroupRow, Supervisor};

/// Deletes a group of children.
///
/// The children keep running, and each of them then restarts on its own.
#[operation(
    delete,
    "/api/v1/supervisor/groups/{name}",
    tag = "supervisor",
    timeout = "10s",
    idempotent,
    rehearse = rehearse
)]
pub async fn delete_group(
    context: NodeContext,
    /// The name of the group.
    #[param(values = "supervisor.list_groups")]
    name: ProcessName,
) -> Result<GroupRow, OperationError> {
    Supervisor::of(&context)?.delete_group(&name, context.time_left() / 2).await
}

/// The dry run of [`delete_group`].
async fn rehearse(
    context: NodeContext,
    name: ProcessName,
) -> Result<Vec<NodeName>, OperationError> {
    Supervisor::of(&context)?.find_group(&name, context.time_left() / 2).await?;
    Ok(vec![context.node().clone()])
}
