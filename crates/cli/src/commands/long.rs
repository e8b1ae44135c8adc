//! Follows the run of a long operation, and prints its result.

use std::{future::pending, pin::pin};

use arsenal_client::{About, Client, Request, Run, RunProgress, RunStatus};
use arsenal_core::{duration::milliseconds, lean::from_json};
use http::HeaderMap;
use tokio::time::{Sleep, sleep};

use super::{call::Call, issued};
use crate::{
    error::{Exit, Failure},
    output::{Tree, units::span},
    waiting::{Bar, StopSignals, unless_interrupted},
};

/// Starts a run, waits for its end, and prints its result. Ctrl-C, SIGTERM and SIGHUP cancel the run.
///
/// # Errors
///
/// The run has not succeeded, or its outcome is not known.
pub(super) async fn follow(call: &Call<'_>) -> Result<(), Failure> {
    let time_limit = call.flags.request.timeout;
    // The timer starts now, so that the time limit includes the start of the run.
    let timer = time_limit.map(sleep);

    let mut stop_signals = StopSignals::listen()
        .map_err(|error| Failure::failed(format!("cannot listen for signals: {error}")))?;

    // A signal does not drop this request: the server may already have started the run, and only the answer has the id
    // by which the run can be cancelled.
    let mut start_request = pin!(call.send(&call.request));
    let mut is_interrupted = false;
    let (answer, about) = tokio::select! {
        started = &mut start_request => started?,
        () = stop_signals.received() => {
            is_interrupted = true;
            unless_interrupted(start_request).await?
        }
    };
    let run = parse_run(answer.as_ref())?;
    let id = run.id.clone();
    let client = client_of_run(call, &about)?;
    if is_interrupted {
        return Err(cancel(call, &client, &id).await);
    }

    let bar = Bar::new(&call.operation.command.to_string());
    let ended_run = tokio::select! {
        biased;
        ended_run = client.follow(run, |run| bar.show(&run.progress)) => ended_run.map_err(Failure::from),
        () = stop_signals.received() => {
            drop(bar);
            return Err(cancel(call, &client, &id).await);
        }
        () = expiry_of(timer) => {
            let time_limit = span(time_limit.map_or(0, milliseconds));
            Err(Failure::new(Exit::Unreachable, format!("run `{id}` continues after {time_limit}")))
        }
    };
    drop(bar);
    let ended_run = ended_run.map_err(|failure| with_inspect_hint(failure, call, &id))?;
    let result = result_of(ended_run)?;
    issued::keep(call, Some(&result), &HeaderMap::new());
    call.finish(Some(&result), &call.schema.field("result"), &about)
}

/// Reads the answer to the request that starts a run.
fn parse_run(answer: Option<&Tree>) -> Result<Run<Tree>, Failure> {
    let unreadable = |error| Failure::failed(format!("cannot read the run: {error}"));
    let json = serde_json::to_string(&answer).map_err(unreadable)?;
    from_json(&json).map_err(unreadable)
}

/// Returns a client that keeps to the cluster in which a run has started: the real or the simulated cluster.
///
/// Without that, the run would seem lost if somebody switched the node to the other cluster meanwhile.
fn client_of_run(call: &Call<'_>, about: &About) -> Result<Client, Failure> {
    let client = call.client.clone();
    if about.mode.is_empty() { Ok(client) } else { Ok(client.with_mode(&about.mode)?) }
}

/// Waits for a timer, or forever if there is none.
async fn expiry_of(timer: Option<Sleep>) {
    match timer {
        Some(timer) => timer.await,
        None => pending().await,
    }
}

/// Returns the result of a run that has ended, or its error with the fitting exit code.
fn result_of(run: Run<Tree>) -> Result<Tree, Failure> {
    let id = run.id.clone();
    let status = run.state.clone();
    let has_done_work = run.progress.done.is_some_and(|done| done > 0);
    let mut failure = match run.into_result() {
        Ok(result) => return Ok(result),
        Err(error) => Failure::from(error),
    };
    if status == RunStatus::Lost {
        failure.message = format!("run `{id}` is lost (ran: unknown): {failure}");
        failure.exit = Exit::Unreachable;
    } else if status == RunStatus::Cancelled || (failure.exit == Exit::Usage && has_done_work) {
        // The exit code for usage promises that nothing was done. That fits only a run that refuses its values first.
        failure.exit = Exit::Failed;
    }
    Err(failure)
}

/// Cancels a run, waits for its end, and returns the failure with which the command ends.
///
/// Another Ctrl-C ends the wait. Another SIGTERM or SIGHUP does not, because one event often sends two: `timeout` signals
/// both the command and its process group. The second would end the command before it has sent the cancellation.
async fn cancel(call: &Call<'_>, client: &Client, id: &str) -> Failure {
    let _spinner = Bar::new("cancelling");
    let cancellation = async { Ok(client.cancel::<Tree>(id).await?) };
    let message = match unless_interrupted(cancellation).await {
        Ok(run) => return Failure::new(Exit::Interrupted, describe_cancelled(id, &run.progress)),
        Err(failure) if failure.exit == Exit::Interrupted => format!("run `{id}` may continue"),
        Err(failure) => format!("the cancellation is not confirmed: {failure}"),
    };
    with_inspect_hint(Failure::new(Exit::Interrupted, message), call, id)
}

/// Says that a run was cancelled, and how far it had come.
fn describe_cancelled(id: &str, progress: &RunProgress) -> String {
    match (progress.done, progress.total) {
        (Some(done), Some(total)) => format!("run `{id}` was cancelled at {done} of {total}"),
        _ => format!("run `{id}` was cancelled"),
    }
}

/// Adds the command with which the user can look at the run later to the message of a failure.
fn with_inspect_hint(failure: Failure, call: &Call<'_>, id: &str) -> Failure {
    let path = Request::get("/api/v1/operations/runs/{id}").path("id", id).path_and_query();
    let command = call.paste.command("operation.inspect_run", ("GET", &path), &[]);
    Failure { message: format!("{failure}\nto see its outcome: {command}"), ..failure }
}
