//! `POST /api/v1/cluster/sandboxes`

use arsenal_cluster::sandbox::{
    Sandbox, SandboxDefinition, create, create_best_effort, nodes_for_sandbox,
};
use arsenal_core::prelude::*;

/// Creates a sandbox: actors that start and stop together.
///
/// The actors may run on several nodes. If one node cannot start its actors, the other nodes stop
/// theirs, unless `best_effort` is set. The voters keep the definition, so any node can change or
/// delete the sandbox, and the sandbox survives a restart of all nodes. A repeated request with the
/// same `Idempotency-Key` to the same node does not create another sandbox.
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
    /// Starts the actors that can start now, even if others cannot. The state of the sandbox says
    /// which actors are missing; they start as soon as they can.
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
