//! New sandboxes that do not start, and processes that move.

use std::time::Duration;

use arsenal_cluster::node::Node;
use serde_json::{Value, json};
use tokio::{
    join,
    time::{Instant, sleep},
};

use super::{Lab, PATIENCE, SANDBOXES, definition};
use crate::{
    simulated::{answer, http_request},
    stage::Request,
};

fn add(lab: &mut Lab, slot: usize, process: &str, number: u32) {
    let path = format!("/api/v1/processes/{process}/message");
    lab.ok(slot, &Request::post(path, json!({ "message": { "add": number } })));
}

fn count(lab: &mut Lab, process: &str) -> Value {
    lab.ok(0, &Request::get(format!("/api/v1/processes/{process}/state")))["state"]["count"].clone()
}

#[test]
fn a_process_moves_with_its_state_and_its_waiting_messages() {
    let mut lab = Lab::start();
    let children = json!([{ "blueprint": "counter", "count": 100, "nodes": ["b"] }]);
    let id = lab.create(0, definition(1, &json!({ "children": children })));
    let change = |lab: &mut Lab, verb: &str, body: Value| {
        lab.ok(0, &Request::post(format!("{SANDBOXES}/{id}/{verb}"), body))
    };
    lab.pass(Duration::from_secs(1));
    let names = [0, 99].map(|number| format!("{id}.counter.{number}"));
    for name in &names {
        add(&mut lab, 0, name, 100);
    }
    change(&mut lab, "pause", json!({}));
    for number in 1..=5 {
        for name in &names {
            add(&mut lab, 0, name, number);
        }
    }
    change(&mut lab, "migrate", json!({ "from": "b", "to": "c" }));
    assert_eq!(lab.processes(), [0, 0, 100], "the answer waits for the move");
    change(&mut lab, "resume", json!({}));
    lab.until("all messages were handled, each once", |lab| {
        names.iter().all(|name| count(lab, name) == 115)
    });
}

#[test]
fn a_process_that_moves_makes_way_for_its_successor() {
    let mut lab = Lab::start();
    let children = json!([{ "blueprint": "brood", "arguments": { "size": 2, "start_ms": 500 }, "nodes": ["b"] }]);
    let id = lab.create(0, definition(1, &json!({ "children": children })));
    let name = json!({ "pid": format!("{id}.brood.0"), "name": "only", "class": "strict" });
    lab.pass(Duration::from_secs(1));
    let register = move |node: &Node| {
        let context = node.parts().own_context(PATIENCE);
        async move { context.invoke::<Value>("registry.register", &name).await }
    };
    lab.0.ask(1, PATIENCE, register).unwrap().unwrap();
    let migrate =
        Request::post(format!("{SANDBOXES}/{id}/migrate"), json!({ "from": "b", "to": "c" }));
    lab.ask(0, &migrate.within(Duration::from_millis(400)));
    // The successor is in its `pre_start`, where it would register the name.
    assert_eq!(lab.processes(), [0, 1, 0]);
    let holders = lab.ok(2, &Request::get("/api/v1/registry?name=only"));
    assert_eq!(holders["data"]["items"], json!([]));
    let left = lab.ok(0, &Request::get("/api/v1/cluster/processes?type=Brood&node=b"));
    assert_eq!(left["data"]["items"].as_array().map(Vec::len), Some(1), "{left}");
    lab.until("it has moved", |lab| lab.processes() == [0, 0, 1]);
}

#[test]
fn a_sandbox_whose_request_ends_before_its_start_is_withdrawn() {
    let mut lab = Lab::start();
    let slow = json!({ "blueprint": "brood", "arguments": { "start_ms": 5_000 }, "nodes": ["c"] });
    let children = json!([{ "blueprint": "counter", "count": 6 }, slow]);
    let request = Request::post(SANDBOXES, definition(1, &json!({ "children": children })));
    let answer = lab.ask(0, &request.within(Duration::from_secs(1)));
    assert_eq!(answer.code(), "distributed_timeout", "{}", answer.body);
    lab.pass(Duration::from_secs(10));
    assert_eq!(lab.processes(), [0; 3]);
    assert_eq!(lab.ok(1, &Request::get(SANDBOXES))["data"]["items"], json!([]));
}

#[test]
fn a_node_that_leaves_during_a_start_is_unavailable_and_has_no_conflict() {
    let mut lab = Lab::start();
    let children = json!([{ "blueprint": "brood", "arguments": { "start_ms": 300 } }]);
    let definition = definition(1, &json!({ "nodes": ["a"], "children": children }));
    let request = http_request(&Request::post(SANDBOXES, definition));
    let create_and_leave = |node: &Node| {
        let creating = answer(node, request);
        let leaving = node.leave_within(PATIENCE);
        let leaving_later = async {
            sleep(Duration::from_millis(200)).await;
            leaving.await;
        };
        async { join!(creating, leaving_later).0 }
    };
    let refusal = lab.0.ask(0, PATIENCE, create_and_leave).unwrap();
    assert_eq!(refusal.code(), "node_unavailable", "{}", refusal.body);
    assert_eq!(refusal.body["failures"][0]["node"], "a", "{}", refusal.body);
}

/// The node ends only after it has answered, and refuses all changes until then.
#[test]
fn a_node_that_leaves_does_not_wait_for_a_share_that_it_will_not_start() {
    let mut lab = Lab::start();
    let id = lab.create(1, definition(1, &json!({ "nodes": ["b"] })));
    let report = Request::get(format!("/api/v1/cluster/nodes/a/sandbox-shares/{id}"));
    let request = http_request(&report);
    let leaves_after = Duration::from_millis(200);
    let ask_and_leave = |node: &Node| {
        let asking = answer(node, request);
        let leaving = node.leave_within(PATIENCE);
        let timed_answer = async {
            let asked_at = Instant::now();
            let refusal = asking.await;
            (refusal, asked_at.elapsed())
        };
        let leaving_later = async move {
            sleep(leaves_after).await;
            leaving.await;
        };
        async { join!(timed_answer, leaving_later).0 }
    };
    let (refusal, virtual_time) = lab.0.ask(0, PATIENCE, ask_and_leave).unwrap();
    assert_eq!(refusal.code(), "node_unavailable", "{}", refusal.body);
    assert!((leaves_after..leaves_after * 2).contains(&virtual_time), "{virtual_time:?}");
}
