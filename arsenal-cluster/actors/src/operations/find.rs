//! The operation `GET /api/v1/cluster/processes/named/{name}`, which resolves the name of a process.

use arsenal_core::{prelude::*, process::ProcessName};

use crate::process::{NamedProcess, ProcessTable};

/// Finds all actors with a given name.
///
/// Searches both the names in Arsenal and the names in ractor. A name is unique on its node, so the result has several
/// actors only if several nodes use the name. Operations that take an actor id use this search to resolve a name. The
/// timeout is short, so that one unresponsive node does not delay them.
#[operation(
    get,
    "/api/v1/cluster/processes/named/{name}",
    tag = "process",
    target = all_nodes,
    gather = concatenate,
    timeout = "1s",
    call,
    without_cluster
)]
pub async fn find_processes(
    context: NodeContext,
    /// The whole name.
    name: ProcessName,
) -> Result<Vec<NamedProcess>, OperationError> {
    Ok(ProcessTable::of(&context)?.find_named(&name))
}

/// Gathers the answers of all nodes into one list.
fn concatenate(answers: Vec<NodeAnswer<Vec<NamedProcess>>>) -> Vec<NamedProcess> {
    answers.into_iter().flat_map(|answer| answer.answer).collect()
}
