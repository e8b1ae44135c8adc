//! `POST /api/v1/health/remedies/{name}/reset`

use arsenal_core::prelude::*;
use arsenal_remedies::Remedies;

/// Resets the budget of a rule, so that the rule can act again.
///
/// This ends the finding `remedy_exhausted`. The response lists the targets that were reset. The
/// hourly budget of all rules stays unchanged.
#[operation(
    post,
    "/api/v1/health/remedies/{name}/reset",
    name = "remedy.reset",
    access = admin,
    partition = voters,
    timeout = "10s",
    idempotent,
    rehearse = rehearse,
    without_cluster
)]
pub async fn reset(
    context: NodeContext,
    /// The name of the rule.
    #[param(pattern = "^[a-zA-Z0-9_-]{1,64}$", example = "stuck-handler")]
    name: String,
    /// Resets only this target, such as `child:stock`.
    #[param(length(max = 1000))]
    target: Option<String>,
) -> Result<Vec<String>, OperationError> {
    Remedies::of(&context)?.reset(&context, &name, target.as_deref()).await
}

/// Makes the checks of [`reset`], and shows the targets that would be reset.
async fn rehearse(
    context: NodeContext,
    name: String,
    target: Option<String>,
) -> Result<Vec<NodeName>, OperationError> {
    let targets = Remedies::of(&context)?.check_reset(&context, &name, target.as_deref()).await?;
    context.preview(&targets);
    Ok(Vec::new())
}
