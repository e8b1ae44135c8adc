//! `operation.cancel_run`.

use serde_json::json;

use super::find::{Found, ask, find};
use crate::{
    answer::{Run, RunState},
    context::NodeContext,
    error::OperationError,
    limits::RUN_CANCEL_MAX,
    operation,
};

/// Cancels a long operation, and waits until it has stopped.
///
/// The caller also needs the role of that operation. What the function has done by then stays done. If the
/// run ends by itself first, the answer is a conflict.
#[operation(
    post,
    "/api/v1/operations/runs/{id}/cancel",
    name = "operation.cancel_run",
    timeout = "10s"
)]
async fn cancel_run(
    context: NodeContext,
    /// The id of the run.
    #[param(length(max = 128), values = "operation.list_runs")]
    id: String,
) -> Result<Run, OperationError> {
    let record = match find(&context, &id)? {
        Found::Here(record) => record,
        Found::At(member) => {
            let request = ("operation.cancel_run", json!({ "id": id }));
            return ask(&context, &member, request, RUN_CANCEL_MAX).await?;
        }
        Found::Lost(why) => return Err(why),
    };
    record.cancel();
    record.ended().await;
    let run = record.whole();
    if run.state == RunState::Cancelled {
        return Ok(run);
    }
    let error = OperationError::conflict(format!("run `{id}` has ended by itself"));
    Err(error.suggest("`operation.inspect_run` has its outcome"))
}
