//! The sample of the tests in this folder that `cargo test` runs: one real cluster, from its start
//! to its end.

#[cfg(test)]
#[expect(dead_code, unused_imports, reason = "the other tests in this folder use it all")]
mod harness;

use serde_json::json;

#[cfg(test)]
use crate::harness::{Cluster, until};

#[test]
fn three_processes_form_a_cluster_that_outlives_one_of_them() {
    let mut cluster = Cluster::start(3);
    until_answered_by(&cluster, 3);

    cluster.kill("c");
    cluster.until_seen("a", "c", &["down"]);
    until_answered_by(&cluster, 2);

    cluster.start_node("c");
    cluster.until_whole();
    until_answered_by(&cluster, 3);
    cluster.node("c").post("/api/v1/test/count-on-all", &json!({})).ok(200);

    cluster.terminate("b");
    cluster.until_seen("a", "b", &["left"]);
}

/// Waits until so many of the three nodes answer a request to all.
#[cfg(test)]
fn until_answered_by(cluster: &Cluster, count: u8) {
    until(&format!("{count} nodes answer"), || {
        let answer = cluster.node("a").get("/api/v1/cluster/processes").ok(200);
        let is_expected = answer["nodes"] == json!({ "asked": 3, "answered": count });
        if is_expected { Ok(()) } else { Err(answer.to_string()) }
    });
}
