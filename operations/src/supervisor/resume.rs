//! `POST /api/v1/supervisor/resume`

use arsenal_cluster::{node::RuntimeExt as _, supervisor::Redistribution};
use arsenal_core::prelude::*;

/// Resumes the moves of children after `supervisor.pause`.
#[operation(post, "/api/v1/supervisor/resume", tag = "supervisor", access = admin, idempotent)]
pub async fn resume(
    context: NodeContext,
    /// Lets children move to nodes that join, if their placement prefers those nodes. Unchanged if
    /// absent.
    on_join: Option<bool>,
) -> Result<Redistribution, OperationError> {
    let resume = |settings: &mut Redistribution| {
        settings.is_paused = false;
        settings.on_join = on_join.unwrap_or(settings.on_join);
    };
    context.runtime()?.change_redistribution(context.time_left() / 2, resume).await
}
