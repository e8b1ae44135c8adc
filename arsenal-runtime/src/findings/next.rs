//! Operations that show more or help, with their arguments filled in.

use std::collections::BTreeSet;

use arsenal_core::{address::address, name::NodeName, process::ProcessId};
use arsenal_node::findings::NextOperation;
pub(super) use arsenal_node::findings::next::{show_history, show_node, show_tool};
use serde_json::{Map, json};

use crate::faults::Fault;

pub(super) fn show_process(pid: &ProcessId) -> NextOperation {
    NextOperation::get("Show the process", "process.inspect", &address("/processes/{}", &[pid]))
}

pub(super) fn restart_process(pid: &ProcessId) -> NextOperation {
    let path = &address("/processes/{}/restart", &[pid]);
    NextOperation::new("Restart the process", "process.restart", "POST", path, Some(Map::new()))
}

pub(super) fn kill_process(pid: &ProcessId) -> NextOperation {
    let path = &address("/processes/{}?mode=kill", &[pid]);
    NextOperation::new("Kill the process", "process.stop", "DELETE", path, None)
}

pub(super) fn resume_process(pid: &ProcessId) -> NextOperation {
    let path = &address("/processes/{}/resume", &[pid]);
    NextOperation::new("Resume the process", "process.resume", "POST", path, None)
}

pub(super) fn trace_process(pid: &ProcessId) -> NextOperation {
    let path = &address("/processes/{}/trace", &[pid]);
    NextOperation::new("Trace its messages", "process.trace", "POST", path, Some(Map::new()))
}

pub(super) fn list_processes(actor_type: &str, sort: &str) -> NextOperation {
    let path = &address("/cluster/processes?type={}&sort={}", &[&actor_type, &sort]);
    NextOperation::get("Show all of them", "process.list", path)
}

pub(super) fn show_status() -> NextOperation {
    NextOperation::get("Show all versions", "cluster.status", "/cluster/status")
}

pub(super) fn show_failing_tree(root: &ProcessId) -> NextOperation {
    let path = &address("/cluster/supervision-trees?failing=true&root={}", &[root]);
    NextOperation::get("Show what fails below it", "supervisor.trees", path)
}

pub(super) fn list_failures(actor_type: &str) -> NextOperation {
    let path = &address("/cluster/failures?type={}", &[&actor_type]);
    NextOperation::get("Show the failures", "process.failures", path)
}

pub(super) fn show_trees(actor_type: &str) -> NextOperation {
    let path = &address("/cluster/supervision-trees?type={}", &[&actor_type]);
    NextOperation::get("Show their supervisors", "supervisor.trees", path)
}

pub(super) fn show_connections() -> NextOperation {
    let path = "/cluster/connections";
    NextOperation::get("Show the connections", "cluster.connections", path)
}

pub(super) fn show_partitions() -> NextOperation {
    let path = "/cluster/partitions";
    NextOperation::get("Show which nodes reach each other", "cluster.partitions", path)
}

/// Returns the operation that ends the cut of one link, or of all.
pub(super) fn end_cuts(faults: &[&Fault]) -> NextOperation {
    let path = match faults {
        [fault] => {
            let between: Vec<String> =
                fault.between.iter().map(|node| address("between={}", &[node])).collect();
            String::from("/cluster/faults?") + &between.join("&")
        }
        _ => String::from("/cluster/faults"),
    };
    NextOperation::new("End the cut", "fault.delete", "DELETE", &path, None)
}

/// Returns the operation that traces all actors of a type for the default duration.
pub(super) fn trace_type(actor_type: &str) -> NextOperation {
    let body = Map::from_iter([(String::from("type"), json!(actor_type))]);
    NextOperation::new("Trace their messages", "trace.create", "POST", "/traces", Some(body))
}

/// Returns the operation that previews the choice of these voters. With `confirm`, the operation
/// would apply the choice.
pub(super) fn plan_voters(voters: &BTreeSet<NodeName>) -> NextOperation {
    let path = "/cluster/partitions/resolve";
    let body = Map::from_iter([(String::from("voters"), json!(voters))]);
    let label = "Preview the choice of these voters";
    NextOperation::new(label, "cluster.resolve_partition", "POST", path, Some(body))
}

pub(super) fn plan_repair() -> NextOperation {
    let path = "/cluster/voters/repair";
    NextOperation::new("Preview the repair", "voter.repair", "POST", path, Some(Map::new()))
}

pub(super) fn list_held_records() -> NextOperation {
    NextOperation::get("Show the records", "voter.list_held", "/cluster/voters/held")
}

pub(super) fn delete_record(kind: &str, name: &str) -> NextOperation {
    let path = &address("/supervisor/records?kind={}&name={}", &[&kind, &name]);
    NextOperation::new("Delete the record", "supervisor.delete_record", "DELETE", path, None)
}

pub(super) fn show_round_trips() -> NextOperation {
    NextOperation::get("Show the round trips", "cluster.topology", "/cluster/topology")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn types_with_parameters_stay_one_value() {
        let path = list_failures("Worker<u8, &str>").path;
        assert_eq!(path, "/api/v1/cluster/failures?type=Worker%3Cu8%2C%20%26str%3E");
    }
}
