//! `POST /api/v1/cluster/sandboxes/{id}/migrate`

use arsenal_cluster::sandbox::{Sandbox, SandboxMove, migrate};
use arsenal_core::prelude::*;

use super::parse_id;

/// Moves actors of a sandbox to another node, with their state.
///
/// An actor keeps its state if the state's type derives `ArsenalState` and the blueprint reads it.
/// Otherwise, the actor starts with a new state.
#[operation(
    post,
    "/api/v1/cluster/sandboxes/{id}/migrate",
    tag = "sandbox",
    partition = voters,
    timeout = "30s",
    idempotent,
    rehearse = rehearse
)]
#[expect(clippy::too_many_arguments, reason = "each is a parameter of the request")]
pub async fn migrate_sandbox(
    context: NodeContext,
    /// The id or the name of the sandbox.
    #[param(values = "sandbox.list")]
    id: String,
    /// The node from which the actors move.
    from: NodeName,
    /// The node to which the actors move.
    to: NodeName,
    /// Only actors of this blueprint.
    #[param(length(min = 1, max = 64))]
    blueprint: Option<String>,
    /// Maximum number of actors to move. By default, all.
    #[param(range(min = 1))]
    count: Option<u32>,
) -> Result<Sandbox, OperationError> {
    let request = SandboxMove { from, to, blueprint, count };
    migrate(&context, &parse_id(&context, &id).await?, &request).await
}

/// The dry run of [`migrate_sandbox`].
#[expect(clippy::too_many_arguments, reason = "each is a parameter of the request")]
async fn rehearse(
    context: NodeContext,
    id: String,
    from: NodeName,
    to: NodeName,
    blueprint: Option<String>,
    count: Option<u32>,
) -> Result<Vec<NodeName>, OperationError> {
    // In a dry run, the change is made on a copy of the record.
    migrate_sandbox(context.clone(), id, from, to, blueprint, count).await?;
    Ok(vec![context.node().clone()])
}
