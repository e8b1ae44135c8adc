//! `GET /api/v1/cluster/sandboxes/{id}`

use arsenal_cluster::sandbox::{Sandbox, inspect};
use arsenal_core::prelude::*;

use super::parse_id;

/// Shows the definition and the state of a sandbox on each node.
///
/// For each node, `shares` has the actors that should run and those that do, with their restarts,
/// errors and resource use.
#[operation(get, "/api/v1/cluster/sandboxes/{id}", tag = "sandbox")]
pub async fn inspect_sandbox(
    context: NodeContext,
    /// The id or the name of the sandbox.
    #[param(values = "sandbox.list")]
    id: String,
) -> Result<Sandbox, OperationError> {
    inspect(&context, &parse_id(&context, &id).await?).await
}
