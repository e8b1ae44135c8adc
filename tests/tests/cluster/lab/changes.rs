//! Changes of a sandbox, each on another node than the one that created it.

use serde_json::{Value, json};

use super::{create, on, running, until_state};
use crate::harness::{Cluster, SANDBOXES, until, until_counters, violations};

#[test]
fn a_sandbox_changes_on_any_node() {
    let cluster = Cluster::start(3);
    let [a, b, c] = ["a", "b", "c"].map(|name| cluster.node(name));
    let path = create(a, 4, &json!({ "labels": { "team": "shop" } }));
    let id = path.rsplit_once('/').unwrap().1;

    let scaled =
        b.post(&format!("{path}/scale"), &json!({ "child": "counter", "count": 7 })).ok(200);
    assert_eq!(running(&scaled), on(&[("a", 2), ("b", 3), ("c", 2)]), "{scaled}");
    b.post(&format!("{path}/scale"), &json!({ "child": "nobody", "count": 7 }))
        .problem(422, "invalid_input");

    let message = json!({ "message": { "add": 5 } });
    c.post(&format!("/api/v1/processes/{id}.counter.0/message"), &message).ok(200);
    let moved = c.post(&format!("{path}/migrate"), &json!({ "from": "a", "to": "b" })).ok(200);
    assert_eq!(running(&moved), on(&[("a", 0), ("b", 5), ("c", 2)]), "{moved}");
    let state = a.get(&format!("/api/v1/processes/{id}.counter.0/state")).ok(200);
    assert_eq!(state["state"]["count"], 5, "it has moved with its state");
    until_counters(a, &[("b", 5), ("c", 2)]);

    let paused = a.post(&format!("{path}/pause"), &json!({})).ok(200);
    assert_eq!(paused["state"], "paused");
    let call = json!({ "message": "get", "mode": "call", "timeout_ms": 300 });
    let counter = format!("/api/v1/processes/{id}.counter.1/message");
    let unanswered = c.post(&counter, &call).problem(504, "distributed_timeout");
    assert!(unanswered["detail"].as_str().unwrap().contains("the actor is paused"), "{unanswered}");
    assert_eq!(c.post(&format!("{path}/resume"), &json!({})).ok(200)["state"], "running");
    assert_eq!(c.post(&counter, &call).ok(200)["reply"], 0);

    let only = json!({ "only": format!("{id}.counter.0") });
    b.post(&format!("{path}/restart"), &only).ok(200);
    let state = a.get(&format!("/api/v1/processes/{id}.counter.0/state")).ok(200);
    assert_eq!(state["state"]["count"], 0, "it has started anew");
    b.post(&format!("{path}/restart"), &json!({ "only": "nobody" })).problem(404, "not_found");

    let listed = |query: &str| {
        let rows = c.get(&format!("{SANDBOXES}?{query}")).ok(200);
        rows["data"]["items"].as_array().unwrap().len()
    };
    assert_eq!((listed("label=team%3Dshop"), listed("label=team%3Dother")), (1, 0));
    assert_eq!((listed("state=running&name=la"), listed("state=failed")), (1, 0));

    let definition = b.get(&format!("{path}/definition")).ok(200);
    assert_eq!(
        definition["children"],
        json!([{ "blueprint": "counter", "count": 7, "arguments": {}, "nodes": null, "children": [] }])
    );
    let copy = c.post(SANDBOXES, &definition).ok(201);
    let clone = a.post(&format!("{path}/clone"), &json!({ "name": "second" })).ok(201);
    assert_eq!((&copy["name"], &clone["name"]), (&json!("lab"), &json!("second")));
    for sandbox in [id, copy["id"].as_str().unwrap(), clone["id"].as_str().unwrap()] {
        assert_eq!(b.delete(&format!("{SANDBOXES}/{sandbox}")).ok(200)["stopped"], 7);
    }
    until_counters(a, &[]);
}

#[test]
fn a_sandbox_ends_when_its_time_is_over() {
    let cluster = Cluster::start(2);
    let (a, b) = (cluster.node("a"), cluster.node("b"));
    let short = create(a, 2, &json!({ "time_to_live_s": 2 }));
    let long = create(a, 2, &json!({ "time_to_live_s": 30 }));
    let extend = |body: &Value| b.post(&format!("{long}/extend"), body);
    let before = b.get(&long).ok(200)["expires_at"].clone();
    let extended = extend(&json!({ "time_to_live_s": 3600 })).ok(200);
    assert!(extended["expires_at"].as_str() > before.as_str(), "{extended}");
    assert_eq!(extend(&json!({ "forever": true })).ok(200)["expires_at"], Value::Null);
    assert_eq!(violations(&extend(&json!({})).problem(422, "invalid_input")).len(), 1);
    until("it is gone", || {
        let answer = b.get(&short);
        if answer.status == 404 { Ok(()) } else { Err(answer.text()) }
    });
    until_state(b, &long, "running");
    until_counters(a, &[("a", 1), ("b", 1)]);
}

#[test]
fn processes_go_where_the_definition_says() {
    let cluster = Cluster::start_all_with(3, &["--label", "disk=ssd"]);
    let a = cluster.node("a");
    let packed = create(a, 5, &json!({ "placement_strategy": "pack" }));
    let counts = running(&until_state(a, &packed, "running"));
    assert_eq!(counts.iter().filter(|(_, count)| *count == 5).count(), 1, "{counts:?}");
    let labelled = create(a, 3, &json!({ "node_labels": { "disk": "ssd" } }));
    until_state(a, &labelled, "running");
    let children = json!([
        { "blueprint": "counter", "count": 2, "nodes": ["b"] },
        { "blueprint": "ticker", "nodes": ["c"], "children": [{ "blueprint": "counter", "count": 2 }] },
    ]);
    let explicit = json!({ "name": "x", "children": children, "placement_strategy": "explicit" });
    let explicit = a.post(SANDBOXES, &explicit).ok(201);
    let explicit = format!("{SANDBOXES}/{}", explicit["id"].as_str().unwrap());
    let explicit = until_state(a, &explicit, "running");
    assert_eq!(running(&explicit), on(&[("a", 0), ("b", 2), ("c", 1)]));
    assert_eq!(explicit["shares"][2]["report"]["actors"], 3, "with those below the ticker");

    let refused = |body| violations(&a.post(SANDBOXES, &body).problem(422, "invalid_input"));
    let counter = json!([{ "blueprint": "counter" }]);
    assert_eq!(
        refused(json!({ "name": "x", "children": counter, "placement_strategy": "explicit" })),
        ["body children /children/0/nodes"]
    );
    let deep = json!([{ "blueprint": "counter", "children": [{ "blueprint": "nothing" }] }]);
    assert_eq!(
        refused(json!({ "name": "x", "children": deep, "limits": { "memory_mib": 64 } })),
        ["body children /children/0/children/0/blueprint", "body limits /limits/memory_mib"]
    );
    let nowhere = json!({ "name": "x", "children": counter, "node_labels": { "disk": "tape" } });
    a.post(SANDBOXES, &nowhere).problem(409, "conflict");
}
