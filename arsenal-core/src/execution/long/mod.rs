//! Long operations: the request ends once the function has begun, and the function continues as a run.
//!
//! The role, the limits, the arguments and the `before` hooks can still refuse the request. The span, the
//! metrics and the `after` hooks cover the whole function. A run lives in the memory of the node that executes
//! it, and ends with that node.

mod id;
mod record;
mod table;

use std::{sync::Arc, time::Duration};

use bytes::Bytes;
use tokio::{
    sync::oneshot,
    time::{Instant, sleep},
};

use self::record::Ending;
pub(crate) use self::{
    id::RunId,
    record::RunRecord,
    table::{MissingRun, RunTable},
};
use super::{Execution, Running, Watched, start_function};
use crate::{
    answer::{RUNS_PATH, Reply, RunState},
    arguments::Arguments,
    context::{NodeContext, NodeParts},
    error::{Code, Failure, OperationError},
    limits::{RUN_CANCEL_MAX, RUN_RESULT_BYTES_MAX},
    membership::Ran,
    principal::Principal,
    request_id::RequestId,
    spec::OperationSpec,
    telemetry::{
        self,
        audit::{self, Log},
    },
};

/// Starts a run. The execution answers with the run, or with the reason why the function did not begin.
pub(super) fn start(
    spec: &'static OperationSpec,
    mut context: NodeContext,
    arguments: Arguments<'_>,
    time_limit: Duration,
) -> Execution {
    let node = Arc::clone(&context.node);
    let request_deadline = context.invocation.deadline;
    let request_id = context.request_id().clone();
    let caller = context.principal().clone();
    let begun = match node.runs.add(spec, &context) {
        Ok(record) => {
            // The deadline of the request limits only the wait for the beginning. The function has its own limit.
            context.invocation.deadline = Instant::now() + time_limit;
            context.run = Some(Arc::clone(&record));
            let execution = start_function(spec, context, arguments);
            execution.create_span();
            let (refusal, refused) = oneshot::channel();
            let task = RunTask {
                node: Arc::clone(&node),
                record: Arc::clone(&record),
                request_id,
                caller,
                refusal: Some(refusal),
                outcome: None,
            };
            node.memory.spawn(task.run(execution));
            Ok(Box::pin(first_answer(record, refused)) as _)
        }
        Err(error) => {
            let error = error.refused_by(node.name.clone());
            telemetry::refused(&node, spec, &request_id, &error);
            Err(error)
        }
    };
    Execution {
        watched: Watched::Remembered(node),
        running: Running::new(spec, request_deadline, None, begun),
    }
}

/// Waits for the answer to the request that starts a run: the run once its function has begun, or the refusal.
async fn first_answer(
    record: Arc<RunRecord>,
    refused: oneshot::Receiver<OperationError>,
) -> Result<Reply, OperationError> {
    tokio::select! {
        biased;
        () = record.begun() => Reply::json(&record.with_result()),
        Ok(error) = refused => Err(error),
    }
}

/// The task that drives the function of a run.
///
/// The run is ended in `drop`, so that it also ends if the task is aborted, as when the node stops.
struct RunTask {
    node: Arc<NodeParts>,
    record: Arc<RunRecord>,
    /// The request that started the run.
    request_id: RequestId,
    caller: Principal,
    /// Takes the error to that request if the function never begins.
    refusal: Option<oneshot::Sender<OperationError>>,
    /// `None` until the function has returned or was given up.
    outcome: Option<Outcome>,
}

/// The way in which the function of a run has ended.
enum Outcome {
    /// The function has returned JSON or an error, or the request was refused before the function began.
    Returned(Result<Bytes, OperationError>),
    /// The function did not return in time after the run was cancelled.
    Dropped,
}

impl RunTask {
    /// Runs the function until it returns, or until it has ignored a cancellation for [`RUN_CANCEL_MAX`].
    async fn run(mut self, execution: Execution) {
        let overdue = async {
            tokio::select! {
                biased;
                () = self.record.cancelled() => {}
                // A run must not outlast the token of its caller.
                _reason = self.caller.token_ended() => self.record.cancel(),
            }
            sleep(RUN_CANCEL_MAX).await;
        };
        let outcome = tokio::select! {
            biased;
            returned = execution => Outcome::Returned(returned.and_then(Reply::into_json)),
            () = overdue => Outcome::Dropped,
        };
        self.outcome = Some(outcome);
    }

