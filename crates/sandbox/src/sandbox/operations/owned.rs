//! `/api/v1/cluster/nodes/{node}/sandboxes…`: the sandboxes that one node owns.

use std::time::Duration;

use arsenal_core::{prelude::*, process::SandboxId, secret::is_node};

use crate::sandbox::{Sandbox, SandboxDeleted, Sandboxes, delete_within};

/// Shows a sandbox that a node owns.
#[operation(
    get,
    "/api/v1/cluster/nodes/{node}/sandboxes/{sandbox}",
    tag = "sandbox",
    target = node(node),
    internal,
    call
)]
pub async fn inspect_owned(
    context: NodeContext,
    /// The node that owns the sandbox.
    #[expect(unused_variables, reason = "used by the target")]
    node: NodeName,
    /// The sandbox.
    sandbox: SandboxId,
) -> Result<Sandbox, OperationError> {
    let Some(record) = Sandboxes::of(&context)?.sandbox(&sandbox) else {
        return Err(OperationError::not_found(format!("no sandbox `{sandbox}`")));
    };
    // Only other nodes may see the secrets in the arguments.
    Ok(if is_node(context.principal()) { record } else { record.without_secrets() })
}

/// Deletes a sandbox that a node owns.
#[operation(
    delete,
    "/api/v1/cluster/nodes/{node}/sandboxes/{sandbox}",
    tag = "sandbox",
    target = node(node),
    partition = voters,
    timeout = "30s",
    internal,
    call
)]
pub async fn delete_owned(
    context: NodeContext,
    /// The node that owns the sandbox.
    #[expect(unused_variables, reason = "used by the target")]
    node: NodeName,
    /// The sandbox.
    sandbox: SandboxId,
    /// Time in ms for actors to stop.
    #[param(default = 2_000)]
    stop_ms: u32,
) -> Result<SandboxDeleted, OperationError> {
    delete_within(&context, &sandbox, Duration::from_millis(stop_ms.into())).await
}
