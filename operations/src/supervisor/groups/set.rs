//! `PUT /api/v1/supervisor/groups/{name}`

use arsenal_core::{prelude::*, process::ProcessName};
use arsenal_supervisor::{ChildGroup, GroupRow, Supervisor};

/// Creates or replaces a group of children that restart together.
///
/// The children may run on different nodes. When a child that has failed or was lost with its node
/// runs again, the strategy says which other children restart. A move or a requested restart of a
/// child restarts no other child.
#[operation(
    put,
    "/api/v1/supervisor/groups/{name}",
    tag = "supervisor",
    timeout = "10s",
    idempotent,
    rehearse = rehearse
)]
pub async fn set_group(
    context: NodeContext,
    /// The name of the group. A group with this name is replaced.
    name: ProcessName,
    /// The group.
    #[param(flatten)]
    group: ChildGroup,
) -> Result<GroupRow, OperationError> {
    Supervisor::of(&context)?.set_group(name, group, context.time_left() / 2).await
}

/// The dry run of [`set_group`].
async fn rehearse(
    context: NodeContext,
    name: ProcessName,
    group: ChildGroup,
) -> Result<Vec<NodeName>, OperationError> {
    Supervisor::of(&context)?.check_group(&name, &group, context.time_left() / 2).await?;
    Ok(vec![context.node().clone()])
}
