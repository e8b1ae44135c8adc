//! Sandboxes whose nodes are lost: each does what `on_node_loss` says, within ten seconds.

use std::time::Duration;

use serde_json::{Value, json};

use super::{create, on, running, until_state};
use crate::harness::{Cluster, measured, until, until_counters};

/// The longest time until the consequence of a loss.
const TEN_SECONDS: Duration = Duration::from_secs(10);

/// Kills a node, and checks what becomes of three sandboxes that another one, or the same one, has created.
fn lose(killed: &str, created_by: &str) {
    let mut cluster = Cluster::start(3);
    let node = cluster.node(created_by);
    let with = |loss: &str| create(node, 6, &json!({ "on_node_loss": loss }));
    let [held, moved, failed] = ["hold", "reschedule", "fail"].map(with);
    let others: Vec<&str> = ["a", "b", "c"].into_iter().filter(|name| *name != killed).collect();
    cluster.kill(killed);
    let seen_by = cluster.node(others[0]);
    let ((), took) = measured(|| {
        until("the processes run on the other nodes", || {
            let answer = seen_by.get(&moved);
            let sandbox =
                if answer.status == 200 { answer.json() } else { return Err(answer.text()) };
            let expected = on(&[(others[0], 3), (others[1], 3)]);
            if running(&sandbox) == expected { Ok(()) } else { Err(sandbox.to_string()) }
        });
        let over = until_state(seen_by, &failed, "failed");
        let reason = format!("node `{killed}` was lost, with 2 of the sandbox's actors");
        assert_eq!(over["reason"], json!(reason));
    });
    assert!(took < TEN_SECONDS, "{took:?}");
    until_state(seen_by, &held, "degraded");
    // Two of the held one, and three of the moved one.
    let counts: Vec<(&str, usize)> = others.iter().map(|name| (*name, 5)).collect();
    until_counters(seen_by, &counts);

    cluster.start_node(killed);
    let seen_by = cluster.node(others[0]);
    let back = until_state(seen_by, &held, "running");
    assert_eq!(running(&back), on(&[("a", 2), ("b", 2), ("c", 2)]));
    let again = seen_by.post(&format!("{failed}/restart"), &json!({})).ok(200);
    assert_eq!(again["state"], "running", "{again}");
    for path in [held, moved, failed] {
        assert_eq!(seen_by.delete(&path).ok(200)["pending"], json!([]));
    }
    until_counters(seen_by, &[]);
}

#[test]
fn any_node_can_be_lost() {
    lose("c", "a");
}

#[test]
fn the_node_that_created_a_sandbox_can_be_lost() {
    lose("b", "b");
}

#[test]
fn a_sandbox_that_is_deleted_without_a_node_ends_there_when_it_returns() {
    let cluster = Cluster::start(3);
    let a = cluster.node("a");
    let path = create(a, 6, &json!({}));
    cluster.freeze("c");
    cluster.until_seen("a", "c", &["down"]);
    let deleted = until("the others have a majority", || {
        let answer = a.delete(&path);
        if answer.status == 200 { Ok(answer.json()) } else { Err(answer.text()) }
    });
    assert_eq!((&deleted["stopped"], &deleted["pending"]), (&json!(4), &json!(["c"])), "{deleted}");
    assert!(deleted["reasons"]["c"].is_string(), "{deleted}");
    cluster.thaw("c");
    until_counters(a, &[]);
    a.get(&path).problem(404, "not_found");
}

#[test]
fn what_cannot_start_now_is_said_and_starts_later() {
    let mut cluster = Cluster::start(3);
    cluster.kill("c");
    cluster.until_seen("a", "c", &["down"]);
    let a = cluster.node("a");
    let nodes = json!({ "nodes": ["a", "b", "c"], "name": "x", "children": [{ "blueprint": "counter", "count": 6 }] });
    let whole = until("the others have a majority", || {
        let answer = a.post("/api/v1/cluster/sandboxes", &nodes);
        if answer.text().contains("unstable") { Err(answer.text()) } else { Ok(answer) }
    });
    whole.problem(503, "node_unavailable");
    let mut effort: Value = nodes;
    effort["best_effort"] = json!(true);
    let partial = a.post("/api/v1/cluster/sandboxes", &effort).ok(201);
    assert_eq!(
        (&partial["state"], running(&partial)),
        (&json!("degraded"), on(&[("a", 2), ("b", 2), ("c", 0)]))
    );
    assert!(partial["reason"].as_str().unwrap().contains("node `c`"), "{partial}");
    cluster.start_node("c");
    let path = format!("/api/v1/cluster/sandboxes/{}", partial["id"].as_str().unwrap());
    let whole = until_state(cluster.node("a"), &path, "running");
    assert_eq!(running(&whole), on(&[("a", 2), ("b", 2), ("c", 2)]));
}
