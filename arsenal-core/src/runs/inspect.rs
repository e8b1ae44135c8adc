//! The operation `operation.inspect_run`, with which clients follow a run.

use std::time::Duration;

use serde_json::json;
use tokio::time::timeout;

use super::find::{RemoteAnswer, RunLocation, ask, find};
use crate::{
    answer::Run, context::NodeContext, duration::milliseconds, error::OperationError, operation,
};

/// Shows the progress of a long operation, and finally its result.
///
/// To follow a run, repeat the request with `wait_ms` until the state is neither `running` nor
/// `cancelling`. An operator needs the role that the long operation needs. Users of the program see
/// only their own runs.
#[operation(
    get,
    "/api/v1/operations/runs/{id}",
    name = "operation.inspect_run",
    timeout = "35s",
    without_cluster,
    for_run_owners
)]
async fn inspect_run(
    context: NodeContext,
    /// The id of the run.
    #[param(length(max = 128), values = "operation.list_runs")]
    id: String,
    /// Maximum time to wait for the end of the run, in ms.
    #[param(default = 0, range(max = 30_000))]
    wait_ms: u64,
) -> Result<Run, OperationError> {
    // The wait ends before the deadline of the request, so that the client gets the state of the run and no
    // timeout.
    let wait = Duration::from_millis(wait_ms).min(context.time_left() * 9 / 10);
    let wait_ms = milliseconds(wait);
    let cause_of_loss = match find(&context, &id)? {
        RunLocation::Local(record) => {
            let _has_ended = timeout(wait, record.ended()).await;
            return Ok(record.with_result());
        }
        RunLocation::Remote(member) => {
            let arguments = json!({ "id": id, "wait_ms": wait_ms });
            match ask(&context, &member, "operation.inspect_run", arguments, wait).await? {
                RemoteAnswer::Run(run) => return Ok(run),
                RemoteAnswer::Lost(error) => error,
            }
        }
        RunLocation::Lost(error) => error,
    };
    // `lost` is a state of the run, and no failure of this request.
    Ok(Run::lost(id, cause_of_loss.to_problem(context.request_id().as_str())))
}
