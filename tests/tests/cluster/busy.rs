//! A node whose threads are all busy stays a member, and keeps its strict names.

use std::env;

use serde_json::{Value, json};

use crate::harness::{Client, Cluster, until};

const FLOOD: &str = "/api/v1/test/flood";

/// Longer than a node may be silent, and than a lease lasts. `ARSENAL_BLOCKED_SECONDS` sets another time.
const BLOCKED_SECONDS: u64 = 3;

/// Starts or continues the flood of a node, and waits until further calls are answered.
fn until_flood_flows(from: &Client) {
    let answered = || from.post(FLOOD, &json!({ "to": "mirror" })).ok(200)["answered"].as_u64();
    let before = answered().unwrap();
    until("the flood flows", || {
        answered().filter(|now| *now > before + 2_000).ok_or_else(|| String::from("few answers"))
    });
}

/// Returns what would differ if any node had been suspected, or had lost its lease.
fn standing(cluster: &Cluster) -> Vec<Value> {
    let mut facts = vec![cluster.node("a").get("/api/v1/processes/mirror").ok(200)["pid"].take()];
    for by in cluster.names() {
        let mut status = cluster.node(&by).get("/api/v1/cluster/status").ok(200);
        facts.push(status["quorum"]["since"].take());
        facts.extend(cluster.names().iter().map(|name| cluster.seen(&by, name)["since"].take()));
    }
    assert!(facts.iter().all(Value::is_string), "{facts:?}");
    facts
}

#[test]
fn neither_a_flood_of_calls_nor_blocked_threads_change_the_quorum() {
    let seconds = env::var("ARSENAL_BLOCKED_SECONDS");
    let seconds: u64 = seconds.map_or(BLOCKED_SECONDS, |text| text.parse().unwrap());
    let cluster = Cluster::start(3);
    let child =
        json!({ "name": "mirror", "blueprint": "mirror", "class": "strict", "nodes": ["b"] });
    cluster.node("a").post("/api/v1/supervisor/children", &child).ok(201);
    let before = standing(&cluster);

    // The callee and the caller each block while their own threads read the connection.
    for blocked in ["b", "a"] {
        until_flood_flows(cluster.node("a"));
        let answer =
            cluster.node(blocked).post("/api/v1/test/block", &json!({ "seconds": seconds }));
        assert!(answer.status < 300, "{}", answer.text());
    }
    until_flood_flows(cluster.node("a"));
    assert_eq!(cluster.node("a").post(FLOOD, &json!({})).ok(200)["failed"], 0);
    assert_eq!(standing(&cluster), before);
}
