//! Follows a long operation within one call of a tool, so that a model needs no second step.

use std::{sync::Arc, time::Duration};

use arsenal_client::{Run, RunProgress};
use arsenal_core::{described::DescribedOperation, error::OperationError};
use rmcp::model::CallToolResult;
use serde_json::{Map, Value, json};
use tokio::time::timeout;

use super::{
    Toolbox,
    general::READ,
    results::{answered, of_problem, tool_result},
};
use crate::{
    calls::{Answer, Call, Caller},
    catalogue::tool_name,
    problem::WholeProblem,
};

/// Maximum time for which a call follows a run. Many clients give up after a minute, even if they get
/// notifications.
const FOLLOWED_MAX: Duration = Duration::from_secs(50);

/// The time for which one request waits for the end of a run. Progress is reported at most this often.
const POLL_MS: u64 = 500;

/// The least increase of the progress between two notifications. The protocol demands a higher number in each, also if
/// only the step has changed.
const PROGRESS_STEP_MIN: f64 = 0.001;

/// The operation that reads a run.
const INSPECT: &str = "operation.inspect_run";

/// The operation that cancels a run.
const CANCEL: &str = "operation.cancel_run";

/// Starts a long operation, and returns its result. If that takes too long, returns the run and says how to follow it.
pub(super) async fn run(toolbox: Toolbox<'_>, caller: &Caller, call: Call) -> CallToolResult {
    let operation = Arc::clone(&call.spec);
    let requested_mode = call.mode();
    let has_key = call.has_key();
    // The start is not interrupted: without its answer, the run could not be cancelled.
    let Answer { value, mut notes, mode: answered_mode, .. } = match caller.run_to_end(call).await {
        Ok(started) => started,
        Err(problem) => return tool_result(Err(problem)),
    };
    // The run stays in its cluster, also if the node switches between the real and the simulated cluster meanwhile.
    let mode = requested_mode.or(answered_mode);
    let mut run = match parse_run(value) {
        Ok(run) => run,
        Err(problem) => return tool_result(Err(problem)),
    };
    let Some(control) = RunControl::new(toolbox, caller, &run, mode.clone()) else {
        return CallToolResult::structured(json!({ "notes": notes, "run": run }));
    };
    let following = timeout(FOLLOWED_MAX, control.follow(&mut run));
    match caller.waiter.unless_cancelled(following).await {
        Some(Ok(Err(problem))) => notes.push(format!("cannot follow the run: {}", problem.detail)),
        // The run has ended, or the time is over.
        Some(Ok(Ok(())) | Err(_)) => {}
        // The client has cancelled. A request with a key runs to its end, so that its repetition finds the result.
        None if has_key => {}
        None => run = control.cancel().await.unwrap_or(run),
    }
    if !run.has_ended() {
        notes.push(how_to_continue(toolbox, &run.id, mode.as_deref()));
        notes.extend(caller.cluster().map(|name| format!("the run is in the cluster `{name}`")));
        return CallToolResult::structured(json!({ "notes": notes, "run": run }));
    }
    match run.into_result() {
        Ok(value) => {
            answered(toolbox.catalogue, &operation, Ok(Answer { value, notes, mode, typed: None }))
        }
        Err(error) => of_problem(json!(error.problem())),
    }
}

/// Reads and cancels one run.
struct RunControl<'a> {
    caller: &'a Caller,
    inspect_operation: &'a Arc<DescribedOperation>,
    cancel_operation: &'a Arc<DescribedOperation>,
    /// The id of the run.
    id: String,
    /// The choice between the real and the simulated cluster.
    mode: Option<String>,
}

impl<'a> RunControl<'a> {
    /// Returns `None` if the program lacks the operations for runs.
    fn new(
        toolbox: Toolbox<'a>,
        caller: &'a Caller,
        run: &Run,
        mode: Option<String>,
    ) -> Option<Self> {
        Some(Self {
            caller,
            inspect_operation: toolbox.catalogue.get(INSPECT)?,
            cancel_operation: toolbox.catalogue.get(CANCEL)?,
            id: run.id.clone(),
            mode,
        })
    }

    /// Updates the run until it has ended, and reports each change of its progress to the client.
    async fn follow(&self, run: &mut Run) -> Result<(), WholeProblem> {
        #[expect(clippy::cast_precision_loss, reason = "the protocol has no integers for it")]
        let as_float = |count: u64| count as f64;
        let mut reported = RunProgress::default();
        let mut done_min = 0.0_f64;
        while !run.has_ended() {
            if run.progress != reported {
                reported = run.progress.clone();
                let done = done_min.max(reported.done.map_or(0.0, as_float));
                done_min = done + PROGRESS_STEP_MIN;
                let total = reported.total.map(as_float);
                self.caller.waiter.report(done, total, reported.step.clone()).await;
            }
            *run = self.call(self.inspect_operation, Some(POLL_MS)).await?;
        }
        Ok(())
    }

    /// Asks the run to stop, and returns its new state.
    async fn cancel(&self) -> Result<Run, WholeProblem> {
        self.call(self.cancel_operation, None).await
    }

    /// Calls an operation that takes the id of the run and answers with the run.
    async fn call(
        &self,
        operation: &Arc<DescribedOperation>,
        wait_ms: Option<u64>,
    ) -> Result<Run, WholeProblem> {
        let mut arguments = Map::new();
        arguments.insert(String::from("id"), self.id.as_str().into());
        if let Some(wait_ms) = wait_ms {
            arguments.insert(String::from("wait_ms"), wait_ms.into());
        }
        let call = Call::new(operation, arguments).in_mode(self.mode.clone());
        parse_run(self.caller.run_to_end(call).await?.value)
    }
}

/// Decodes an answer that is a run.
fn parse_run(answer: Value) -> Result<Run, WholeProblem> {
    serde_json::from_value(answer).map_err(|error| OperationError::internal().because(error).into())
}

/// Returns the note that tells a model how to follow or stop a run, with the tools that the model has.
fn how_to_continue(toolbox: Toolbox<'_>, id: &str, mode: Option<&str>) -> String {
    let named = |operation: &str| match toolbox.catalogue.get(operation) {
        Some(spec) if !toolbox.has_general() => tool_name(spec),
        _ => operation.to_owned(),
    };
    let tool = if toolbox.has_general() { format!("`{READ}` for ") } else { String::new() };
    // Outsiders cannot choose the cluster.
    let mode = mode.filter(|_| !toolbox.catalogue.is_for_outsiders);
    let mode = mode.map_or_default(|mode| format!(" in the mode `{mode}`"));
    let arguments = json!({ "id": id, "wait_ms": 30_000 });
    format!(
        "not finished: do not start the operation again. Call {tool}`{}` with {arguments}{mode} until \
         the state is neither `running` nor `cancelling`; `{}` stops the run",
        named(INSPECT),
        named(CANCEL),
    )
}
