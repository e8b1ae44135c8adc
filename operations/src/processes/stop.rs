//! `DELETE /api/v1/processes/{pid}`

use std::time::Duration;

use arsenal_actors::{
    operations::{EndMode, EndRequest, ProcessEnd, end},
    process::ProcessAddress,
};
use arsenal_core::prelude::*;

/// Stops an actor.
///
/// The mode `stop` lets the running handler finish and discards waiting messages. With `drain`, the
/// actor stops after its waiting messages. `kill` cancels the handler at its next await point; a
/// handler that never awaits cannot be cancelled. The supervisor of the actor may start it again. A
/// child of the cluster is always started again, until `supervisor.terminate_child` removes the
/// child. If the response has `ended: false`, it says why the actor has not ended yet; the actor
/// will still end.
#[operation(
    delete,
    "/api/v1/processes/{pid}",
    tag = "process",
    target = owner(pid),
    timeout = "61s",
    idempotent,
    without_cluster
)]
pub async fn stop_process(
    context: NodeContext,
    /// The id or name of the actor; `name@node` if several nodes have the name.
    pid: ProcessAddress,
    /// The way to stop the actor; `stop` by default.
    mode: Option<EndMode>,
    /// The reason for stopping. With the mode `stop`, it is sent to the supervisor.
    #[param(length(max = 256))]
    reason: Option<String>,
    /// Time to wait for the actor to stop, in ms.
    #[param(range(min = 1, max = 60_000), default = 4000)]
    timeout_ms: u32,
) -> Result<ProcessEnd, OperationError> {
    let mode = mode.unwrap_or_default();
    let timeout = Duration::from_millis(timeout_ms.into());
    end(&context, &pid, EndRequest { mode, reason, timeout }).await
}
