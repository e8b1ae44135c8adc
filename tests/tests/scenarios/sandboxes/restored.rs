//! Records that come from another cluster, or cannot be read.

use std::time::Duration;

use serde_json::json;

use super::{Lab, SANDBOXES, delete, record};
use crate::stage::Request;

const ID: &str = "x-00000001";

fn assert_runs(lab: &mut Lab, id: &str) {
    lab.until("it runs", |lab| lab.state(id) == "running" && lab.findings().is_empty());
    assert_eq!(lab.processes().iter().sum::<usize>(), 4);
    lab.ok(0, &delete(id));
    assert_eq!(lab.processes(), [0; 3]);
}

#[test]
fn a_sandbox_of_another_cluster_runs_on_the_nodes_of_this_one() {
    let mut lab = Lab::start();
    for loss in ["hold", "reschedule", "fail"] {
        lab.put(ID, &record(ID, ["x", "y"], &json!({ "on_node_loss": loss })));
        assert_runs(&mut lab, ID);
    }
    // The nodes of the other cluster had these names, and later generations.
    lab.put("a-00000001", &record("a-00000001", ["a", "b"], &json!({})));
    assert_runs(&mut lab, "a-00000001");
}

#[test]
fn processes_that_are_bound_to_unknown_nodes_are_a_finding_whose_advice_works() {
    let mut lab = Lab::start();
    let children = json!([{ "blueprint": "brood", "count": 4, "nodes": ["x", "y"] }]);
    for (number, (nodes, more, code)) in (1..).zip([
        (["x", "b"], json!({}), "sandbox_lost"),
        (["x", "y"], json!({ "nodes": ["x", "y"] }), "sandbox_lost"),
        (
            ["x", "y"],
            json!({ "placement_strategy": "explicit", "children": children }),
            "sandbox_lost",
        ),
        (
            ["x", "y"],
            json!({ "nodes": ["x", "y"], "on_node_loss": "reschedule" }),
            "sandbox_stopped",
        ),
    ]) {
        let id = &format!("x-0000000{number}");
        lab.put(id, &record(id, nodes, &more));
        lab.pass(Duration::from_secs(6));
        assert_eq!(lab.until_found()["code"], code, "{more}");
        for finding in lab.findings() {
            lab.restart_as_advised(&finding);
        }
        assert_runs(&mut lab, id);
    }
}

#[test]
fn a_process_that_does_not_start_is_a_finding_with_every_restart_strategy() {
    let mut lab = Lab::start();
    let below =
        json!([{ "blueprint": "brood", "count": 4, "children": [{ "blueprint": "unknown" }] }]);
    let unknown = json!([{ "blueprint": "unknown", "count": 4 }]);
    let tireless = json!({ "strategy": "one_for_one", "max_restarts": 1000, "max_seconds": 1 });
    for (number, (more, cause)) in (1..).zip([
        (json!({ "children": unknown }), "no blueprint `unknown`"),
        (json!({ "children": below }), "no blueprint `unknown`"),
        (json!({ "children": unknown, "restart": tireless }), "no blueprint `unknown`"),
        (json!({ "isolation": "process" }), "cannot start separate processes"),
        (json!({ "isolation": "process", "restart": tireless }), "cannot start separate processes"),
    ]) {
        let id = &format!("x-0000000{number}");
        lab.put(id, &record(id, ["x", "y"], &more));
        lab.until("it is placed again", |lab| {
            lab.findings().iter().all(|finding| finding["code"] != "sandbox_lost")
        });
        let finding = lab.until_found();
        assert_eq!(finding["code"], "sandbox_stopped", "{more}");
        let evidence = finding["evidence"].as_str().unwrap();
        assert!(evidence.contains(cause), "{evidence}");
        lab.ok(0, &delete(id));
        lab.until("the finding is gone", |lab| lab.findings().is_empty());
    }
}

#[test]
fn the_finding_of_a_failed_start_ends_when_the_process_runs() {
    let mut lab = Lab::start();
    let brood = |start_ms: u64| {
        let child =
            json!({ "blueprint": "brood", "count": 4, "arguments": { "start_ms": start_ms } });
        record("a-00000001", ["a", "b"], &json!({ "children": [child] }))
    };
    lab.put("a-00000001", &brood(30_000));
    let finding = lab.until_found();
    assert!(finding["evidence"].as_str().unwrap().contains("did not start within"), "{finding}");
    lab.put("a-00000001", &brood(0));
    lab.pass(Duration::from_secs(3));
    assert_eq!(lab.processes(), [0; 3], "the strategy `never` starts nothing again");
    lab.restart_as_advised(&finding);
    assert_runs(&mut lab, "a-00000001");
}

#[test]
fn processes_migrate_from_an_unknown_node() {
    let mut lab = Lab::start();
    lab.put(ID, &record(ID, ["x", "y"], &json!({ "nodes": ["x", "y"] })));
    for (from, to) in [("x", "a"), ("y", "c")] {
        lab.ok(
            0,
            &Request::post(format!("{SANDBOXES}/{ID}/migrate"), json!({ "from": from, "to": to })),
        );
    }
    assert_eq!(lab.processes(), [2, 0, 2]);
    assert_runs(&mut lab, ID);
}

#[test]
fn a_record_that_cannot_be_read_is_deleted_like_any_other() {
    let mut lab = Lab::start();
    let of_another = record("a-00000009", ["a", "b"], &json!({}));
    for (name, value) in [(ID, json!({ "x": 1 })), ("bad", json!(null)), ("a-00000001", of_another)]
    {
        lab.put(name, &value);
        lab.ok(1, &delete(name));
        lab.until("it is gone", |lab| (0..3).all(|slot| lab.record(slot, name).is_none()));
        assert_eq!(lab.ask(1, &delete(name)).code(), "not_found");
    }
}