    /// Describes the end of the run. Without an outcome, the task was aborted, and the run is lost.
    fn ending(&self, outcome: Option<Outcome>) -> Ending {
        let unless_cancelled =
            |state| if self.record.has_noticed_cancel() { RunState::Cancelled } else { state };
        match outcome {
            Some(Outcome::Returned(Ok(json))) if json.len() > RUN_RESULT_BYTES_MAX => {
                self.ending_with_error(RunState::Failed, Ran::Yes, &too_large(json.len()))
            }
            Some(Outcome::Returned(Ok(json))) => Ending {
                result: Some(json),
                ..Ending::now(unless_cancelled(RunState::Succeeded), Ran::Yes)
            },
            Some(Outcome::Returned(Err(error))) => {
                let ran = Failure::of_error(self.node.name.clone(), &error).ran;
                self.ending_with_error(unless_cancelled(RunState::Failed), ran, &error)
            }
            Some(Outcome::Dropped) => Ending::now(RunState::Cancelled, Ran::Unknown),
            None => self.ending_with_error(RunState::Lost, Ran::Unknown, &self.lost()),
        }
    }

    /// Describes an end with an error, in the form in which clients get the error.
    fn ending_with_error(&self, state: RunState, ran: Ran, error: &OperationError) -> Ending {
        let problem = self.node.problem(error, self.request_id.as_str());
        Ending { error: Some(Box::new(problem)), ..Ending::now(state, ran) }
    }

    /// Adds the outcome of the run to the audit. The entry of the request says only that the run has started.
    fn audit(&self, ending: &Ending) {
        let spec = self.record.spec;
        let Some(queue) = self.node.audit().filter(|_| audit::is_change(spec)) else { return };
        let outcome = match &ending.error {
            _ if ending.state == RunState::Cancelled => "cancelled".into(),
            Some(error) => error.code.clone().into(),
            None => "ok".into(),
        };
        let target = format!("{RUNS_PATH}/{}", self.record.id).parse().unwrap_or_default();
        let record = audit::Record::new(Log::Changes, self.caller.clone(), target, outcome);
        queue.add(record.of(spec, &self.node, &self.request_id));
    }

    /// Returns the error of a run whose task was aborted.
    fn lost(&self) -> OperationError {
        let detail = format!("{} has stopped during the run", self.node.place());
        OperationError::new(Code::DistributedExit, detail)
    }

    /// Ends a run whose function has begun, and keeps the run for the clients that ask later.
    fn finish(&self, outcome: Option<Outcome>) {
        let ending = self.ending(outcome);
        self.audit(&ending);
        // The table learns of the end first, so that a client that sees the end can start another run at once.
        self.node.runs.keep(&self.record.id, ending.size());
        self.record.end(ending);
    }

    /// Removes a run whose function never began, and sends the reason to the request that started the run.
    fn refuse(&mut self, outcome: Option<Outcome>) {
        self.node.runs.remove(&self.record.id);
        self.record.end(self.ending(None));
        let error = match outcome {
            Some(Outcome::Returned(Err(error))) => error,
            Some(Outcome::Returned(Ok(_)) | Outcome::Dropped) | None => self.lost(),
        };
        if let Some(refusal) = self.refusal.take() {
            // The client may be gone.
            drop(refusal.send(error));
        }
    }
}

impl Drop for RunTask {
    fn drop(&mut self) {
        let outcome = self.outcome.take();
        if self.record.has_begun() {
            self.finish(outcome);
        } else {
            self.refuse(outcome);
        }
    }
}

/// Returns the error for a result of this size, which a run cannot keep.
fn too_large(bytes: usize) -> OperationError {
    let detail = format!(
        "the operation has finished, but its result has {bytes} bytes, and a run keeps at most {RUN_RESULT_BYTES_MAX}"
    );
    OperationError::new(Code::Internal, detail)
}
