//! Two nodes that each had the quorum alone meet. All changes are refused until an operator chooses
//! the voters.

use std::assert_matches;

use serde_json::{Value, json};

use crate::harness::{Cluster, SANDBOXES, counters, create_counters, until, violations};

const PARTITIONS: &str = "/api/v1/cluster/partitions";
const RESOLVE: &str = "/api/v1/cluster/partitions/resolve";

#[test]
fn two_nodes_that_each_decided_alone_are_stopped_until_somebody_says_who_decides() {
    let mut cluster = Cluster::planned(2);
    cluster.start_with_voters("a", "a");
    cluster.start_with_voters("b", "b");
    for node in ["a", "b"] {
        until_verdict(&cluster, node, "split_brain");
        assert_stopped(&cluster, node);
        let found = cluster.node(node).get("/api/v1/cluster/findings").ok(200);
        assert_eq!(found["findings"][0]["id"], "split_brain", "{found}");
    }
    assert_refusals_change_nothing(&cluster);

    let plan = cluster.node("a").post(RESOLVE, &json!({ "voters": ["a", "b"] })).ok(200);
    assert_eq!(plan["is_done"], false, "{plan}");
    assert_eq!(plan["before"], json!({ "version": 1, "voters": ["a"] }));
    assert_eq!(plan["after"], json!({ "version": 2, "voters": ["a", "b"] }));
    assert_eq!((&plan["asked"], &plan["decides_here"]), (&json!(["a", "b"]), &json!(true)));
    assert_matches!(plan["effects"].as_array().unwrap()[..], [_, ..]);
    assert_eq!(verdict(&cluster, "a"), "split_brain", "a plan changes nothing");

    let confirmed = json!({ "voters": ["a", "b"], "confirm": true, "version": 2 });
    let done = cluster.node("a").post(RESOLVE, &confirmed).ok(200);
    assert_eq!((&done["is_done"], &done["is_kept"]), (&json!(true), &json!(true)), "{done}");
    assert_eq!((&done["adopted"], &done["pending"]), (&json!(["a", "b"]), &json!([])), "{done}");
    for node in ["a", "b"] {
        until_verdict(&cluster, node, "whole");
    }
    let found = cluster.node("a").get("/api/v1/cluster/findings").ok(200);
    assert_eq!(found["findings"], json!([]), "{found}");
    create_counters(cluster.node("b"), 2, &[]);
    let answer = cluster.node("a").get("/api/v1/cluster/topology");
    assert_eq!((answer.status, answer.header("arsenal-stale")), (200, "false"));
    // The list has version 2 by now, so a request that is based on the plan for that version is too
    // late.
    let late =
        cluster.node("b").post(RESOLVE, &json!({ "voters": ["b"], "confirm": true, "version": 2 }));
    late.problem(409, "conflict");

    // After a restart, the node does not decide alone as before: the chosen voters take precedence
    // over the command line.
    cluster.kill("a");
    cluster.kill("b");
    cluster.start_with_voters("b", "b");
    let quorum = until_verdict(&cluster, "b", "forming");
    assert_eq!(quorum["expected"], json!(["a", "b"]));
    assert!(cluster.process("b").output().contains("an operator chose these voters"));

    assert_lost_voters_are_replaced(&cluster);
}

/// Only `b` of the voters `a` and `b` is left, and `a` never returns.
fn assert_lost_voters_are_replaced(cluster: &Cluster) {
    let b = cluster.node("b");
    let plan = b.post(RESOLVE, &json!({ "voters": ["b"] })).ok(200);
    assert_eq!((&plan["unreached"], &plan["decides_here"]), (&json!(["a"]), &json!(true)));
    b.post(RESOLVE, &json!({ "voters": ["b"], "confirm": true })).ok(200);
    until_verdict(cluster, "b", "solo");
    create_counters(b, 1, &["b"]);
}

/// Reads continue and are marked as stale. Changes are refused, with a suggestion for the operator.
fn assert_stopped(cluster: &Cluster, node: &str) {
    let client = cluster.node(node);
    let read = client.get("/api/v1/cluster/processes");
    assert_eq!((read.status, read.header("arsenal-stale")), (200, "true"));
    let refused = client.post(SANDBOXES, &counters(1, &[node])).problem(503, "split_brain");
    assert!(
        refused["suggestion"].as_str().unwrap().contains("`cluster.resolve_partition`"),
        "{refused}"
    );
    let status = client.get("/api/v1/cluster/status").ok(200);
    assert!(status["advice"].as_str().unwrap().contains("`cluster.resolve_partition`"), "{status}");

    let shown = until("both are connected", || {
        let shown = client.get(PARTITIONS).ok(200);
        let is_so = shown["sides"] == json!([{ "members": ["a", "b"] }]);
        if is_so { Ok(shown) } else { Err(shown.to_string()) }
    });
    let evidence = shown["evidence"].as_array().unwrap();
    let is_lists = |one: &Value| one["kind"] == "voter_lists" || one["kind"] == "seen_by";
    assert!(!evidence.is_empty() && evidence.iter().all(is_lists), "{shown}");
    let contradicts = |one: &Value| one["kind"] == "other_voters" && one["version"] == 1;
    assert!(shown["contradictions"].as_array().unwrap().iter().any(contradicts), "{shown}");
}

fn assert_refusals_change_nothing(cluster: &Cluster) {
    let a = cluster.node("a");
    for voters in [json!([]), json!(["a", "zzz"]), json!(["a", "a"]), json!(["A!"]), json!("a")] {
        let body = json!({ "voters": voters, "confirm": true });
        let refused = a.post(RESOLVE, &body).problem(422, "invalid_input");
        assert!(violations(&refused)[0].starts_with("body voters"), "{refused}");
    }
    let unknown = a.request("POST", RESOLVE).json(&json!({ "voters": ["a"] })).send();
    unknown.problem(401, "unauthenticated");
    assert_eq!(a.get("/api/v1/cluster/status").ok(200)["voters_version"], 1);
}

fn verdict(cluster: &Cluster, node: &str) -> String {
    let status = cluster.node(node).get("/api/v1/cluster/status").ok(200);
    status["quorum"]["verdict"].as_str().unwrap().to_owned()
}

fn until_verdict(cluster: &Cluster, node: &str, verdict: &str) -> Value {
    until(&format!("the verdict of {node} is {verdict}"), || {
        let answer = cluster.node(node).request("GET", "/api/v1/cluster/status").try_send();
        let status = answer.map_err(|error| error.to_string())?.ok(200);
        let quorum = status["quorum"].clone();
        if quorum["verdict"] == verdict { Ok(quorum) } else { Err(status.to_string()) }
    })
}
