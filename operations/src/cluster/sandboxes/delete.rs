//! `DELETE /api/v1/cluster/sandboxes/{id}`

use std::time::Duration;

use arsenal_cluster::{
    node::RuntimeExt as _,
    sandbox::{SandboxDeleted, delete_orphaned, delete_unreadable, delete_within},
};
use arsenal_core::{
    error::Code,
    membership::{Member, NodeStatus},
    prelude::*,
};
use arsenal_sandbox::operations::owned::call_delete_owned;

use super::parse_id;

/// Deletes a sandbox and ends its processes on every node, from the leaves up.
///
/// A node that does not respond is listed as pending, and its processes end as soon as it responds. `reasons` names
/// processes that do not end.
#[operation(
    delete,
    "/api/v1/cluster/sandboxes/{id}",
    tag = "sandbox",
    partition = voters,
    timeout = "30s",
    call
)]
pub async fn delete_sandbox(
    context: NodeContext,
    /// The id from the response to `sandbox.create`.
    #[param(values = "sandbox.list")]
    id: String,
    /// Time in ms for running handlers to finish. What has not stopped by then is killed.
    #[param(range(max = 25_000), default = 2_000)]
    stop_ms: u32,
) -> Result<SandboxDeleted, OperationError> {
    let within = Duration::from_millis(stop_ms.into());
    if let Some(deleted) = delete_unreadable(&context, &id, within).await? {
        return Ok(deleted);
    }
    let sandbox = parse_id(&context, &id).await?;
    if context.runtime()?.sandbox(&sandbox).is_some() {
        return delete_within(&context, &sandbox, within).await;
    }
    // This node may not have the decision yet.
    let deleted =
        call_delete_owned(&context, sandbox.owner().clone(), sandbox.clone(), stop_ms).await;
    match deleted {
        Err(error)
            if *error.code() == Code::NodeUnavailable && is_gone(&context, sandbox.owner()) =>
        {
            delete_orphaned(&context, &sandbox).await
        }
        other => other,
    }
}

/// True if the owner is down or has left. An owner that is only cut off may still use the sandbox.
fn is_gone(context: &NodeContext, owner: &NodeName) -> bool {
    let view = context.membership();
    let is_down = |member: &Member| member.status == NodeStatus::Down;
    view.left.contains(owner) || view.member(owner.as_str()).is_some_and(is_down)
}
