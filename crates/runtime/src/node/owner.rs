//! Finds the node that a process runs on, for operations with `target = owner(…)`.
//!
//! If the text after the last `@` is a valid node name, it is the node. A name without a node is searched on all nodes.

#[cfg(test)]
#[path = "owner_tests.rs"]
mod tests;

use std::{collections::BTreeSet, time::Duration};

use arsenal_actors::{
    operations::{call_find_processes, nobody_named},
    process::NamedProcess,
};
use arsenal_core::{
    answer::FanOut,
    context::NodeContext,
    error::{Code, Failure, OperationError},
    lean::CollectInserting as _,
    membership::{Named, Ran},
    name::NodeName,
    process::{ProcessAddress, ProcessName},
};
use arsenal_directory::{Scope, names::NameClass};

use crate::node::{ClusterNode, children_scope};

/// Maximum time to wait for a child that is on its way to another node, or whose node was lost.
const TAKEN_OVER_WITHIN: Duration = Duration::from_secs(4);

/// The maximum number of candidates that a conflict names.
const CANDIDATES_NAMED_MAX: usize = 10;

/// Returns the node of a process. An id, or a name with a node, contains the node; that node then
/// determines if the process exists. A name alone is looked up on all nodes, because several nodes
/// may have a process with this name.
pub(super) async fn node_of(
    context: NodeContext,
    named: Named,
) -> Result<NodeName, OperationError> {
    let address: ProcessAddress = named
        .text
        .parse()
        // The type of the parameter is not that of an address.
        .map_err(|error| OperationError::internal().because(error))?;
    match address {
        ProcessAddress::Id(id) => Ok(id.node),
        ProcessAddress::NameOn(name, node) => {
            ClusterNode::of(&context)?.check_address(&name, &node)?;
            Ok(node)
        }
        ProcessAddress::Name(name) => {
            until_child_runs(&context, &name).await?;
            if let Some(node) = known_node(&context, &name, named.is_for_change) {
                return Ok(node);
            }
            let mut found = call_find_processes(&context, name.clone()).await?;
            // The node of a sandbox has only processes whose names begin with its id.
            let runtime = ClusterNode::of(&context)?;
            found.failures.retain(|failure| {
                let sandbox = runtime.sandbox_of_node(&failure.node);
                sandbox.is_none_or(|id| name.as_str().starts_with(&format!("{id}.")))
            });
            match only_node(&name, found, named.is_for_change) {
                Err(error) if *error.code() == Code::NotFound => {
                    Err(nobody_named(&context, &name).await)
                }
                known => known,
            }
        }
    }
}

/// Waits for a child of the cluster that is on its way to another node, or whose node was lost.
async fn until_child_runs(context: &NodeContext, name: &ProcessName) -> Result<(), OperationError> {
    let runtime = ClusterNode::of(context)?;
    let is_known = || runtime.directory().names().first(&Scope::default(), name).is_some();
    let Some(supervision) = runtime.supervision() else { return Ok(()) };
    if is_known() || supervision.missing(name).is_none() {
        return Ok(());
    }
    let time = TAKEN_OVER_WITHIN.min(context.time_left() / 2);
    supervision.until_started(name, time).await;
    if is_known() { Ok(()) } else { supervision.missing(name).map_or(Ok(()), Err) }
}

/// Returns the node that has a name according to the directory, without asking another node; `None` if the others
/// have to be asked. A name that is not unique in the cluster may mean a process that only ractor knows by it, so a
/// change asks for certainty.
fn known_node(context: &NodeContext, name: &ProcessName, is_for_change: bool) -> Option<NodeName> {
    let runtime = ClusterNode::of(context).ok()?;
    let names = runtime.directory().names();
    // The cluster has one child with this name, even if some nodes do not answer.
    if let Some((process, _)) = names.first(&children_scope(), name) {
        return Some(process.node);
    }
    let found = names.find(&Scope::default(), name);
    let (first, others) = found.split_first()?;
    let is_certain = first.class != NameClass::Local || !is_for_change;
    let is_alone = others.iter().all(|other| other.process.node == first.process.node);
    (is_certain && is_alone).then(|| first.process.node.clone())
}

/// Returns the only node that has a process with this name.
fn only_node(
    name: &ProcessName,
    found: FanOut<Vec<NamedProcess>>,
    is_for_change: bool,
) -> Result<NodeName, OperationError> {
    let nodes: BTreeSet<NodeName> = found.data.into_iter().map(|row| row.node).collect_inserting();
    match (nodes.first(), nodes.len()) {
        (Some(node), 1) if is_for_change && !found.failures.is_empty() => {
            Err(perhaps_on_more(name, node, found.failures))
        }
        (Some(node), 1) => Ok(node.clone()),
        (Some(_), _) => Err(on_several(name, &nodes)),
        (None, _) if found.failures.is_empty() => {
            Err(OperationError::not_found(format!("no actor is called `{name}`")))
        }
        (None, _) => Err(perhaps_elsewhere(name, found.failures)),
    }
}

fn on_several(name: &ProcessName, nodes: &BTreeSet<NodeName>) -> OperationError {
    let named = nodes.iter().take(CANDIDATES_NAMED_MAX).map(|node| format!("`{name}@{node}`"));
    let mut candidates = named.collect::<Vec<_>>().join(", ");
    let more = nodes.len().saturating_sub(CANDIDATES_NAMED_MAX);
    if more > 0 {
        candidates = format!("{candidates} and {more} more");
    }
    let detail = format!("{} nodes have an actor `{name}`: {candidates}", nodes.len());
    OperationError::conflict(detail).suggest(format!("name one of them: {candidates}"))
}

/// Returns the error for a change if one node has the process, but another node did not answer and
/// may have one, too. The request must then include the node.
fn perhaps_on_more(name: &ProcessName, node: &NodeName, failures: Vec<Failure>) -> OperationError {
    let (silent, failures) = asked_in_vain(failures);
    let detail = format!(
        "node `{node}` has an actor `{name}`, but {silent} did not answer and may have one, too"
    );
    OperationError::new(Code::NodeUnavailable, detail)
        .with_failures(failures)
        .suggest(format!("use `{name}@{node}` for the actor on that node"))
}

/// Returns the names of the nodes that did not answer the lookup, and their failures. The requested
/// operation did not run on any node.
fn asked_in_vain(mut failures: Vec<Failure>) -> (String, Vec<Failure>) {
    for failure in &mut failures {
        failure.ran = Ran::No;
    }
    let silent: Vec<NodeName> = failures.iter().map(|failure| failure.node.clone()).collect();
    (NodeName::listed(&silent), failures)
}

/// Returns the error if none of the nodes that answered has the process, but other nodes did not
/// answer.
fn perhaps_elsewhere(name: &ProcessName, failures: Vec<Failure>) -> OperationError {
    let (silent, failures) = asked_in_vain(failures);
    let detail =
        format!("no actor is called `{name}` on the nodes that answered; {silent} did not answer");
    OperationError::new(Code::NodeUnavailable, detail).with_failures(failures)
}
