//! Findings about actors that wait for each other, and about names with two processes.

use serde_json::{Value, json};

use super::{FINDINGS, until_first, until_gone};
use crate::harness::{Cluster, until};

const PROCESSES: &str = "/api/v1/processes";
const FAULTS: &str = "/api/v1/cluster/faults";

fn start(cluster: &Cluster, node: &str, blueprint: &str, name: &str, arguments: &Value) -> String {
    let body =
        json!({ "blueprint": blueprint, "name": name, "node": node, "arguments": arguments });
    cluster.node(node).post(PROCESSES, &body).ok(201)["pid"].as_str().unwrap().to_owned()
}

fn ask(cluster: &Cluster, who: &str, whom: &str) {
    let path = format!("{PROCESSES}/{who}/message");
    let body = json!({ "message": { "ask": whom }, "mode": "send" });
    cluster.node("a").post(&path, &body).ok(200);
}

#[test]
fn actors_that_wait_for_each_other_are_found_over_all_nodes() {
    let cluster = Cluster::start(3);
    let one = start(&cluster, "a", "asking", "one", &json!({}));
    let two = start(&cluster, "b", "asking", "two", &json!({}));
    let three = start(&cluster, "c", "asking", "three", &json!({}));
    let to_all = |action: &str| {
        for pid in [&one, &two, &three] {
            cluster.node("a").post(&format!("{PROCESSES}/{pid}/{action}"), &json!({})).ok(200);
        }
    };
    // Each asks the next one, whose handler asks before it can reply. The pause keeps the messages in that order.
    to_all("pause");
    for (who, whom) in [("one", "two"), ("two", "three"), ("three", "one")] {
        ask(&cluster, who, whom);
    }
    to_all("resume");
    let locked = until("the deadlock is found", || {
        let answer = cluster.node("b").get(FINDINGS).ok(200);
        let first = &answer["findings"][0];
        if first["code"] == "deadlock" { Ok(first.clone()) } else { Err(answer.to_string()) }
    });
    assert_eq!(locked["nodes"], json!(["a", "b", "c"]), "{locked}");
    assert_eq!(locked["processes"], json!([one, two, three]), "{locked}");
    let evidence = locked["evidence"].as_str().unwrap();
    assert!(
        evidence.contains(&format!("Asking {one} in `ask` → Asking {two} in `ask`")),
        "{locked}"
    );
    // The suggested way out works.
    let kill = &locked["next"][1];
    assert_eq!(kill["operation"], "process.stop", "{locked}");
    cluster.node("a").delete(kill["path"].as_str().unwrap()).ok(200);
    until_gone(&cluster, "b", locked["id"].as_str().unwrap());
}

#[test]
fn an_actor_that_asks_itself_is_found_and_one_that_is_only_slow_is_not() {
    let cluster = Cluster::start(1);
    let alone = start(&cluster, "a", "asking", "alone", &json!({}));
    start(&cluster, "a", "asking", "waiting", &json!({}));
    start(&cluster, "a", "stubborn", "busy", &json!({ "how": "never_stops" }));
    ask(&cluster, "alone", "alone");
    ask(&cluster, "waiting", "alone");
    let locked = until_first(&cluster, "a", &format!("deadlock:{alone}"));
    assert_eq!(locked["processes"], json!([alone]), "{locked}");
    assert!(locked["summary"].as_str().unwrap().contains("waits for itself"), "{locked}");
}

#[test]
fn a_name_with_two_processes_is_found_until_the_younger_one_ends() {
    let cluster = Cluster::start_all_with(3, &["--allow-faults"]);
    let a = cluster.node("a");
    for other in ["b", "c"] {
        let cut = json!({ "between": ["a", other], "duration_ms": 20_000 });
        a.post(FAULTS, &cut).ok(201);
    }
    cluster.until_seen("b", "a", &["down", "partitioned"]);
    let older = start(&cluster, "a", "counter", "older", &json!({}));
    let younger = start(&cluster, "b", "stuck", "younger", &json!({ "hang_ms": 3_600_000 }));
    let register = |node: &str, pid: &str| {
        let path = format!("{PROCESSES}/{pid}/names");
        cluster.node(node).post(&path, &json!({ "name": "boss" })).ok(201);
    };
    register("a", &older);
    register("b", &younger);
    // The cuts end by themselves.
    cluster.until_whole();
    let found = until_first(&cluster, "c", "names_in_conflict:boss");
    assert_eq!(found["processes"], json!([younger, older]), "{found}");
    cluster.node("c").delete(found["next"][1]["path"].as_str().unwrap()).ok(200);
    until_gone(&cluster, "c", "names_in_conflict:boss");
}
