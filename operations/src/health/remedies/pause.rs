//! `PUT /api/v1/health/remedy-pause`

use arsenal_core::prelude::*;
use arsenal_remedies::{Remedies, RemedyPause};

/// Pauses all remedies until `remedy.resume`.
///
/// An operation that a remedy has already started runs to its end.
#[operation(
    put,
    "/api/v1/health/remedy-pause",
    name = "remedy.pause",
    partition = voters,
    timeout = "10s",
    idempotent,
    without_cluster
)]
pub async fn pause(
    context: NodeContext,
    /// The reason for the pause, which others see in `remedy.list`.
    #[param(length(max = 1000))]
    reason: Option<String>,
) -> Result<RemedyPause, OperationError> {
    Remedies::of(&context)?.pause(&context, reason).await
}
