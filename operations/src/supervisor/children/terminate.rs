//! `DELETE /api/v1/supervisor/children/{name}`

use arsenal_cluster::{node::RuntimeExt as _, process::ProcessName, supervisor::ChildRow};
use arsenal_core::prelude::*;
use arsenal_supervisor::Supervisor;
use serde_json::{from_value, json};

/// Deletes a child of the cluster, and stops its actor.
///
/// The response shows the child as it was.
#[operation(
    delete,
    "/api/v1/supervisor/children/{name}",
    tag = "supervisor",
    timeout = "10s",
    idempotent,
    rehearse = rehearse
)]
pub async fn terminate_child(
    context: NodeContext,
    /// The name of the child.
    #[param(values = "supervisor.list_children")]
    name: ProcessName,
) -> Result<ChildRow, OperationError> {
    let runtime = context.runtime()?;
    let child = runtime.child(&name);
    runtime.terminate_child(&name, context.time_left() / 2).await?;
    runtime.ended_child(&name, context.time_left() / 2).await;
    Ok(child.unwrap_or_else(|| unreadable(&name)))
}

/// The dry run of [`terminate_child`].
async fn rehearse(
    context: NodeContext,
    name: ProcessName,
) -> Result<Vec<NodeName>, OperationError> {
    Supervisor::of(&context)?.check_not_declared(&name)?;
    super::rehearse_on_child(context, name).await
}

/// Returns the row of a child whose record was removed, and could not be read.
fn unreadable(name: &ProcessName) -> ChildRow {
    let (desired, why) = (json!({ "blueprint": "" }), "its record could not be read");
    let row = json!({ "name": name, "desired": desired, "why_not_running": why });
    from_value(row).expect("all other fields have defaults")
}
