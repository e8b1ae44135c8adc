//! The requests that the findings of this crate offer as next steps, with their arguments filled
//! in.

use std::collections::BTreeSet;

pub(super) use arsenal_actors::findings::{kill_process, show_process};
use arsenal_core::{address::address, lean::inserted, name::NodeName};
use arsenal_node::findings::NextOperation;
pub(super) use arsenal_node::findings::next::{show_history, show_node, show_tool};
use serde_json::{Map, json};

use crate::faults::Fault;

pub(super) fn show_status() -> NextOperation {
    NextOperation::get("Show all versions", "cluster.status", "/cluster/status")
}

pub(super) fn show_connections() -> NextOperation {
    let path = "/cluster/connections";
    NextOperation::get("Show the connections", "cluster.connections", path)
}

pub(super) fn show_partitions() -> NextOperation {
    let path = "/cluster/partitions";
    NextOperation::get("Show which nodes reach each other", "cluster.partitions", path)
}

/// Returns the request that ends the cut of one link, or all cuts if there are several faults.
pub(super) fn end_cuts(faults: &[&Fault]) -> NextOperation {
    let path = match faults {
        [fault] => {
            let between: Vec<String> =
                fault.between.iter().map(|node| address("between={}", &[node])).collect();
            String::from("/cluster/faults?") + &between.join("&")
        }
        _ => String::from("/cluster/faults"),
    };
    NextOperation::new("End the fault", "fault.delete", "DELETE", &path, None)
}

/// Returns the operation that previews the choice of these voters. With `confirm`, the operation
/// would apply the choice.
pub(super) fn plan_voters(voters: &BTreeSet<NodeName>) -> NextOperation {
    let path = "/cluster/partitions/resolve";
    let body = inserted::<_, Map<_, _>>([(String::from("voters"), json!(voters))]);
    let label = "Preview the choice of these voters";
    NextOperation::new(label, "cluster.resolve_partition", "POST", path, Some(body))
}

pub(super) fn replace_voter(node: &NodeName) -> NextOperation {
    let path = &address("/cluster/nodes/{}/replace-voter", &[node]);
    NextOperation::new(
        &format!("Replace the voter {node}"),
        "voter.replace",
        "POST",
        path,
        Some(Map::new()),
    )
}

pub(super) fn plan_repair() -> NextOperation {
    let path = "/cluster/voters/repair";
    NextOperation::new("Preview the repair", "voter.repair", "POST", path, Some(Map::new()))
}

pub(super) fn list_held_records() -> NextOperation {
    NextOperation::get("Show the held records", "voter.list_held", "/cluster/voters/held")
}

pub(super) fn delete_record(kind: &str, name: &str) -> NextOperation {
    let path = &address("/supervisor/records?kind={}&name={}", &[&kind, &name]);
    NextOperation::new("Delete the record", "supervisor.delete_record", "DELETE", path, None)
}

pub(super) fn show_round_trips() -> NextOperation {
    NextOperation::get("Show the round-trip times", "cluster.topology", "/cluster/topology")
}
