//! The operation `operation.cancel_run`, which asks the function of a run to stop.

use serde_json::json;

use super::find::{RemoteAnswer, RunLocation, ask, find};
use crate::{
    answer::{Run, RunState},
    context::NodeContext,
    error::OperationError,
    limits::RUN_CANCEL_MAX,
    name::NodeName,
    operation,
};

/// Cancels a long operation, and waits until it has stopped.
///
/// Work that the operation has already done is not undone. If the run finishes first, the request
/// fails with `conflict`. An operator also needs the role that the cancelled operation needs. Users
/// of the program can cancel only their own runs.
#[operation(
    post,
    "/api/v1/operations/runs/{id}/cancel",
    name = "operation.cancel_run",
    timeout = "10s",
    rehearse = rehearse,
    without_cluster,
    for_run_owners
)]
async fn cancel_run(
    context: NodeContext,
    /// The id of the run.
    #[param(length(max = 128), values = "operation.list_runs")]
    id: String,
) -> Result<Run, OperationError> {
    let record = match find(&context, &id)? {
        RunLocation::Local(record) => record,
        RunLocation::Remote(member) => {
            let arguments = json!({ "id": id });
            let answer =
                ask(&context, &member, "operation.cancel_run", arguments, RUN_CANCEL_MAX).await?;
            return match answer {
                RemoteAnswer::Run(run) => Ok(run),
                RemoteAnswer::Lost(error) => Err(error),
            };
        }
        RunLocation::Lost(error) => return Err(error),
    };
    record.cancel();
    record.ended().await;
    let run = record.with_result();
    if run.state == RunState::Cancelled {
        return Ok(run);
    }
    Err(ended_by_itself(&id))
}

/// The dry run of [`cancel_run`].
async fn rehearse(context: NodeContext, id: String) -> Result<Vec<NodeName>, OperationError> {
    let state = match find(&context, &id)? {
        RunLocation::Local(record) => record.summary().state,
        RunLocation::Remote(_) => {
            context.invoke::<Run>("operation.inspect_run", &json!({ "id": id })).await?.state
        }
        RunLocation::Lost(error) => return Err(error),
    };
    if matches!(state, RunState::Succeeded | RunState::Failed) {
        return Err(ended_by_itself(&id));
    }
    Ok(vec![context.node().clone()])
}

/// Returns the refusal to cancel a run that has succeeded or failed.
fn ended_by_itself(id: &str) -> OperationError {
    let error =
        OperationError::conflict(format!("run `{id}` has ended before it could be cancelled"));
    error.suggest("`operation.inspect_run` shows its outcome")
}
