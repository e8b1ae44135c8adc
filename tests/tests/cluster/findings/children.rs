//! Findings about children of the cluster.

use serde_json::json;

use super::{until_first, until_gone};
use crate::harness::{Cluster, SANDBOXES, until};

const CHILDREN: &str = "/api/v1/supervisor/children";

#[test]
fn a_child_that_is_about_to_be_given_up_is_found_and_then_that_it_is_missing() {
    let cluster = Cluster::start_all_with(1, &["--allow-faults"]);
    let a = cluster.node("a");
    let child =
        json!({ "name": "weak", "blueprint": "fragile", "max_restarts": 3, "max_seconds": 60 });
    a.post(CHILDREN, &child).ok(201);
    let pid = || {
        let answer = a.get("/api/v1/processes/weak");
        (answer.status == 200).then(|| answer.json()["pid"].clone())
    };
    let fail = || {
        let failing = until("it runs", || pid().ok_or_else(|| String::from("no process")));
        a.post("/api/v1/processes/weak/message", &json!({ "message": "error" })).ok(200);
        // Whoever is asked to fail twice may have failed at the first time.
        until("it has failed", || {
            if pid().as_ref() == Some(&failing) { Err(failing.to_string()) } else { Ok(()) }
        });
    };
    fail();
    fail();
    let found = until_first(&cluster, "a", "restarts_short:weak");
    assert_eq!(found["numbers"]["restarts_left"], 1, "{found}");
    fail();
    fail();
    let found = until_first(&cluster, "a", "child_missing:weak");
    assert!(found["evidence"].as_str().unwrap().contains("asked to fail"), "{found}");
    a.post(&format!("{CHILDREN}/weak/restart"), &json!({})).ok(200);
    until_gone(&cluster, "a", "child_missing:weak");
}

#[test]
fn types_that_fail_under_one_supervisor_are_one_problem() {
    let cluster = Cluster::start_all_with(1, &["--allow-faults"]);
    let a = cluster.node("a");
    let children = json!([{ "blueprint": "fragile" }, { "blueprint": "tree" }]);
    let sandbox = a.post(SANDBOXES, &json!({ "name": "shop", "children": children })).ok(201);
    let listed = |query| {
        let listed = a.get(&format!("/api/v1/cluster/processes?{query}")).ok(200);
        listed["data"]["items"].as_array().unwrap().clone()
    };
    let fragile = listed("type=Fragile").remove(0);
    let mut trees = listed("type=Tree");
    trees.retain(|tree| tree["supervisor"] == fragile["supervisor"]);
    for (process, how) in [(&fragile, "error"), (&trees[0], "fail")] {
        let path = format!("/api/v1/processes/{}/message", process["pid"].as_str().unwrap());
        a.post(&path, &json!({ "message": how, "mode": "send" })).ok(200);
    }
    let found = until_first(
        &cluster,
        "a",
        &format!("failing_tree:{}", fragile["supervisor"].as_str().unwrap()),
    );
    assert_eq!(found["numbers"]["types"], 2, "{found}");
    a.delete(&format!("{SANDBOXES}/{}", sandbox["id"].as_str().unwrap())).ok(200);
    until_gone(&cluster, "a", found["id"].as_str().unwrap());
}

#[test]
fn a_child_on_the_wrong_node_is_found() {
    let mut cluster = Cluster::start(3);
    cluster.node("a").post(CHILDREN, &json!({ "name": "clock", "blueprint": "counter" })).ok(201);
    cluster.node("a").post(&format!("{CHILDREN}/clock/move"), &json!({ "node": "c" })).ok(200);
    cluster.node("a").post("/api/v1/supervisor/pause", &json!({})).ok(200);
    cluster.kill("c");
    until("another node runs it", || {
        let child = cluster.node("a").get(&format!("{CHILDREN}/clock")).ok(200);
        let runs = child["report"]["state"] == "running" && child["node"] != "c";
        if runs { Ok(()) } else { Err(child.to_string()) }
    });
    cluster.start_node("c");
    cluster.until_whole();
    let found = until_first(&cluster, "a", "child_misplaced:clock");
    assert!(
        found["evidence"].as_str().unwrap().starts_with("The child should run on c"),
        "{found}"
    );
    cluster.node("a").post("/api/v1/supervisor/resume", &json!({})).ok(200);
    until_gone(&cluster, "a", "child_misplaced:clock");
}
