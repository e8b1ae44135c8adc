//! The internal operation with which a node describes its processes to the deciding node.
//!
//! A finding has only the ids of its processes. A decision also needs their ages, their types and the
//! way in which each can be replaced, which only their own nodes know.

use std::collections::BTreeMap;

use arsenal_actors::process::{ProcessFacts, ProcessTable, TypeFacts};
use arsenal_core::{prelude::*, process::ProcessId};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Remedies;

/// The facts that one node knows about the requested processes and actor types.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub(super) struct RemedyProcessShare {
    /// The requested processes that run on this node.
    pub(super) processes: Vec<ProcessFacts>,
    /// The requested actor types, and the types of these processes.
    pub(super) types: BTreeMap<String, TypeFacts>,
}

/// Returns the facts that remedies need about these processes and actor types.
#[operation(
    post,
    "/api/v1/health/remedy-shares",
    name = "remedy.process_share",
    target = all_nodes,
    access = read,
    effect = reads,
    partition = any,
    timeout = "1s",
    concurrency = 8,
    internal,
    call,
    without_cluster
)]
pub(super) async fn process_share(
    context: NodeContext,
    /// The ids of the processes, on any node.
    #[param(length(max = 4000))]
    pids: Vec<ProcessId>,
    /// The names of the actor types.
    #[param(length(max = 2000))]
    types: Vec<String>,
) -> Result<RemedyProcessShare, OperationError> {
    let site = &Remedies::of(&context)?.site;
    let mut local_processes = Vec::new();
    for pid in pids.into_iter().filter(|pid| pid.node == *context.node()) {
        // Only the program around this tool knows whether the process runs a child of the cluster's supervisor.
        let child = site.child_of(&context, pid.local);
        local_processes.push((pid, child));
    }
    // Counting the actors of a type reads the whole table of processes, so this runs on a blocking thread.
    let describe = move |table: &ProcessTable| {
        let processes: Vec<ProcessFacts> = local_processes
            .into_iter()
            .filter_map(|(pid, child)| table.process_facts(&pid, child))
            .collect();
        let types_of_processes = processes.iter().map(|process| process.actor_type.clone());
        let all_types: Vec<String> = types_of_processes.chain(types).collect();
        RemedyProcessShare { processes, types: table.type_facts(&all_types) }
    };
    ProcessTable::of(&context)?.run_blocking(describe).await
}
