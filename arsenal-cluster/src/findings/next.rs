//! Operations that show more or help, with their arguments filled in. A test of the operations
//! compares each with the operation that it names.

use std::{collections::BTreeSet, fmt::Write as _};

use arsenal_core::{name::NodeName, process::SandboxId};
use serde_json::{Map, Value, json};

use super::NextOperation;
use crate::{faults::Fault, process::ProcessId};

impl NextOperation {
    fn new(
        label: &str,
        operation: &str,
        method: &str,
        path: &str,
        body: Option<Map<String, Value>>,
    ) -> Self {
        let (label, operation) = (label.to_owned(), operation.to_owned());
        Self { label, operation, method: method.to_owned(), path: format!("/api/v1{path}"), body }
    }

    fn get(label: &str, operation: &str, path: &str) -> Self {
        Self::new(label, operation, "GET", path, None)
    }
}

pub(super) fn show_process(pid: &ProcessId) -> NextOperation {
    NextOperation::get("Show the process", "process.inspect", &format!("/processes/{pid}"))
}

pub(super) fn restart_process(pid: &ProcessId) -> NextOperation {
    let path = &format!("/processes/{pid}/restart");
    NextOperation::new("Restart the process", "process.restart", "POST", path, Some(Map::new()))
}

pub(super) fn kill_process(pid: &ProcessId) -> NextOperation {
    let path = &format!("/processes/{pid}?mode=kill");
    NextOperation::new("Kill the process", "process.stop", "DELETE", path, None)
}

pub(super) fn resume_process(pid: &ProcessId) -> NextOperation {
    let path = &format!("/processes/{pid}/resume");
    NextOperation::new("Resume the process", "process.resume", "POST", path, None)
}

pub(super) fn trace_process(pid: &ProcessId) -> NextOperation {
    let path = &format!("/processes/{pid}/trace");
    NextOperation::new("Trace its messages", "process.trace", "POST", path, Some(Map::new()))
}

pub(super) fn list_processes(actor_type: &str, sort: &str) -> NextOperation {
    let path = &format!("/cluster/processes?type={}&sort={sort}", encoded(actor_type));
    NextOperation::get("Show all of them", "process.list", path)
}

pub(super) fn list_processes_by(sort: &str) -> NextOperation {
    let path = &format!("/cluster/processes?sort={sort}");
    NextOperation::get("Show the first actors", "process.list", path)
}

/// Returns the operation that shows a series of one node, or of all.
pub(super) fn show_history(series: &str, node: Option<&NodeName>) -> NextOperation {
    let of = node.map_or_else(String::new, |node| format!("&node={node}"));
    let path = &format!("/health/history?series={series}{of}");
    NextOperation::get("Show its history", "health.history", path)
}

pub(super) fn show_operation(name: &str) -> NextOperation {
    NextOperation::get("Show the operation", "operation.inspect", &format!("/operations/{name}"))
}

pub(super) fn show_status() -> NextOperation {
    NextOperation::get("Show all versions", "cluster.status", "/cluster/status")
}

pub(super) fn show_failing_tree(root: &ProcessId) -> NextOperation {
    let path = &format!("/cluster/supervision-trees?failing=true&root={root}");
    NextOperation::get("Show what fails below it", "supervisor.trees", path)
}

pub(super) fn rebalance() -> NextOperation {
    let path = "/supervisor/rebalance";
    NextOperation::new("Move children to their nodes", "supervisor.rebalance", "POST", path, None)
}

pub(super) fn list_failures(actor_type: &str) -> NextOperation {
    let path = &format!("/cluster/failures?type={}", encoded(actor_type));
    NextOperation::get("Show the failures", "process.failures", path)
}

pub(super) fn show_trees(actor_type: &str) -> NextOperation {
    let path = &format!("/cluster/supervision-trees?type={}", encoded(actor_type));
    NextOperation::get("Show their supervisors", "supervisor.trees", path)
}

pub(super) fn show_node(node: &NodeName) -> NextOperation {
    NextOperation::get("Show the node", "node.inspect", &format!("/cluster/nodes/{node}"))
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
                fault.between.iter().map(|node| format!("between={node}")).collect();
            format!("/cluster/faults?{}", between.join("&"))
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
    let path = &format!("/supervisor/records?kind={}&name={}", encoded(kind), encoded(name));
    NextOperation::new("Delete the record", "supervisor.delete_record", "DELETE", path, None)
}

pub(super) fn show_round_trips() -> NextOperation {
    NextOperation::get("Show the round trips", "cluster.topology", "/cluster/topology")
}

pub(super) fn show_sandbox(sandbox: &SandboxId) -> NextOperation {
    let path = &format!("/cluster/sandboxes/{sandbox}");
    NextOperation::get("Show the sandbox", "sandbox.inspect", path)
}

/// Returns the operation that restarts the processes of a sandbox on one node, or on all.
pub(super) fn restart_sandbox(sandbox: &SandboxId, node: Option<&NodeName>) -> NextOperation {
    let path = &format!("/cluster/sandboxes/{sandbox}/restart");
    let body = node.map(|node| (String::from("node"), json!(node))).into_iter().collect();
    NextOperation::new("Restart the processes", "sandbox.restart", "POST", path, Some(body))
}

pub(super) fn delete_sandbox(sandbox: &SandboxId) -> NextOperation {
    let path = &format!("/cluster/sandboxes/{sandbox}");
    NextOperation::new("Delete the sandbox", "sandbox.delete", "DELETE", path, None)
}

pub(super) fn show_tool(name: &str) -> NextOperation {
    NextOperation::get("Show the component", "tool.show", &format!("/tools/{name}"))
}

pub(super) fn restart_tool(name: &str, node: &NodeName) -> NextOperation {
    let path = &format!("/tools/{name}/restart?node={node}");
    NextOperation::new("Restart the component", "tool.restart", "POST", path, None)
}

pub(super) fn show_child(name: &str) -> NextOperation {
    let path = &format!("/supervisor/children/{}", encoded(name));
    NextOperation::get("Show the child", "supervisor.inspect_child", path)
}

pub(super) fn restart_child(name: &str) -> NextOperation {
    let path = &format!("/supervisor/children/{}/restart", encoded(name));
    NextOperation::new("Restart the child", "supervisor.restart_child", "POST", path, None)
}

/// Encodes a text as a part of a path, or as the value of a query parameter.
fn encoded(actor_type: &str) -> String {
    let mut text = String::new();
    for byte in actor_type.bytes() {
        if byte.is_ascii_alphanumeric() || b"-._~".contains(&byte) {
            text.push(char::from(byte));
        } else {
            write!(text, "%{byte:02X}").expect("writing to a string does not fail");
        }
    }
    text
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
