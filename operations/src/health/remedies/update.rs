//! `PATCH /api/v1/health/remedies/{name}`

use arsenal_core::prelude::*;
use arsenal_remedies::{Remedies, RemedyChange, RemedyRow};

/// Changes the mode or the limits of a remedy rule.
///
/// Built-in rules can be changed, too. Values that the request omits stay unchanged, including
/// those within `budget`. The caller becomes the author of the rule, and the rule acts with the
/// caller's rights.
#[operation(
    patch,
    "/api/v1/health/remedies/{name}",
    name = "remedy.update",
    access = admin,
    partition = voters,
    timeout = "10s",
    idempotent,
    rehearse = rehearse,
    without_cluster
)]
pub async fn update(
    context: NodeContext,
    /// The name of the rule.
    #[param(pattern = "^[a-zA-Z0-9_-]{1,64}$", example = "stuck-handler")]
    name: String,
    /// The changes.
    #[param(flatten)]
    change: RemedyChange,
) -> Result<RemedyRow, OperationError> {
    Remedies::of(&context)?.update(&context, &name, change).await
}

/// Makes the checks of [`update`], and shows the rule as it would be.
async fn rehearse(
    context: NodeContext,
    name: String,
    change: RemedyChange,
) -> Result<Vec<NodeName>, OperationError> {
    let rule = Remedies::of(&context)?.check_update(&context, &name, change).await?;
    context.preview(&rule);
    Ok(Vec::new())
}
