//! `POST /api/v1/health/remedy-proposals/{id}/approve`

use arsenal_core::prelude::*;
use arsenal_remedies::{Remedies, RemedyAttempt};

/// Approves a remedy's proposal, and runs the proposed operation.
///
/// The caller needs the right to run that operation, which may restart an actor or make another
/// change. The finding is read again first: if the finding is gone, or its actor has been replaced,
/// the answer is `conflict`. The response is the attempt, with an `error` if the call has failed.
/// `remedy.attempt` shows later whether the attempt has helped.
#[operation(
    post,
    "/api/v1/health/remedy-proposals/{id}/approve",
    name = "remedy.approve",
    timeout = "110s",
    concurrency = 4,
    rehearse = rehearse,
    without_cluster
)]
pub async fn approve(
    context: NodeContext,
    /// The number of the proposal.
    #[param(range(min = 1, max = 1_000_000_000))]
    id: u64,
) -> Result<RemedyAttempt, OperationError> {
    Remedies::of(&context)?.approve(&context, id).await
}

/// Makes the checks of [`approve`], and shows the call that would be made.
async fn rehearse(context: NodeContext, id: u64) -> Result<Vec<NodeName>, OperationError> {
    let proposal = Remedies::of(&context)?.check_approval(&context, id).await?;
    context.preview(&proposal.call);
    Ok(Vec::new())
}
