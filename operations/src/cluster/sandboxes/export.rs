//! `GET /api/v1/cluster/sandboxes/{id}/definition`

use arsenal_cluster::sandbox::{SandboxDefinition, definition};
use arsenal_core::prelude::*;

use super::parse_id;

/// Exports the definition of a sandbox, for `sandbox.create`.
///
/// The definition also works on another cluster. `arsenal sandbox export ID > FILE` writes a file
/// for `arsenal sandbox create --file`.
#[operation(get, "/api/v1/cluster/sandboxes/{id}/definition", tag = "sandbox")]
pub async fn export_sandbox(
    context: NodeContext,
    /// The id or the name of the sandbox.
    #[param(values = "sandbox.list")]
    id: String,
) -> Result<SandboxDefinition, OperationError> {
    definition(&context, &parse_id(&context, &id).await?)
        .await
        .map(SandboxDefinition::without_secrets)
}
