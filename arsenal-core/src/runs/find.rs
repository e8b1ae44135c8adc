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
    execution::{MissingRun, RunId, RunRecord},
    fan_out::call_peer,
    limits::RUN_KEPT,
    membership::{Member, NodeStatus},
    principal::Role,
};

/// The time that another node gets for its answer, in addition to the time for which the request asks it to
/// wait.
const ANSWER_MAX: Duration = Duration::from_secs(4);

/// The place of a run.
pub(super) enum RunLocation {
    /// This node has the run.
    Local(Arc<RunRecord>),
    /// The id names this other node, which can be called.
    Remote(Member),
    /// No node can say what became of the run. The error says why.
    Lost(OperationError),
}

/// The answer of the node that has a run.
pub(super) enum RemoteAnswer {
    /// The state of the run.
    Run(Run),
    /// The node did not answer, so the outcome of the run is unknown.
    Lost(OperationError),
}

/// Finds the run whose id is `text`. For a run of this node, also checks that the caller may see the run; another
/// node checks that itself.
pub(super) fn find(context: &NodeContext, text: &str) -> Result<RunLocation, OperationError> {
    let unknown = || {
        let error = OperationError::not_found(format!("there is no run `{text}`"));
        error.suggest("`operation.list_runs` lists the runs with their ids")
    };
    let id = RunId::parse(text).ok_or_else(unknown)?;
    if id.node != *context.node() {
        let view = context.membership();
        return match view.member(id.node.as_str()) {
            Some(member) if member.status.is_callable() => Ok(RunLocation::Remote(member.clone())),
            Some(member) => Ok(RunLocation::Lost(unreachable(member))),
            None if view.left.contains(&id.node) => {
                Ok(RunLocation::Lost(lost(&format!("node `{}` has left the cluster", id.node))))
            }
            None => Err(unknown()),
        };
    }
    // A caller of the program's own must not learn that others have started runs.
    let is_outsider = context.principal().role() == Role::Nobody;
    match context.node.runs.get(&id) {
        Ok(record) => {
            let access = authorize_run(record.spec, &record.started_by, context.principal());
            access.map_err(|refusal| if is_outsider { unknown() } else { refusal })?;
            Ok(RunLocation::Local(record))
        }
        Err(MissingRun::Forgotten) if is_outsider => Err(unknown()),
        Err(MissingRun::Lost) if context.registry().is_standalone() => Ok(RunLocation::Lost(lost(
            "this server was restarted, or another instance has the run",
        ))),
        Err(MissingRun::Lost) => {
            Ok(RunLocation::Lost(lost(&format!("{} was restarted", context.node.place()))))
        }
        Err(MissingRun::Forgotten) => {
            let kept = humantime::format_duration(RUN_KEPT);
            let detail = format!(
                "run `{text}` has ended and is no longer kept: only the latest runs are kept, for at most {kept}"
            );
            Err(OperationError::new(Code::Gone, detail))
        }
        Err(MissingRun::Unknown) => Err(unknown()),
    }
}

/// Invokes an operation on the node that has the run. `wait` is the time for which that operation may wait there.
pub(super) async fn ask(
    context: &NodeContext,
    member: &Member,
    operation: &str,
    arguments: Value,
    wait: Duration,
) -> Result<RemoteAnswer, OperationError> {
    let spec = context.registry().get(operation).ok_or_else(OperationError::internal)?;
    let arguments = OwnedArguments::Json(arguments.to_string().into());
    let time_limit = wait + ANSWER_MAX;
    let call = call_peer(spec, &context.inner(time_limit), member, arguments);
    let Ok(answer) = timeout(time_limit, call).await else {
        return Ok(RemoteAnswer::Lost(unreachable(member)));
    };
    match answer.and_then(Reply::into_json) {
        Ok(json) => {
            let run: Run = serde_json::from_slice(&json)
                .map_err(|error| OperationError::internal().because(error))?;
            Ok(RemoteAnswer::Run(run))
        }
        Err(error) if is_transport_failure(&error) => Ok(RemoteAnswer::Lost(unreachable(member))),
        Err(error) => Err(error),
    }
}

/// Returns true if an error comes from the way to a node, and not from that node.
fn is_transport_failure(error: &OperationError) -> bool {
    let codes = [Code::NodeUnavailable, Code::DistributedExit, Code::DistributedTimeout];
    codes.contains(error.code()) && !error.has_run()
}

/// Returns the error for a run on a node that is down or does not answer.
fn unreachable(member: &Member) -> OperationError {
    let condition = if member.status == NodeStatus::Down { "is down" } else { "does not answer" };
    lost(&format!("node `{}` {condition}", member.name)).suggest(
        "if the node is only cut off, the run continues; ask again when the node is reachable",
    )
}

/// Returns the error for a run whose outcome is unknown, for this cause.
fn lost(cause: &str) -> OperationError {
    OperationError::new(
        Code::DistributedExit,
        format!("{cause}, so the outcome of the run is unknown"),
    )
}
