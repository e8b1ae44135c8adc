//! `POST /api/v1/cluster/sandboxes/{id}/scale`

use arsenal_cluster::sandbox::{Count, Sandbox, scale};
use arsenal_core::prelude::*;

use super::parse_id;

/// Changes the number of actors of one child of a sandbox.
///
/// Running actors that are still needed stay on their nodes.
#[operation(
    post,
    "/api/v1/cluster/sandboxes/{id}/scale",
    tag = "sandbox",
    partition = voters,
    timeout = "30s",
    idempotent,
    rehearse = rehearse
)]
pub async fn scale_sandbox(
    context: NodeContext,
    /// The id or the name of the sandbox.
    #[param(values = "sandbox.list")]
    id: String,
    /// The child to scale: the name of its blueprint or, if several children have that blueprint,
    /// its position in `children`, counted from zero.
    #[param(length(min = 1, max = 64), example = "0")]
    child: String,
    /// The new number of actors.
    count: Count,
) -> Result<Sandbox, OperationError> {
    scale(&context, &parse_id(&context, &id).await?, &child, count).await
}

/// The dry run of [`scale_sandbox`].
async fn rehearse(
    context: NodeContext,
    id: String,
    child: String,
    count: Count,
) -> Result<Vec<NodeName>, OperationError> {
    // In a dry run, the change is made on a copy of the record.
    scale_sandbox(context.clone(), id, child, count).await?;
    Ok(vec![context.node().clone()])
}
