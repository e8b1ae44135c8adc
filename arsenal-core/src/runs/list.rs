//! The operation `operation.list_runs`, which collects the runs of all nodes.

use std::sync::Arc;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::{
    answer::{Run, RunState, Shortfall},
    arguments::OwnedArguments,
    authorize::authorize_run,
    context::NodeContext,
    error::OperationError,
    fan_out::{NodeCall, fan_out},
    lean::{SharedSort as _, from_json},
    limits::{INVOKE_MARGIN_MAX, RUNS_KEPT_MAX},
    operation,
};

/// Runs of long operations.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "OperationRuns")]
struct Runs {
    /// The runs, the newest first, without their results and errors.
    items: Vec<Run>,
    /// Number of all runs that match.
    total: usize,
    /// The servers that did not answer. Their runs are missing from the list.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(transform = Shortfall::Unanswered)]
    unanswered: Vec<String>,
}

/// Lists current long operations, and those of the last hour.
///
/// The list has only the runs of operations that the caller may start. A user of the program sees
/// only their own runs.
#[operation(
    get,
    "/api/v1/operations/runs",
    name = "operation.list_runs",
    without_cluster,
    for_run_owners
)]
async fn list_runs(
    context: NodeContext,
    /// Only the runs of this operation.
    #[param(length(max = 200))]
    operation: Option<String>,
    /// Only the runs in this state.
    state: Option<RunState>,
    /// Maximum number of runs.
    #[param(default = 100, range(min = 1, max = RUNS_KEPT_MAX))]
    limit: usize,
) -> Result<Runs, OperationError> {
    // The name may be spelled as its command is. Peers get the name as the registry has it.
    let operation = operation.map(|name| {
        match context.registry().get(&name.replace('-', "_").replace(' ', ".")) {
            Some(spec) => spec.name.to_owned(),
            None => name,
        }
    });
    let records = context.node.runs.all().into_iter();
    let items: Vec<Run> = records
        .filter(|record| {
            authorize_run(record.spec, &record.started_by, context.principal()).is_ok()
        })
        .filter(|record| operation.as_deref().is_none_or(|name| name == record.spec.name))
        .map(|record| Run { error: None, ..record.summary() })
        .filter(|run| state.is_none_or(|state| state == run.state))
        .collect();
    let mut runs = Runs { total: items.len(), items, unanswered: Vec::new() };
    // The node that the client asked collects the runs. A node that it calls answers only for itself.
    if !context.invocation.is_from_peer {
        let arguments = json!({ "operation": operation, "state": state, "limit": limit });
        add_runs_of_peers(&context, &mut runs, OwnedArguments::Json(arguments.to_string().into()))
            .await?;
    }
    runs.items.shared_sort_by(|left, right| right.started_at.cmp(&left.started_at));
    runs.items.truncate(limit);
    Ok(runs)
}

/// Asks all other nodes, and adds their runs to `runs`. A node without a valid answer is listed as unanswered.
async fn add_runs_of_peers(
    context: &NodeContext,
    runs: &mut Runs,
    arguments: OwnedArguments,
) -> Result<(), OperationError> {
    let spec =
        context.registry().get("operation.list_runs").ok_or_else(OperationError::internal)?;
    let view = context.membership();
    let arguments = Arc::new(arguments);
    let peers = view.members.iter().filter(|member| member.name != view.me);
    let calls =
        peers.map(|member| NodeCall { member: member.clone(), arguments: Arc::clone(&arguments) });
    // The peers get a little less time than is left, so that a silent peer does not cost the whole answer.
    let inner = context.inner(context.time_left().saturating_sub(INVOKE_MARGIN_MAX));
    for (node, outcome) in fan_out(spec, &inner, calls.collect()).await {
        match outcome.ok().and_then(|json| from_json::<Runs>(json.get()).ok()) {
            Some(runs_of_peer) => {
                runs.items.extend(runs_of_peer.items);
                runs.total += runs_of_peer.total;
            }
            None => runs.unanswered.push(node.to_string()),
        }
    }
    Ok(())
}
