//! `POST /api/v1/health/remedy-replays`

use arsenal_core::prelude::*;
use arsenal_remedies::{Remedies, RemedyReplay, RemedyRule};

/// Shows when a rule would have acted in the last seven days.
///
/// The rule is tested against the past alerts. It is not saved, and no operation is called.
#[operation(
    post,
    "/api/v1/health/remedy-replays",
    name = "remedy.replay",
    partition = any,
    timeout = "30s",
    concurrency = 2,
    rehearse = rehearse,
    without_cluster
)]
pub async fn replay(
    context: NodeContext,
    /// The rule.
    #[param(flatten)]
    rule: RemedyRule,
) -> Result<RemedyReplay, OperationError> {
    Remedies::of(&context)?.replay(&context, rule).await
}

/// Checks the rule, and replays nothing.
async fn rehearse(context: NodeContext, rule: RemedyRule) -> Result<Vec<NodeName>, OperationError> {
    Remedies::check_replay(&context, &rule)?;
    Ok(Vec::new())
}
