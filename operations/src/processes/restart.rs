//! `POST /api/v1/processes/{pid}/restart`

use std::time::Duration;

use arsenal_cluster::process::{ProcessAddress, ProcessRestart, restart};
use arsenal_core::prelude::*;

/// Restarts an actor, which loses its state.
///
/// The new actor has the same blueprint, arguments, name and supervisor, but a new id and a new
/// state. The old actor is stopped, or killed if it does not stop in time. A restart that has begun
/// completes even if the client disconnects. An actor that was not started from a blueprint is
/// refused with `conflict`, because only its own supervisor can start it.
#[operation(
    post,
    "/api/v1/processes/{pid}/restart",
    tag = "process",
    target = owner(pid),
    timeout = "61s",
    idempotent
)]
pub async fn restart_process(
    context: NodeContext,
    /// The id or name of the actor; `name@node` if several nodes have the name.
    pid: ProcessAddress,
    /// The reason for the restart, which is sent to the supervisor.
    #[param(length(max = 256))]
    reason: Option<String>,
    /// Time that the actor gets to stop before it is killed, in ms.
    #[param(range(min = 1, max = 60_000), default = 3000)]
    timeout_ms: u32,
) -> Result<ProcessRestart, OperationError> {
    restart(&context, &pid, reason, Duration::from_millis(timeout_ms.into())).await
}
