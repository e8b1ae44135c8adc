//! Load and faults in sandboxes, and the comparison of two runs by their reports alone.

use serde_json::{Value, json};

use super::create;
use crate::harness::{Client, Cluster};

fn run(on: &Client, path: &str, name: &str) -> Value {
    let load = json!({ "message": "get", "rate": 50, "duration_s": 1, "run": name });
    on.post(&format!("{path}/load"), &load).ok(201);
    on.get(&format!("{path}/report?run={name}&wait_ms=9000")).ok(200)
}

#[test]
fn two_versions_are_compared_by_their_reports() {
    let cluster = Cluster::start(2);
    let (a, b) = (cluster.node("a"), cluster.node("b"));
    let [old, new] = [(); 2].map(|()| create(a, 4, &json!({})));
    let before = run(a, &old, "old");
    assert_eq!(
        (&before["sent"], &before["replied"], &before["failed"], &before["processes"]),
        (&json!(200), &json!(200), &json!(0), &json!(4)),
        "{before}"
    );
    assert_eq!(before["state"], "done");
    // The new version is slower: here, because its messages are delayed.
    let slow = json!({ "kind": "delay", "delay_ms": 40, "duration_ms": 60_000 });
    let slow = b.post(&format!("{new}/faults"), &slow).ok(201);
    assert_eq!(slow["faults"].as_array().unwrap().len(), 2, "{slow}");
    run(b, &new, "new");
    let old_id = old.rsplit_once('/').unwrap().1;
    let compared = a.get(&format!("{new}/report?run=new&baseline={old_id}/old")).ok(200);
    let ratio = compared["baseline"]["p50_ratio"].as_f64().unwrap();
    assert!(ratio > 3.0, "{compared}");
    assert!(compared["p50_ms"].as_f64().unwrap() >= 40.0, "{compared}");

    a.get(&format!("{old}/report?run=nothing")).problem(404, "not_found");
    let unknown = json!({ "message": "nonsense" });
    a.post(&format!("{old}/load"), &unknown).problem(422, "invalid_input");
    a.post(&format!("{old}/load"), &json!({ "message": "get", "to": "nobody" }))
        .problem(404, "not_found");
}

#[test]
fn faults_concern_one_sandbox_alone() {
    let cluster = Cluster::start(2);
    let a = cluster.node("a");
    let restart = json!({ "restart": { "strategy": "one_for_one", "max_restarts": 100 } });
    let [hurt, spared] = [(); 2].map(|()| create(a, 4, &restart));
    let lossy = json!({ "kind": "drop", "percent": 50, "duration_ms": 60_000 });
    a.post(&format!("{hurt}/faults"), &lossy).ok(201);
    for (path, timeout_ms) in [(&hurt, 500), (&spared, 5_000)] {
        let load = json!({
            "message": "get", "rate": 20, "duration_s": 2, "timeout_ms": timeout_ms, "run": "x",
        });
        a.post(&format!("{path}/load"), &load).ok(201);
    }
    let killed = a.post(&format!("{hurt}/faults"), &json!({ "kind": "kill" })).ok(201);
    assert_eq!(killed["faults"][0]["actors"], 1, "{killed}");
    let [hurt, spared] =
        [&hurt, &spared].map(|path| a.get(&format!("{path}/report?wait_ms=9000")).ok(200));
    assert!(hurt["failed"].as_u64().unwrap() > 20, "{hurt}");
    assert!(
        hurt["faults"].as_array().unwrap().iter().any(|fault| fault["kind"] == "kill"),
        "{hurt}"
    );
    assert_eq!((&spared["failed"], &spared["replied"]), (&json!(0), &json!(160)), "{spared}");
    let cut = json!({ "kind": "cut", "between": ["a", "b"] });
    let cut =
        a.post(&format!("{}/faults", create(a, 2, &json!({}))), &cut).problem(409, "conflict");
    assert!(cut["detail"].as_str().unwrap().contains("more than this sandbox"), "{cut}");
}
