//! The limits on labels, bytes and actors.

use arsenal_cluster::{
    node::Node,
    sandbox::{LABEL_BYTES_MAX, LABELS_MAX},
};
use arsenal_core::limits::RECORD_BYTES_MAX;
use serde_json::{Map, Value, json};

use super::{Lab, SANDBOXES, definition, delete, record, scale};
use crate::stage::Request;

fn broods(count: u32, arguments: &Value) -> Value {
    json!([{ "blueprint": "brood", "count": count, "arguments": arguments }])
}

#[test]
fn a_sandbox_that_is_too_large_is_refused_before_anything_starts() {
    let mut lab = Lab::start();
    let labels = |count: usize| -> Map<String, Value> {
        (0..count)
            .map(|number| (format!("{number:02}"), json!("v".repeat(LABEL_BYTES_MAX - 2))))
            .collect()
    };
    let padded = |count, bytes: usize| broods(count, &json!({ "padding": "p".repeat(bytes) }));
    for (more, said) in [
        (json!({ "labels": labels(LABELS_MAX + 1) }), "65 labels"),
        (json!({ "labels": { "k": "v".repeat(LABEL_BYTES_MAX) } }), "1025 bytes"),
        (json!({ "node_labels": labels(LABELS_MAX + 1) }), "65 labels"),
        (json!({ "children": padded(1, RECORD_BYTES_MAX) }), "a record of"),
        (json!({ "children": padded(1, RECORD_BYTES_MAX), "best_effort": true }), "a record of"),
        (json!({ "children": padded(1_000, 100_000) }), "bytes of arguments"),
    ] {
        let refused = lab.ask(0, &Request::post(SANDBOXES, definition(1, &more)));
        assert_eq!(refused.code(), "invalid_input", "{said}");
        assert!(refused.body.to_string().contains(said), "{}", refused.body);
        assert_eq!(lab.processes(), [0; 3]);
    }
    lab.create(0, definition(1, &json!({ "labels": labels(LABELS_MAX) })));
}

#[test]
fn larger_records_of_an_earlier_release_work_but_do_not_grow() {
    let mut lab = Lab::start();
    let large = json!({ "labels": { "k": "v".repeat(600_000) } });
    let ids = ["b-00000001", "b-00000002"];
    for id in ids {
        lab.put(id, &record(id, ["b", "c"], &large));
    }
    lab.until("they run", |lab| lab.processes() == [0, 4, 4]);
    // `b` has both, and cannot send them at once.
    let node = |node: &Node| {
        let context = node.parts().own_context(super::PATIENCE);
        async move { context.invoke::<Value>("sandbox.list", &json!({})).await }
    };
    let all = lab.0.ask(0, super::PATIENCE, node).unwrap().unwrap();
    assert_eq!(all["data"]["items"].as_array().map(Vec::len), Some(2), "{}", all["failures"]);
    assert_eq!(lab.ask(0, &scale(ids[0], 9)).code(), "invalid_input");
    lab.ok(0, &scale(ids[0], 2));
    let to_a = json!({ "from": "b", "to": "a" });
    lab.ok(0, &Request::post(format!("{SANDBOXES}/{}/migrate", ids[0]), to_a));
    lab.ok(0, &delete(ids[1]));
    lab.until("one is left", |lab| lab.processes() == [1, 0, 1]);
}

#[test]
fn the_actors_of_a_sandbox_are_counted_when_they_start() {
    let mut lab = Lab::start();
    let limited = |count| {
        let children = broods(count, &json!({ "size": 9 }));
        definition(1, &json!({ "nodes": ["b"], "limits": { "actors": 20 }, "children": children }))
    };
    let refused = lab.ask(0, &Request::post(SANDBOXES, limited(3)));
    assert!(refused.body["detail"].to_string().contains("more than 20 actors"), "{}", refused.body);
    assert_eq!(lab.processes(), [0; 3]);

    let id = lab.create(0, limited(2));
    let restart = Request::post(format!("{SANDBOXES}/{id}/restart"), json!({}));
    assert_eq!(lab.ok(0, &restart)["state"], "running", "it has exactly as many as it may");
    let grow = Request::post(
        format!("/api/v1/processes/{id}.brood.0/message"),
        json!({ "message": "grow" }),
    );
    lab.ok(0, &grow);
    let found = lab.until_found();
    // The regular count would say how many it had.
    assert!(found["evidence"].to_string().contains("would have more than 20"), "{found}");
    assert_eq!(lab.processes(), [0; 3]);
    lab.restart_as_advised(&found);
    assert_eq!((lab.processes(), lab.findings()), ([0, 2, 0], Vec::new()));
}

#[test]
fn scaling_beyond_the_limit_of_actors_is_refused_and_changes_nothing() {
    let mut lab = Lab::start();
    let id = lab.create(0, definition(2, &json!({ "nodes": ["b"], "limits": { "actors": 3 } })));
    let refused = lab.ask(0, &scale(&id, 4)).body;
    assert!(refused["violations"].to_string().contains("`limits.actors` is 3"), "{refused}");
    assert_eq!(lab.processes(), [0, 2, 0]);
    assert_eq!(lab.ok(0, &scale(&id, 3))["state"], "running");
}

#[test]
fn the_actors_of_a_node_are_counted_when_they_start() {
    let mut lab = Lab::with(|_, builder| builder.max_actors(100)).started();
    let small = lab.create(0, definition(5, &json!({ "nodes": ["b"] })));
    let children = broods(1, &json!({ "size": 29 }));
    let id = lab.create(0, definition(1, &json!({ "nodes": ["b"], "children": children })));
    let scaled = lab.ok(0, &scale(&id, 10_000));
    assert!(scaled["reason"].to_string().contains("maximum of 100 actors"), "{}", scaled["reason"]);
    assert_eq!((lab.processes(), lab.state(&small)), ([0, 5, 0], json!("running")));
    let found = lab.until_found();
    assert_eq!(found["id"], format!("sandbox_stopped:{id}"));
    lab.ok(0, &scale(&id, 3));
    lab.restart_as_advised(&found);
    assert_eq!((lab.processes(), lab.findings()), ([0, 8, 0], Vec::new()));

    let process = |size: u32| {
        let body = json!({ "node": "b", "blueprint": "brood", "arguments": { "size": size } });
        Request::post("/api/v1/processes", body)
    };
    let refused = lab.ask(0, &process(5));
    assert!(refused.body["detail"].to_string().contains("--max-actors"), "{}", refused.body);
    lab.ok(0, &process(4));
}
