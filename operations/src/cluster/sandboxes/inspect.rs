//! `GET /api/v1/cluster/sandboxes/{id}`

use arsenal_cluster::sandbox::{Sandbox, inspect};
use arsenal_core::prelude::*;

use super::parse_id;

/// Shows a sandbox: its definition, its state, and the reports of its nodes.
///
/// `shares` has the wanted and the running processes of each node, their restarts, errors and resources.
#[operation(get, "/api/v1/cluster/sandboxes/{id}", tag = "sandbox")]
pub async fn inspect_sandbox(
    context: NodeContext,
    /// The id from the response to `sandbox.create`.
    #[param(values = "sandbox.list")]
    id: String,
) -> Result<Sandbox, OperationError> {
    inspect(&context, &parse_id(&context, &id).await?).await
}
