//! `DELETE /api/v1/health/remedy-pause`

use arsenal_core::prelude::*;
use arsenal_remedies::{Remedies, RemedyOverview};

/// Resumes all remedies after `remedy.pause`.
#[operation(
    delete,
    "/api/v1/health/remedy-pause",
    name = "remedy.resume",
    access = admin,
    partition = voters,
    timeout = "10s",
    idempotent,
    without_cluster
)]
pub async fn resume(context: NodeContext) -> Result<RemedyOverview, OperationError> {
    let remedies = Remedies::of(&context)?;
    remedies.resume().await?;
    Ok(remedies.overview(&context))
}
