//! Findings from measurements, and those of the program itself.

use serde_json::json;

use super::{until_first, until_gone};
use crate::harness::{Cluster, until};

#[test]
fn operations_that_fail_or_take_long_are_found() {
    let cluster = Cluster::start(2);
    let b = cluster.node("b");
    for _ in 0..20 {
        b.get("/api/v1/test/faulty").problem(500, "internal");
    }
    let found = until_first(&cluster, "a", "operation_failing:fault.faulty");
    assert_eq!((&found["nodes"], &found["numbers"]["faults"]), (&json!(["b"]), &json!(20)));
    for _ in 0..10 {
        b.get("/api/v1/test/slow").ok(200);
    }
    until("the slow operation is found, too", || {
        let answer = cluster.node("a").get(super::FINDINGS).ok(200);
        let second = &answer["findings"][1];
        let is_found =
            second["id"] == "operation_slow:fault.slow" && second["nodes"] == json!(["b"]);
        if is_found { Ok(()) } else { Err(answer.to_string()) }
    });
}

#[test]
fn thresholds_are_the_same_on_all_nodes_and_outlive_them() {
    let mut cluster = Cluster::start(3);
    let path = "/api/v1/health/thresholds/memory_percent";
    // Any machine uses more memory than that.
    let set = cluster.node("a").request("PUT", path).with_token();
    set.json(&json!({ "warning": 1, "critical": 100 })).send().ok(200);
    until("all nodes have the threshold", || {
        let found = until_first(&cluster, "b", "memory_short:a");
        if found["nodes"] == json!(["a", "b", "c"]) { Ok(()) } else { Err(found.to_string()) }
    });
    let wrong = cluster.node("b").request("PUT", path).with_token();
    let wrong = wrong.json(&json!({ "warning": 9, "critical": 8 })).send();
    assert_eq!(wrong.problem(422, "invalid_input")["violations"][0]["pointer"], "/warning");
    for node in ["a", "b", "c"] {
        cluster.kill(node);
    }
    for node in ["a", "b", "c"] {
        cluster.start_node(node);
    }
    cluster.until_whole();
    until_first(&cluster, "c", "memory_short:a");
    cluster.node("c").delete(path).ok(200);
    until_gone(&cluster, "a", "memory_short:a");
}

#[test]
fn a_program_finds_its_own_problems() {
    let cluster = Cluster::start(2);
    for node in ["a", "b"] {
        cluster.node(node).post("/api/v1/test/late", &json!({ "is_late": true })).ok(200);
    }
    let found = until_first(&cluster, "b", "custom:late_orders:packing");
    assert_eq!(found["detector"], "late_orders", "{found}");
    assert_eq!((&found["nodes"], &found["numbers"]["orders"]), (&json!(["a", "b"]), &json!(12)));
    for node in ["a", "b"] {
        cluster.node(node).post("/api/v1/test/late", &json!({ "is_late": false })).ok(200);
    }
    until_gone(&cluster, "b", "custom:late_orders:packing");
}
