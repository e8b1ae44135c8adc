//! Finds a run, on this node or on the one that its id names.

use std::{sync::Arc, time::Duration};

use serde_json::Value;
use tokio::time::timeout;

use crate::{
    answer::{Reply, Run},
    arguments::OwnedArguments,
    authorize::authorize_run,
    context::NodeContext,
    error::{Code, OperationError},
    execution::{Missing, Record, RunId},
    fan_out::call_peer,
    limits::RUN_KEPT,
    membership::{Member, NodeStatus},
};

/// The time that another node gets for its answer, beyond the time for which it is asked to wait.
const ANSWER_MAX: Duration = Duration::from_secs(4);

/// The place of a run.
pub(super) enum Found {
    Here(Arc<Record>),
    At(Member),
    /// Nobody can say what became of the run, for this reason.
    Lost(OperationError),
}

/// Finds a run. A run of this node needs the role of its operation.
pub(super) fn find(context: &NodeContext, text: &str) -> Result<Found, OperationError> {
    let unknown = || {
        let error = OperationError::not_found(format!("there is no run `{text}`"));
        error.suggest("`operation.list_runs` has the ids")
    };
    let id = RunId::parse(text).ok_or_else(unknown)?;
    if id.node != *context.node() {
        let view = context.membership();
        return match view.member(id.node.as_str()) {
            Some(member) if member.status.is_callable() => Ok(Found::At(member.clone())),
            Some(member) => Ok(Found::Lost(unreachable(member))),
            None if view.left.contains(&id.node) => {
                Ok(Found::Lost(lost(&format!("node `{}` has left the cluster", id.node))))
            }
            None => Err(unknown()),
        };
    }
    match context.node.runs.get(&id) {
        Ok(record) => authorize_run(record.spec, &record.started_by, context.principal())
            .map(|()| Found::Here(record)),
        Err(Missing::Lost) if context.registry().is_standalone() => {
            Ok(Found::Lost(lost("this server was restarted, or another instance has the run")))
        }
        Err(Missing::Lost) => {
            Ok(Found::Lost(lost(&format!("{} was restarted", context.node.place()))))
        }
        Err(Missing::Forgotten) => {
            let kept = humantime::format_duration(RUN_KEPT);
            let detail = format!(
                "run `{text}` has ended and is no longer kept: only the latest runs are, for at most {kept}"
            );
            Err(OperationError::new(Code::Gone, detail))
        }
        Err(Missing::Unknown) => Err(unknown()),
    }
}

/// Passes a request on to the node that has the run, and that may wait for this time. The inner error
/// is the reason why the run is lost.
pub(super) async fn ask(
    context: &NodeContext,
    member: &Member,
    (operation, arguments): (&str, Value),
    wait: Duration,
) -> Result<Result<Run, OperationError>, OperationError> {
    let spec = context.registry().get(operation).ok_or_else(OperationError::internal)?;
    let arguments = OwnedArguments::Json(arguments.to_string().into());
    let asking = call_peer(spec, &context.inner(wait + ANSWER_MAX), member, arguments);
    let Ok(answer) = timeout(wait + ANSWER_MAX, asking).await else {
        return Ok(Err(unreachable(member)));
    };
    match answer.and_then(Reply::into_json) {
        Ok(json) => {
            let run = serde_json::from_slice(&json);
            run.map(Ok).map_err(|error| OperationError::internal().because(error))
        }
        Err(error) if is_silence(&error) => Ok(Err(unreachable(member))),
        Err(error) => Err(error),
    }
}

/// Returns true if an error comes from the way to a node, and not from that node.
fn is_silence(error: &OperationError) -> bool {
    let codes = [Code::NodeUnavailable, Code::DistributedExit, Code::DistributedTimeout];
    codes.contains(error.code()) && !error.has_run()
}

fn unreachable(member: &Member) -> OperationError {
    let what = if member.status == NodeStatus::Down { "is down" } else { "does not answer" };
    lost(&format!("node `{}` {what}", member.name))
        .suggest("if the node is only cut off, the run goes on, and is found again later")
}

fn lost(why: &str) -> OperationError {
    OperationError::new(
        Code::DistributedExit,
        format!("{why}, so the outcome of the run is unknown"),
    )
}
