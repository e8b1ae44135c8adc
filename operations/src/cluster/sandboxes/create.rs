//! `POST /api/v1/cluster/sandboxes`

use arsenal_cluster::sandbox::{
    Sandbox, SandboxDefinition, create, create_best_effort, nodes_for_sandbox,
};
use arsenal_core::prelude::*;

/// Creates a sandbox: processes on several nodes that start and end together.
///
/// If one node cannot start its share, the other nodes end theirs, unless `best_effort` is set. The voters keep the
/// definition, so any node can change or delete the sandbox, and it outlives them all. A repeated request with the same
/// `Idempotency-Key` to the same node does not create another sandbox.
#[operation(
    post,
    "/api/v1/cluster/sandboxes",
    tag = "sandbox",
    partition = voters,
    status = 201,
    timeout = "30s",
    rehearse = rehearse_create,
    idempotent,
    call
)]
pub async fn create_sandbox(
    context: NodeContext,
    /// The sandbox to create.
    #[param(flatten)]
    definition: SandboxDefinition,
    /// Starts what can be started now. The state of the sandbox says what is missing; it starts as soon as that is
    /// possible.
    #[param(default = false)]
    best_effort: bool,
) -> Result<Sandbox, OperationError> {
    if best_effort {
        create_best_effort(&context, definition).await
    } else {
        create(&context, definition).await
    }
}

async fn rehearse_create(
    context: NodeContext,
    definition: SandboxDefinition,
    best_effort: bool,
) -> Result<Vec<NodeName>, OperationError> {
    nodes_for_sandbox(&context, &definition, best_effort)
}
