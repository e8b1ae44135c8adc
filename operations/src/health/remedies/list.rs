//! `GET /api/v1/health/remedies`

use arsenal_core::prelude::*;
use arsenal_remedies::{Remedies, RemedyOverview};

/// Lists the remedy rules, with their recent activity.
///
/// Each rule shows what it did, or would have done, in the last seven days.
#[operation(get, "/api/v1/health/remedies", name = "remedy.list", without_cluster)]
pub async fn list(context: NodeContext) -> Result<RemedyOverview, OperationError> {
    Ok(Remedies::of(&context)?.overview(&context))
}
