//! The requests that findings about processes suggest as next steps, with their arguments filled in.

use std::fmt::Display;

use arsenal_core::{address::address, lean::inserted, process::ProcessId};
use arsenal_node::findings::NextOperation;
pub(super) use arsenal_node::findings::next::show_node;
use serde_json::{Map, json};

/// Returns the request for the details of a process.
pub fn show_process(pid: &ProcessId) -> NextOperation {
    NextOperation::get("Show the actor", "process.inspect", &address("/processes/{}", &[pid]))
}

/// Returns the request that restarts a process from its blueprint.
pub(super) fn restart_process(pid: &ProcessId) -> NextOperation {
    let path = &address("/processes/{}/restart", &[pid]);
    NextOperation::new("Restart the actor", "process.restart", "POST", path, Some(Map::new()))
}

/// Returns the request that kills a process.
pub fn kill_process(pid: &ProcessId) -> NextOperation {
    let path = &address("/processes/{}?mode=kill", &[pid]);
    NextOperation::new("Kill the actor", "process.stop", "DELETE", path, None)
}

/// Returns the request that ends the pause of a process.
pub(super) fn resume_process(pid: &ProcessId) -> NextOperation {
    let path = &address("/processes/{}/resume", &[pid]);
    NextOperation::new("Resume the actor", "process.resume", "POST", path, None)
}

/// Returns the request that traces the messages of a process.
pub(super) fn trace_process(pid: &ProcessId) -> NextOperation {
    let path = &address("/processes/{}/trace", &[pid]);
    NextOperation::new("Trace its messages", "process.trace", "POST", path, Some(Map::new()))
}

/// Returns the request for the processes of a type, sorted by the key `sort`.
pub(super) fn list_processes(actor_type: &str, sort: &str) -> NextOperation {
    let path = &address("/cluster/processes?type={}&sort={}", &[&actor_type, &sort]);
    NextOperation::get("List the actors of this type", "process.list", path)
}

/// Returns the request for the failing branches below a supervisor.
pub(super) fn show_failing_tree(root: &ProcessId) -> NextOperation {
    let path = &address("/cluster/supervision-trees?failing=true&root={}", &[root]);
    NextOperation::get("Show the failing actors below it", "supervisor.trees", path)
}

/// Returns the request for the recent failures of a type.
pub(super) fn list_failures(actor_type: &str) -> NextOperation {
    let path = &address("/cluster/failures?type={}", &[&actor_type]);
    NextOperation::get("Show the failures", "process.failures", path)
}

/// Returns the request for the supervision trees that contain actors of a type.
pub(super) fn show_trees(actor_type: &str) -> NextOperation {
    let path = &address("/cluster/supervision-trees?type={}", &[&actor_type]);
    NextOperation::get("Show their supervisors", "supervisor.trees", path)
}

/// Returns the operation that traces all actors of a type for the default duration.
pub(super) fn trace_type(actor_type: &str) -> NextOperation {
    let body = inserted::<_, Map<_, _>>([(String::from("type"), json!(actor_type))]);
    NextOperation::new("Trace their messages", "trace.create", "POST", "/traces", Some(body))
}

/// Returns the request for the last messages and log lines of a process, which may have ended. Takes an id or a name.
pub(super) fn show_history(process: &impl Display) -> NextOperation {
    NextOperation::get(
        "Show what it did last",
        "process.history",
        &address("/processes/{}/history", &[process]),
    )
}

/// Returns the request for the messages of a type, with their durations and problems.
pub(super) fn list_messages(actor_type: &str) -> NextOperation {
    NextOperation::get(
        "Show its messages",
        "process.messages",
        &address("/cluster/messages?type={}", &[&actor_type]),
    )
}

/// Returns the request for the entities of each blueprint and node, with their last problems.
pub(super) fn list_entities() -> NextOperation {
    NextOperation::get("Show the entities", "supervisor.list_entities", "/supervisor/entities")
}

/// Returns the request for the warnings and errors in the requests of an operation.
pub(super) fn read_errors(operation: &str) -> NextOperation {
    search_log(
        "Read the errors of its requests",
        &address("operation={}&level=warn", &[&operation]),
    )
}

/// Returns the request for the log lines of a type.
pub(super) fn read_log(actor_type: &str) -> NextOperation {
    search_log("Read the log", &address("type={}", &[&actor_type]))
}

fn search_log(label: &str, filter: &str) -> NextOperation {
    NextOperation::get(
        label,
        "log.search",
        &format!("/cluster/logs?{filter}&grouped=true&limit=10"),
    )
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
