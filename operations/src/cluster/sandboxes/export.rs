//! `GET /api/v1/cluster/sandboxes/{id}/definition`

use arsenal_cluster::sandbox::{SandboxDefinition, definition};
use arsenal_core::prelude::*;

use super::parse_id;

/// Returns the definition of a sandbox, which `sandbox.create` takes, also on another cluster.
///
/// `arsenal sandbox export ID > FILE` writes a file for `arsenal sandbox create --file`.
#[operation(get, "/api/v1/cluster/sandboxes/{id}/definition", tag = "sandbox")]
pub async fn export_sandbox(
    context: NodeContext,
    /// The id from the response to `sandbox.create`.
    #[param(values = "sandbox.list")]
    id: String,
) -> Result<SandboxDefinition, OperationError> {
    definition(&context, &parse_id(&context, &id).await?)
        .await
        .map(SandboxDefinition::without_secrets)
}
