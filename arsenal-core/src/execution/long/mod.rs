//! Long operations: the request ends once the function has begun, and the function goes on as a run.
//!
//! What can refuse a request still does: role, limits, arguments and `before` hooks. The span, the
//! metrics and the `after` hooks cover the whole function. A run lives in the memory of the node that
//! executes it, and ends with that node.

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
    record::Record,
    table::{Missing, Runs},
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

/// Starts a run. The answer is the run, or the reason why its function did not begin.
pub(super) fn start(
    spec: &'static OperationSpec,
    mut context: NodeContext,
    arguments: Arguments<'_>,
    time_limit: Duration,
) -> Execution {
    let (node, deadline) = (Arc::clone(&context.node), context.invocation.deadline);
    let (request_id, caller) = (context.request_id().clone(), context.principal().clone());
    let begun = match node.runs.add(spec, &context) {
        Ok(record) => {
            context.invocation.deadline = Instant::now() + time_limit;
            context.run = Some(Arc::clone(&record));
            let execution = start_function(spec, context, arguments);
            execution.create_span();
            let (refusal, refused) = oneshot::channel();
            let task = Task {
                node: Arc::clone(&node),
                record: Arc::clone(&record),
                request_id,
                caller,
                refusal: Some(refusal),
                outcome: None,
            };
            node.memory.spawn(task.run(execution));
            Ok(Box::pin(accepted(record, refused)) as _)
        }
        Err(full) => {
            let full = full.refused_by(node.name.clone());
            telemetry::refused(&node, spec, &request_id, &full);
            Err(full)
        }
    };
    Execution {
        watched: Watched::Remembered(node),
        running: Running::new(spec, deadline, None, begun),
    }
}

async fn accepted(
    record: Arc<Record>,
    refused: oneshot::Receiver<OperationError>,
) -> Result<Reply, OperationError> {
    tokio::select! {
        biased;
        () = record.begun() => Reply::json(&record.whole()),
        Ok(error) = refused => Err(error),
    }
}

/// The task of a run. Dropping it, for whatever reason, ends the run.
struct Task {
    node: Arc<NodeParts>,
    record: Arc<Record>,
    request_id: RequestId,
    caller: Principal,
    refusal: Option<oneshot::Sender<OperationError>>,
    outcome: Option<Outcome>,
}

enum Outcome {
    Returned(Result<Bytes, OperationError>),
    /// The function did not return in time after the run was cancelled.
    Dropped,
}

impl Task {
    async fn run(mut self, execution: Execution) {
        let overdue = async {
            tokio::select! {
                biased;
                () = self.record.cancelled() => {}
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

    fn ending(&self, outcome: Option<Outcome>) -> Ending {
        let or_cancelled =
            |state| if self.record.has_noticed() { RunState::Cancelled } else { state };
        let (state, ran, result, error) = match outcome {
            Some(Outcome::Returned(Ok(json))) if json.len() > RUN_RESULT_BYTES_MAX => {
                (RunState::Failed, Ran::Yes, None, Some(too_large(json.len())))
            }
            Some(Outcome::Returned(Ok(json))) => {
                (or_cancelled(RunState::Succeeded), Ran::Yes, Some(json), None)
            }
            Some(Outcome::Returned(Err(error))) => {
                let ran = Failure::of_error(self.node.name.clone(), &error).ran;
                (or_cancelled(RunState::Failed), ran, None, Some(error))
            }
            Some(Outcome::Dropped) => (RunState::Cancelled, Ran::Unknown, None, None),
            None => (RunState::Lost, Ran::Unknown, None, Some(self.lost())),
        };
        let error =
            error.map(|error| Box::new(self.node.problem(&error, self.request_id.as_str())));
        Ending { state, ran, result, error, at: Instant::now() }
    }

    /// Adds the outcome to the audit, where the request has only said that the run has started.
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

    fn lost(&self) -> OperationError {
        let detail = format!("{} has stopped during the run", self.node.place());
        OperationError::new(Code::DistributedExit, detail)
    }
}

impl Drop for Task {
    fn drop(&mut self) {
        let (outcome, record) = (self.outcome.take(), Arc::clone(&self.record));
        if record.has_begun() {
            let ending = self.ending(outcome);
            self.audit(&ending);
            let error = ending.error.as_ref().and_then(|error| serde_json::to_vec(error).ok());
            let bytes =
                ending.result.as_ref().map_or(0, Bytes::len) + error.map_or(0, |it| it.len());
            // Whoever sees the end can start another run at once.
            self.node.runs.keep(&record.id, bytes);
            return record.end(ending);
        }
        self.node.runs.remove(&record.id);
        record.end(self.ending(None));
        let error = match outcome {
            Some(Outcome::Returned(Err(error))) => error,
            Some(Outcome::Returned(Ok(_)) | Outcome::Dropped) | None => self.lost(),
        };
        // The client may be gone.
        drop(self.refusal.take().map(|refusal| refusal.send(error)));
    }
}

fn too_large(bytes: usize) -> OperationError {
    let detail = format!(
        "the function has finished, but its result has {bytes} bytes, and a run keeps at most {RUN_RESULT_BYTES_MAX}"
    );
    OperationError::new(Code::Internal, detail)
}
