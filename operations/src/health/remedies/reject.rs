//! `POST /api/v1/health/remedy-proposals/{id}/reject`

use arsenal_core::prelude::*;
use arsenal_remedies::{Remedies, RemedyAttempt};

/// Rejects a remedy's proposal.
///
/// The rule makes no other proposal for the same alert and actor.
#[operation(
    post,
    "/api/v1/health/remedy-proposals/{id}/reject",
    name = "remedy.reject",
    partition = voters,
    timeout = "10s",
    rehearse = rehearse,
    without_cluster
)]
pub async fn reject(
    context: NodeContext,
    /// The number of the proposal.
    #[param(range(min = 1, max = 1_000_000_000))]
    id: u64,
) -> Result<RemedyAttempt, OperationError> {
    Remedies::of(&context)?.reject(&context, id).await
}

/// Makes the checks of [`reject`], and shows the call that would be rejected.
async fn rehearse(context: NodeContext, id: u64) -> Result<Vec<NodeName>, OperationError> {
    let proposal = Remedies::of(&context)?.check_rejection(&context, id).await?;
    context.preview(&proposal.call);
    Ok(Vec::new())
}
