//! `DELETE /api/v1/health/remedies/{name}`

use arsenal_core::prelude::*;
use arsenal_remedies::{Remedies, RemedyRow};

/// Deletes a remedy rule, or resets a built-in rule to its defaults.
///
/// A pending `undo` of the rule still runs.
#[operation(
    delete,
    "/api/v1/health/remedies/{name}",
    name = "remedy.delete",
    access = admin,
    partition = voters,
    timeout = "10s",
    rehearse = rehearse,
    without_cluster
)]
pub async fn delete(
    context: NodeContext,
    /// The name of the rule.
    #[param(pattern = "^[a-zA-Z0-9_-]{1,64}$", example = "stuck-handler")]
    name: String,
) -> Result<RemedyRow, OperationError> {
    Remedies::of(&context)?.delete(&context, &name).await
}

/// Makes the checks of [`delete`], and removes nothing.
async fn rehearse(context: NodeContext, name: String) -> Result<Vec<NodeName>, OperationError> {
    Remedies::of(&context)?.check_delete(&context, &name).await?;
    Ok(Vec::new())
}
