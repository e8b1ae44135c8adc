//! Children on several nodes that restart together.

use std::time::Duration;

use serde_json::{Value, json};

use super::Lab;
use crate::stage::Request;

const CHILDREN: &str = "/api/v1/supervisor/children";
const GROUP: &str = "/api/v1/supervisor/groups/shop";
const NAMES: [&str; 3] = ["first", "second", "third"];

fn set(strategy: &str, children: &[&str]) -> Request {
    Request {
        method: "PUT",
        ..Request::post(GROUP, json!({ "strategy": strategy, "children": children }))
    }
}

/// Starts a group with one child on each node.
fn lab(strategy: &str) -> Lab {
    let mut lab = Lab::start();
    for (name, node) in NAMES.into_iter().zip(["a", "b", "c"]) {
        lab.ok(0, &Request::post(CHILDREN, json!({ "name": name, "blueprint": "fragile" })));
        lab.ok(0, &Request::post(format!("{CHILDREN}/{name}/move"), json!({ "node": node })));
    }
    lab.ok(0, &set(strategy, &NAMES));
    lab.pass(Duration::from_secs(2));
    lab
}

fn pids(lab: &mut Lab) -> [Value; 3] {
    NAMES.map(|name| {
        let child = lab.ok(0, &Request::get(format!("{CHILDREN}/{name}")));
        assert_eq!(child["report"]["state"], "running", "{child}");
        child["report"]["pid"].clone()
    })
}

/// Returns for each child if an event gives it another process. Checks that the group comes to rest.
fn replaced(lab: &mut Lab, event: impl FnOnce(&mut Lab)) -> [bool; 3] {
    let before = pids(lab);
    event(lab);
    lab.pass(Duration::from_secs(6));
    let after = pids(lab);
    lab.pass(Duration::from_secs(3));
    assert_eq!(pids(lab), after);
    [0, 1, 2].map(|index| before[index] != after[index])
}

fn fail_second(lab: &mut Lab) {
    lab.ok(0, &Request::post("/api/v1/processes/second/message", json!({ "message": "panic" })));
}

#[test]
fn a_failure_restarts_the_children_that_the_strategy_names() {
    let mut lab = lab("rest_for_one");
    assert_eq!(replaced(&mut lab, fail_second), [false, true, true]);
    lab.ok(1, &set("one_for_all", &NAMES));
    lab.pass(Duration::from_secs(1));
    assert_eq!(replaced(&mut lab, fail_second), [true; 3]);
    lab.ok(2, &Request { method: "DELETE", ..Request::get(GROUP) });
    assert_eq!(replaced(&mut lab, fail_second), [false, true, false]);
}

#[test]
fn a_lost_node_is_a_failure_but_a_move_or_a_request_is_none() {
    let mut lab = lab("one_for_all");
    for (verb, body) in
        [("restart", json!({})), ("move", json!({ "node": "c" })), ("move", json!({ "node": "b" }))]
    {
        let request = Request::post(format!("{CHILDREN}/second/{verb}"), body);
        assert_eq!(
            replaced(&mut lab, |lab| drop(lab.ok(0, &request))),
            [false, true, false],
            "{verb}"
        );
    }
    assert_eq!(replaced(&mut lab, |lab| lab.0.world_mut().kill(1)), [true; 3]);
}

#[test]
fn a_child_that_is_terminated_and_started_again_has_not_failed() {
    let mut lab = lab("one_for_all");
    let again = |lab: &mut Lab| {
        lab.ok(0, &Request { method: "DELETE", ..Request::get(format!("{CHILDREN}/second")) });
        lab.pass(Duration::from_secs(1));
        lab.ok(0, &Request::post(CHILDREN, json!({ "name": "second", "blueprint": "fragile" })));
    };
    assert_eq!(replaced(&mut lab, again), [false, true, false]);
    assert_eq!(replaced(&mut lab, fail_second), [true; 3]);
}

#[test]
fn a_group_is_checked_and_is_part_of_a_backup() {
    let mut lab = lab("one_for_all");
    let refused = lab.ask(0, &set("one_for_one", &["first", "first", "nobody"]));
    assert_eq!(refused.body["violations"].as_array().map(Vec::len), Some(3), "{}", refused.body);
    let groups = Request::get("/api/v1/supervisor/groups");
    let (before, backup) =
        (lab.ok(0, &groups), lab.ok(0, &Request::get("/api/v1/supervisor/backup")));
    assert_eq!(before, json!([{ "name": "shop", "strategy": "one_for_all", "children": NAMES }]));
    lab.ok(0, &Request { method: "DELETE", ..Request::get(GROUP) });
    assert_eq!(lab.ok(0, &groups), json!([]));
    lab.ok(0, &Request::post("/api/v1/supervisor/restore", backup));
    assert_eq!(lab.ok(0, &groups), before);
}
