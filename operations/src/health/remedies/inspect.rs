//! `GET /api/v1/health/remedies/{name}`

use arsenal_core::prelude::*;
use arsenal_remedies::{Remedies, RemedyRule};

/// Shows a remedy rule.
///
/// The rule has the format that `remedy.set` and `remedy.replay` accept.
#[operation(get, "/api/v1/health/remedies/{name}", name = "remedy.inspect", without_cluster)]
pub async fn inspect(
    context: NodeContext,
    /// The name of the rule.
    #[param(pattern = "^[a-zA-Z0-9_-]{1,64}$", example = "stuck-handler")]
    name: String,
) -> Result<RemedyRule, OperationError> {
    let remedies = Remedies::of(&context)?;
    let row = remedies.look_up(|| remedies.row(&context, &name)).await?;
    Ok(row.rule)
}
