//! `GET /api/v1/supervisor`

use arsenal_cluster::{node::RuntimeExt as _, supervisor::SupervisorState};
use arsenal_core::prelude::*;

/// Shows the state of the cluster's supervisor.
///
/// The response says how many children should run, how many do, and how children move between
/// nodes.
#[operation(get, "/api/v1/supervisor", tag = "supervisor")]
pub async fn show_supervisor(context: NodeContext) -> Result<SupervisorState, OperationError> {
    Ok(context.runtime()?.supervisor_state())
}
