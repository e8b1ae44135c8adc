//! Long operations over HTTP: any node finds a run, and says what it knows when the node of the run is gone.

use serde_json::{Value, json};

use crate::harness::Cluster;

/// Starts a run on a node through node a, and returns its address.
fn start(cluster: &Cluster, on: &str, steps: u64) -> String {
    let path = format!("/api/v1/test/nodes/{on}/slow-counts");
    let started = cluster.node("a").post(&path, &json!({ "steps": steps }));
    let id = started.ok(202)["id"].as_str().unwrap().to_owned();
    assert_eq!(started.header("location"), format!("../../../operations/runs/{id}"));
    format!("/api/v1/operations/runs/{id}")
}

fn look(cluster: &Cluster, through: &str, address: &str) -> Value {
    cluster.node(through).request("GET", address).with_token().send().ok(200)
}

fn assert_is_lost(run: &Value, why: &str) {
    assert_eq!((&run["state"], &run["ran"]), (&json!("lost"), &json!("unknown")), "{run}");
    assert!(run["error"]["detail"].as_str().unwrap().contains(why), "{run}");
}

#[test]
fn any_node_follows_and_cancels_a_run_and_a_killed_node_leaves_it_unknown() {
    let mut cluster = Cluster::start(3);
    let short = start(&cluster, "b", 3);
    let ended = look(&cluster, "c", &format!("{short}?wait_ms=30000"));
    assert_eq!((&ended["state"], &ended["result"]), (&json!("succeeded"), &json!({ "steps": 3 })));
    let reader = cluster.node("c").request("GET", &short).send();
    reader.problem(401, "unauthenticated");

    let cancelled = start(&cluster, "b", 100_000);
    let run = cluster.node("c").post(&format!("{cancelled}/cancel"), &json!({})).ok(200);
    assert_eq!((&run["state"], &run["ran"]), (&json!("cancelled"), &json!("yes")), "{run}");
    assert_eq!(run["progress"]["step"], "counting on node b");

    let (doomed, survivor) = (start(&cluster, "b", 100_000), start(&cluster, "c", 100_000));
    let running = "/api/v1/operations/runs?state=running";
    assert_eq!(look(&cluster, "a", running)["total"], 2);
    cluster.kill("b");
    assert_is_lost(&look(&cluster, "a", &format!("{doomed}?wait_ms=30000")), "node `b`");
    cluster.until_seen("c", "b", &["down"]);
    assert_is_lost(&look(&cluster, "c", &doomed), "node `b` is down");
    let listed = look(&cluster, "c", running);
    assert_eq!((&listed["total"], &listed["unanswered"]), (&json!(1), &json!(["b"])));
    assert_eq!(look(&cluster, "a", &survivor)["state"], "running");

    cluster.start_node("b");
    cluster.until_whole();
    assert_is_lost(&look(&cluster, "a", &doomed), "node `b` was restarted");

    cluster.node("c").post("/api/v1/cluster/nodes/c/drain", &json!({})).ok(200);
    assert_eq!(
        look(&cluster, "c", &survivor)["state"],
        "cancelled",
        "a node that leaves ends its runs"
    );
}
