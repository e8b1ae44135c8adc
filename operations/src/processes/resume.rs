//! `POST /api/v1/processes/{pid}/resume`

use arsenal_actors::{
    operations::{ProcessPause, resume},
    process::ProcessAddress,
};
use arsenal_core::prelude::*;

/// Resumes a paused actor.
///
/// If the actor was not paused, nothing changes and `was_paused` is false.
#[operation(post, "/api/v1/processes/{pid}/resume", tag = "process", target = owner(pid), idempotent, without_cluster)]
pub async fn resume_process(
    context: NodeContext,
    /// The id or name of the actor; `name@node` if several nodes have the name.
    pid: ProcessAddress,
) -> Result<ProcessPause, OperationError> {
    resume(&context, &pid)
}
