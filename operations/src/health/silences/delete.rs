//! `DELETE /api/v1/health/silences/{silence}`

use arsenal_core::prelude::*;
use arsenal_node::alerts::{Alerts, Silence};

pub use crate::health::released::delete_silence;

/// Ends a silence.
#[operation(
    delete,
    "/api/v1/health/silences/{silence}",
    name = "silence.delete",
    partition = voters,
    timeout = "10s",
    idempotent
)]
pub(crate) async fn delete(
    context: NodeContext,
    /// The id of the silence.
    #[param(values = "silence.list", length(max = 64))]
    silence: String,
) -> Result<Silence, OperationError> {
    Alerts::of(&context)?.end_silence(&silence, context.time_left() / 2).await
}
