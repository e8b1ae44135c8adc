//! `PUT /api/v1/health/remedies/{name}`

use arsenal_core::prelude::*;
use arsenal_remedies::{Remedies, RemedyRow, RemedyRule};

/// Creates or replaces a rule that responds to alerts with operations.
///
/// The rule acts with the rights of the caller. If the caller uses a named token, the rule stops
/// when that token is revoked or expires. A dry run checks the rule without saving it.
#[operation(
    put,
    "/api/v1/health/remedies/{name}",
    name = "remedy.set",
    access = admin,
    partition = voters,
    timeout = "10s",
    idempotent,
    rehearse = rehearse,
    without_cluster
)]
pub async fn set(
    context: NodeContext,
    /// The name of the rule.
    #[param(pattern = "^[a-zA-Z0-9_-]{1,64}$", example = "stuck-handler")]
    name: String,
    /// The rule.
    #[param(flatten)]
    rule: RemedyRule,
) -> Result<RemedyRow, OperationError> {
    Remedies::of(&context)?.set(&context, &name, rule).await
}

/// Makes the checks of [`set`], and stores nothing.
async fn rehearse(
    context: NodeContext,
    name: String,
    rule: RemedyRule,
) -> Result<Vec<NodeName>, OperationError> {
    let doubts = Remedies::of(&context)?.check_set(&context, &name, rule).await?;
    if doubts.is_empty() {
        context.preview(&"the rule is valid");
    } else {
        context.preview(&format!("the rule can be saved, but {}", doubts.join("; ")));
    }
    Ok(Vec::new())
}
