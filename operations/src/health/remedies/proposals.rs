//! `GET /api/v1/health/remedy-proposals`

use arsenal_core::prelude::*;
use arsenal_remedies::{Remedies, RemedyAttempt, RemedyOutcome};

/// Lists the proposals of remedies that wait for approval.
#[operation(get, "/api/v1/health/remedy-proposals", name = "remedy.proposals", without_cluster)]
pub async fn proposals(context: NodeContext) -> Result<Vec<RemedyAttempt>, OperationError> {
    let is_open = |attempt: &RemedyAttempt| attempt.outcome == RemedyOutcome::Proposed;
    Ok(Remedies::of(&context)?.history(usize::MAX, is_open))
}
