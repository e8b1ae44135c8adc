//! Sandboxes of counters, and their state in the cluster.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::{Answer, Client, until};

/// The path for creating sandboxes.
pub(crate) const SANDBOXES: &str = "/api/v1/cluster/sandboxes";

/// Creates a sandbox with this many counters on these nodes, or on all nodes if the list is empty.
pub(crate) fn post_counters(on: &Client, count: u32, nodes: &[&str]) -> Answer {
    on.post(SANDBOXES, &counters(count, nodes))
}

/// The request body for such a sandbox.
pub(crate) fn counters(count: u32, nodes: &[&str]) -> Value {
    let mut body =
        json!({ "name": "test", "children": [{ "blueprint": "counter", "count": count }] });
    if !nodes.is_empty() {
        body["nodes"] = json!(nodes);
    }
    body
}

/// Creates a sandbox, and returns its id.
#[track_caller]
pub(crate) fn create_counters(on: &Client, count: u32, nodes: &[&str]) -> String {
    let sandbox = post_counters(on, count, nodes).ok(201);
    sandbox["id"].as_str().expect("it has an id").to_owned()
}

/// Number of counters on each node, as the answering nodes report it. Counters that are just ending
/// are included.
pub(crate) fn counters_by_node(seen_by: &Client) -> BTreeMap<String, usize> {
    count_counters(seen_by, |_| false)
}

/// Counts the rows of the list of counters. Each must have that type, unless it is excused.
fn count_counters(
    seen_by: &Client,
    is_excused: impl Fn(&Value) -> bool,
) -> BTreeMap<String, usize> {
    let answer = seen_by.get("/api/v1/cluster/processes?type=Counter&limit=1000").ok(200);
    let mut counts = BTreeMap::new();
    for row in answer["data"]["items"].as_array().unwrap() {
        assert!(row["type"] == "Counter" || is_excused(row), "this is no counter: {row}");
        *counts.entry(row["node"].as_str().unwrap().to_owned()).or_default() += 1;
    }
    counts
}

/// Waits until exactly these counters are running.
#[track_caller]
pub(crate) fn until_counters(seen_by: &Client, expected: &[(&str, usize)]) {
    until_counters_excusing(seen_by, expected, |_| false);
}

/// Like [`until_counters`], but an excused row counts as a counter whatever its type.
#[track_caller]
pub(crate) fn until_counters_excusing(
    seen_by: &Client,
    expected: &[(&str, usize)],
    is_excused: impl Fn(&Value) -> bool,
) {
    let expected: BTreeMap<String, usize> =
        expected.iter().map(|(node, count)| ((*node).to_owned(), *count)).collect();
    until(&format!("the counters are {expected:?}"), || {
        let found = count_counters(seen_by, &is_excused);
        if found == expected { Ok(()) } else { Err(format!("{found:?}")) }
    });
}

/// Checks the response to a deletion whose deadline has passed: either the owner lists the pending
/// nodes, or its response arrived just too late.
#[track_caller]
pub(crate) fn assert_deletion_is_unfinished(answer: &Answer) {
    if answer.status == 200 {
        assert_ne!(answer.ok(200)["pending"], json!([]));
    } else {
        answer.problem(504, "distributed_timeout");
    }
}
