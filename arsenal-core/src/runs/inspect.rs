//! `operation.inspect_run`.

use std::time::Duration;

use serde_json::json;
use tokio::time::timeout;

use super::find::{Found, ask, find};
use crate::{
    answer::Run, context::NodeContext, duration::milliseconds, error::OperationError, operation,
};

/// Shows the progress of a long operation, and its result once it has one.
///
/// The caller needs the role of that operation. To follow a run, repeat the request with `wait_ms`
/// until its state is neither `running` nor `cancelling`.
#[operation(get, "/api/v1/operations/runs/{id}", name = "operation.inspect_run", timeout = "35s")]
async fn inspect_run(
    context: NodeContext,
    /// The id of the run.
    #[param(length(max = 128), values = "operation.list_runs")]
    id: String,
    /// The longest time to wait for the end of the run.
    #[param(default = 0, range(max = 30_000))]
    wait_ms: u64,
) -> Result<Run, OperationError> {
    // A short deadline gets the run as it is, not a timeout.
    let wait = Duration::from_millis(wait_ms).min(context.time_left() * 9 / 10);
    let wait_ms = milliseconds(wait);
    let found = match find(&context, &id)? {
        Found::Here(record) => {
            let _has_ended = timeout(wait, record.ended()).await;
            Ok(record.whole())
        }
        Found::At(member) => {
            let request = ("operation.inspect_run", json!({ "id": id, "wait_ms": wait_ms }));
            ask(&context, &member, request, wait).await?
        }
        Found::Lost(why) => Err(why),
    };
    Ok(found.unwrap_or_else(|why| Run::lost(id, why.to_problem(context.request_id().as_str()))))
}
