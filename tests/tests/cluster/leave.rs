//! A node that is terminated announces it, so that the others do not count it as down.

use std::{
    sync::atomic::{AtomicBool, Ordering},
    thread,
    time::Duration,
};

use serde_json::json;

use crate::harness::{
    Cluster, SANDBOXES, counters, create_counters, measured, post_counters, until_counters,
};

/// Time limit for a graceful shutdown. The announcement takes 0.6 s of it.
const END_MAX: Duration = Duration::from_secs(4);

#[test]
fn a_node_that_is_terminated_has_left_and_is_not_down() {
    let mut cluster = Cluster::start(3);
    let mut events = cluster.node("a").events("/api/v1/cluster/events?kind=node_status&node=c");
    let mut verdicts = cluster.node("a").events("/api/v1/cluster/events?kind=verdict");
    let ((), took) = measured(|| cluster.terminate("c"));
    assert!(took < END_MAX, "{took:?}");
    for node in ["a", "b"] {
        let seen = cluster.until_seen(node, "c", &["left"]);
        assert_eq!(seen["reason"], "it left the cluster", "{seen}");
    }
    assert_eq!(events.one().data["change"]["status"], "left", "it was never reported as down");

    let detail = cluster.node("a").get("/api/v1/cluster/nodes/c").ok(200);
    assert_eq!((&detail["seen"]["status"], &detail["known_by"]), (&json!("left"), &json!("a")));
    for path in ["nodes/c/self", "processes?node=c"] {
        let problem = cluster.node("a").get(&format!("/api/v1/cluster/{path}"));
        let problem = problem.problem(503, "node_unavailable");
        assert_eq!(problem["detail"], "node `c` has left the cluster");
        assert_eq!(problem["failures"][0]["ran"], "no", "{problem}");
    }
    // The node is a voter and counts as missing, but the others did not have to wait for it.
    for node in ["a", "b"] {
        let status = cluster.node(node).get("/api/v1/cluster/status").ok(200);
        assert_eq!(status["quorum"]["verdict"], "majority", "{status}");
        assert_eq!(status["quorum"]["missing"], json!(["c"]));
    }
    assert_eq!(verdicts.one().data["change"]["verdict"], "majority", "never `unstable`");
    cluster.start_node("c");
    cluster.until_whole();
    assert_eq!(
        events.find(|event| event.data["change"]["status"] == "up").unwrap().data["seen_by"],
        "a"
    );
}

#[test]
fn nobody_else_refuses_a_change_while_a_node_leaves() {
    let mut cluster = Cluster::start(3);
    let (a, b) = (cluster.node("a").clone(), cluster.node("b").clone());
    let has_left = AtomicBool::new(false);
    let create = |node| post_counters(node, 1, &["a", "b"]).status;
    let (before, after) = thread::scope(|scope| {
        let changing = scope.spawn(|| {
            let mut before = Vec::new();
            while !has_left.load(Ordering::Relaxed) {
                before.extend([create(&a), create(&b)]);
            }
            // If the others counted the node as down, they would refuse changes for some seconds.
            (before, (0..40).flat_map(|_| [create(&a), create(&b)]).collect::<Vec<_>>())
        });
        cluster.terminate("c");
        has_left.store(true, Ordering::Relaxed);
        changing.join().unwrap()
    });
    assert!(before.iter().chain(&after).all(|status| *status == 201), "{before:?} {after:?}");
}

#[test]
fn a_node_that_is_terminated_answers_the_calls_that_it_has_accepted() {
    let mut cluster = Cluster::start(3);
    let a = cluster.node("a").clone();
    for _ in 0..3 {
        let has_left = AtomicBool::new(false);
        let answers = thread::scope(|scope| {
            let changing = scope.spawn(|| {
                let mut answers = Vec::new();
                while !has_left.load(Ordering::Relaxed) {
                    let created = post_counters(&a, 3, &[]);
                    let id = created.json()["id"].as_str().map(str::to_owned);
                    answers.push(created.text());
                    answers.extend(id.map(|id| a.delete(&format!("{SANDBOXES}/{id}")).text()));
                }
                answers
            });
            cluster.terminate("c");
            has_left.store(true, Ordering::Relaxed);
            changing.join().unwrap()
        });
        let broken_off: Vec<_> =
            answers.iter().filter(|text| text.contains("distributed_exit")).collect();
        assert!(!answers.is_empty() && broken_off.is_empty(), "{broken_off:?}");
        cluster.start_node("c");
        cluster.until_whole();
    }
}

#[test]
fn a_drained_node_ends_its_processes_and_names_another() {
    let cluster = Cluster::start(3);
    let [a, c] = ["a", "c"].map(|name| cluster.node(name));
    create_counters(c, 3, &[]);
    create_counters(a, 2, &["a", "b"]);
    until_counters(a, &[("a", 2), ("b", 2), ("c", 1)]);
    let drained = a.post("/api/v1/cluster/nodes/c/drain", &json!({})).ok(200);
    assert_eq!(drained, json!({ "node": "c", "sandboxes": 1, "cut_off": 0 }));
    // The others go on with the sandbox of the drained node.
    until_counters(a, &[("a", 2), ("b", 2)]);
    cluster.until_seen("a", "c", &["left"]);

    c.get("/readyz").problem(503, "node_unavailable");
    assert_eq!(c.get("/healthz").status, 200);
    assert_eq!(c.get("/api/v1/cluster/topology").status, 200, "it still answers reads");
    let refused = c.post(SANDBOXES, &counters(1, &[]));
    let problem = refused.problem(503, "node_unavailable");
    let advice = problem["suggestion"].to_string();
    assert!(advice.contains("ask node `") && advice.contains("http://127.0.0.1:"), "{problem}");
    assert_eq!(refused.header("retry-after"), "1");
    // The others place nothing on the drained node, and do not wait for it.
    let sandbox = post_counters(a, 4, &[]).ok(201);
    assert_eq!(sandbox["shares"].as_array().unwrap().len(), 2, "{sandbox}");
    let again = a.post("/api/v1/cluster/nodes/c/drain", &json!({}));
    again.problem(503, "node_unavailable");
}
