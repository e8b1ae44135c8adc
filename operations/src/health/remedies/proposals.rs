//! `GET /api/v1/health/remedy-proposals`

use arsenal_core::prelude::*;
use arsenal_remedies::{Remedies, RemedyAttempt, RemedyOutcome};

/// Lists the proposals that wait for an approval.
#[operation(get, "/api/v1/health/remedy-proposals", name = "remedy.proposals")]
pub async fn proposals(context: NodeContext) -> Result<Vec<RemedyAttempt>, OperationError> {
    Ok(Remedies::of(&context)?.history(usize::MAX, |it| it.outcome == RemedyOutcome::Proposed))
}
