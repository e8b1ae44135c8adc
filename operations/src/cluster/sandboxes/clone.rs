//! `POST /api/v1/cluster/sandboxes/{id}/clone`

use arsenal_cluster::sandbox::{Sandbox, SandboxDefinition, create, definition, nodes_for_sandbox};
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
    idempotent,
    rehearse = rehearse
)]
pub async fn clone_sandbox(
    context: NodeContext,
    /// The id or the name of the sandbox.
    #[param(values = "sandbox.list")]
    id: String,
    /// The name of the new sandbox. By default, the name of the existing sandbox.
    #[param(length(min = 1, max = 64), pattern = r"^[^\x00-\x1f\x7f-\x9f]+$")]
    name: Option<String>,
) -> Result<Sandbox, OperationError> {
    create(&context, definition_of_clone(&context, &id, name).await?).await
}

/// The dry run of [`clone_sandbox`].
async fn rehearse(
    context: NodeContext,
    id: String,
    name: Option<String>,
) -> Result<Vec<NodeName>, OperationError> {
    let definition = definition_of_clone(&context, &id, name).await?;
    let is_best_effort = false;
    nodes_for_sandbox(&context, &definition, is_best_effort)
}

/// Returns the definition of an existing sandbox, under a new name if the request has a name.
async fn definition_of_clone(
    context: &NodeContext,
    id: &str,
    name: Option<String>,
) -> Result<SandboxDefinition, OperationError> {
    let mut definition = definition(context, &parse_id(context, id).await?).await?;
    definition.name = name.unwrap_or(definition.name);
    Ok(definition)
}
