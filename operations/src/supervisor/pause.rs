//! `POST /api/v1/supervisor/pause`

use arsenal_cluster::{node::RuntimeExt as _, supervisor::Redistribution};
use arsenal_core::prelude::*;

/// Pauses all optional moves of children between nodes.
///
/// Children of a lost or drained node still move.
#[operation(post, "/api/v1/supervisor/pause", tag = "supervisor", access = admin, idempotent)]
pub async fn pause(context: NodeContext) -> Result<Redistribution, OperationError> {
    let pause = |settings: &mut Redistribution| settings.is_paused = true;
    context.runtime()?.change_redistribution(context.time_left() / 2, pause).await
}
