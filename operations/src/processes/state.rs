//! `GET /api/v1/processes/{pid}/state`

use std::time::Duration;

use arsenal_cluster::process::{ProcessAddress, ProcessState, state};
use arsenal_core::prelude::*;

/// Shows the state of an actor, as it is between two messages.
///
/// The actor must be instrumented, and the type of its state must derive `ArsenalState`. A paused
/// actor responds. If a handler is running, the actor responds when the handler has finished.
#[operation(
    get,
    "/api/v1/processes/{pid}/state",
    name = "process.state",
    target = owner(pid),
    timeout = "31s"
)]
pub async fn process_state(
    context: NodeContext,
    /// The id or name of the actor; `name@node` if several nodes have the name.
    pid: ProcessAddress,
    /// Time to wait for a running handler, in ms.
    #[param(range(min = 1, max = 30_000), default = 2000)]
    timeout_ms: u32,
) -> Result<ProcessState, OperationError> {
    state(&context, &pid, Duration::from_millis(timeout_ms.into())).await
}
