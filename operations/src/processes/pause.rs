//! `POST /api/v1/processes/{pid}/pause`

use std::time::Duration;

use arsenal_actors::{
    operations::{ProcessPause, pause},
    process::ProcessAddress,
};
use arsenal_core::prelude::*;

/// Pauses the message handling of an actor for a limited time.
///
/// A running handler is not interrupted. Messages queue up during the pause. The state of the actor
/// can be read, and `process.stop` stops it in every mode. But once a message is waiting, the actor
/// does not handle the failures of its children, and a stop by its supervisor or program takes
/// effect only after the pause. The pause ends by itself. Only instrumented actors can be paused.
#[operation(post, "/api/v1/processes/{pid}/pause", tag = "process", target = owner(pid), idempotent, without_cluster)]
pub async fn pause_process(
    context: NodeContext,
    /// The id or name of the actor; `name@node` if several nodes have the name.
    pid: ProcessAddress,
    /// Time until the actor resumes (counted from now, even if it is already paused), in ms.
    #[param(range(min = 1, max = 3_600_000), default = 60_000)]
    duration_ms: u32,
) -> Result<ProcessPause, OperationError> {
    pause(&context, &pid, Duration::from_millis(duration_ms.into()))
}
