//! `GET /api/v1/health/alerts/{alert}/remedies`

use arsenal_core::prelude::*;
use arsenal_remedies::{Remedies, RemedyExplanation};

/// Explains what the remedies do about an alert, or why they do not.
#[operation(
    get,
    "/api/v1/health/alerts/{alert}/remedies",
    name = "remedy.explain",
    timeout = "15s",
    concurrency = 4,
    without_cluster
)]
pub async fn explain(
    context: NodeContext,
    /// The id of the alert or of the finding.
    #[param(length(max = 300))]
    alert: String,
) -> Result<Vec<RemedyExplanation>, OperationError> {
    Remedies::of(&context)?.explain(&context, &alert).await
}
