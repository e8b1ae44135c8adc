//! `DELETE /api/v1/health/silences/{silence}`

use arsenal_core::prelude::*;
use arsenal_node::alerts::{Alerts, Silence};

/// Ends a silence.
#[operation(
    delete,
    "/api/v1/health/silences/{silence}",
    tag = "silence",
    partition = voters,
    timeout = "10s",
    idempotent
)]
pub async fn delete_silence(
    context: NodeContext,
    /// The id of the silence.
    #[param(values = "silence.list", length(max = 64))]
    silence: String,
) -> Result<Silence, OperationError> {
    Alerts::of(&context)?.end_silence(&silence, context.time_left() / 2).await
}
