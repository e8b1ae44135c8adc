//! `GET /api/v1/health/remedy-attempts/{id}`

use arsenal_core::prelude::*;
use arsenal_remedies::{Remedies, RemedyAttempt};

/// Shows an attempt or a proposal of a remedy, with its evidence.
///
/// The evidence was saved before the remedy called its operation.
#[operation(get, "/api/v1/health/remedy-attempts/{id}", name = "remedy.attempt", without_cluster)]
pub async fn attempt(
    context: NodeContext,
    /// The number of the attempt or the proposal.
    #[param(range(min = 1, max = 1_000_000_000))]
    id: u64,
) -> Result<RemedyAttempt, OperationError> {
    let remedies = Remedies::of(&context)?;
    remedies.look_up(|| remedies.attempt(id)).await
}
