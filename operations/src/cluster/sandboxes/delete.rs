//! `DELETE /api/v1/cluster/sandboxes/{id}`

use std::time::Duration;

use arsenal_cluster::{
    node::RuntimeExt as _,
    sandbox::{SandboxDeleted, SandboxId, delete_orphaned, delete_unreadable, delete_within},
};
use arsenal_core::{
    error::Code,
    membership::{Member, NodeStatus},
    prelude::*,
};
use arsenal_node::Node;
use arsenal_sandbox::operations::owned::call_delete_owned;

use super::{parse_id, rehearse_on_sandbox};

/// The kind of the records of sandboxes, as backups and `supervisor.delete_record` name it.
const SANDBOX_RECORD: &str = "sandbox";

/// Deletes a sandbox, and stops its actors on every node.
///
/// Children stop before their supervisors. A node that does not respond is listed as pending, and
/// its actors stop as soon as it responds. `reasons` names the actors that do not stop.
#[operation(
    delete,
    "/api/v1/cluster/sandboxes/{id}",
    tag = "sandbox",
    partition = voters,
    timeout = "30s",
    call,
    rehearse = rehearse
)]
pub async fn delete_sandbox(
    context: NodeContext,
    /// The id or the name of the sandbox.
    #[param(values = "sandbox.list")]
    id: String,
    /// Time that running handlers get to finish before their actors are killed, in ms.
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

/// The dry run of [`delete_sandbox`].
async fn rehearse(
    context: NodeContext,
    id: String,
    _stop_ms: u32,
) -> Result<Vec<NodeName>, OperationError> {
    // The real call also removes a record that this node cannot read, and the remains of a sandbox whose
    // owner is gone. Neither can be looked up as a sandbox.
    let has_record = Node::of(&context)?.settings().get(SANDBOX_RECORD, &id).is_some();
    let is_orphaned = id.trim().parse::<SandboxId>().is_ok_and(|id| is_gone(&context, id.owner()));
    if has_record || is_orphaned {
        return Ok(vec![context.node().clone()]);
    }
    rehearse_on_sandbox(context, id).await
}

/// True if the owner is down or has left. An owner that is only cut off may still use the sandbox.
fn is_gone(context: &NodeContext, owner: &NodeName) -> bool {
    let view = context.membership();
    let is_down = |member: &Member| member.status == NodeStatus::Down;
    view.left.contains(owner) || view.member(owner.as_str()).is_some_and(is_down)
}
