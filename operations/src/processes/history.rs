//! `GET /api/v1/processes/{pid}/history`

use arsenal_actors::{
    operations::{ProcessHistory, history, merge_histories},
    process::ProcessTable,
};
use arsenal_core::prelude::*;

/// Shows the last messages and log lines of an actor.
///
/// This also works after the actor has ended: the last 1,000 actors that failed are remembered, and
/// so are the last 1,000 that ended in another way. The content of a message is shown only if a
/// trace with payloads was running, and the message type has `#[message(show)]`.
#[operation(
    get,
    "/api/v1/processes/{pid}/history",
    name = "process.history",
    target = all_nodes,
    gather = merge_histories,
    timeout = "5s",
    concurrency = 8,
    without_cluster,
)]
async fn show_history(
    context: NodeContext,
    /// The id or the name of the actor.
    #[param(length(max = 512))]
    pid: String,
) -> Result<ProcessHistory, OperationError> {
    history(ProcessTable::of(&context)?, pid).await
}
