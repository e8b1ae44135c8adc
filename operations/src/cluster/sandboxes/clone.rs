//! `POST /api/v1/cluster/sandboxes/{id}/clone`

use arsenal_cluster::sandbox::{Sandbox, create, definition};
use arsenal_core::prelude::*;

use super::parse_id;

/// Creates another sandbox with the definition of an existing one.
#[operation(
    post,
    "/api/v1/cluster/sandboxes/{id}/clone",
    tag = "sandbox",
    partition = voters,
    status = 201,
    timeout = "30s",
    idempotent
)]
pub async fn clone_sandbox(
    context: NodeContext,
    /// The id from the response to `sandbox.create`.
    #[param(values = "sandbox.list")]
    id: String,
    /// The name of the new sandbox; that of the existing one if absent.
    #[param(length(min = 1, max = 64), pattern = r"^[^\x00-\x1f\x7f-\x9f]+$")]
    name: Option<String>,
) -> Result<Sandbox, OperationError> {
    let mut definition = definition(&context, &parse_id(&context, &id).await?).await?;
    definition.name = name.unwrap_or(definition.name);
    create(&context, definition).await
}
