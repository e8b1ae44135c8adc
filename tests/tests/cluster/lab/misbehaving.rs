//! Processes of sandboxes that fail, panic or take too much. The nodes answer all the while.

use std::time::Duration;

use serde_json::{Value, json};

use super::{create, until_state};
use crate::harness::{Cluster, SANDBOXES, stays, until, until_counters, violations};

/// Checks that all nodes are healthy for a moment.
fn assert_healthy(cluster: &Cluster) {
    stays("all nodes answer", Duration::from_millis(500), || {
        for name in cluster.names() {
            let status = cluster.node(&name).get("/healthz").status;
            if status != 200 {
                return Err(format!("{name}: {status}"));
            }
        }
        Ok(())
    });
}

#[test]
fn failed_processes_are_restarted_as_asked() {
    let cluster = Cluster::start_all_with(2, &["--allow-faults"]);
    let (a, b) = (cluster.node("a"), cluster.node("b"));
    let fragile = |restart: Value| {
        let children = json!([{ "blueprint": "fragile" }, { "blueprint": "counter", "count": 2 }]);
        let body = json!({ "name": "x", "nodes": ["a"], "children": children, "restart": restart });
        let sandbox = a.post(SANDBOXES, &body).ok(201);
        sandbox["id"].as_str().unwrap().to_owned()
    };
    let fail = |id: &str| {
        let path = format!("/api/v1/processes/{id}.fragile.0/message");
        until("it can be reached", || {
            let answer = b.post(&path, &json!({ "message": "panic" }));
            if answer.status == 200 { Ok(()) } else { Err(answer.text()) }
        });
    };
    let report = |id: &str, wanted: &dyn Fn(&Value) -> bool| {
        until("the report shows it", || {
            let sandbox = b.get(&format!("{SANDBOXES}/{id}")).ok(200);
            let report = &sandbox["shares"][0]["report"];
            if wanted(report) { Ok(report.clone()) } else { Err(sandbox.to_string()) }
        })
    };
    let one = fragile(json!({ "strategy": "one_for_one", "max_restarts": 2, "max_seconds": 60 }));
    let all = fragile(json!({ "strategy": "one_for_all" }));
    let never = fragile(json!({}));
    let pid = |id: &str| b.get(&format!("/api/v1/processes/{id}.counter.0")).ok(200)["pid"].clone();
    let before = [&one, &all].map(|id| pid(id));
    for id in [&one, &all, &never] {
        fail(id);
    }
    for id in [&one, &all] {
        let report = report(id, &|report| report["restarts"] == 1 && report["running"] == 3);
        assert!(report["last_error"].as_str().unwrap().contains("asked to panic"), "{report}");
    }
    assert_eq!(pid(&one), before[0], "only the failed one is restarted");
    assert_ne!(pid(&all), before[1], "all are restarted");
    report(&never, &|report| report["running"] == 2);
    until_state(b, &format!("{SANDBOXES}/{never}"), "degraded");

    fail(&one);
    report(&one, &|report| report["restarts"] == 2 && report["running"] == 3);
    fail(&one);
    let over = report(&one, &|report| report["running"] == 0);
    assert!(over["gave_up"].as_str().unwrap().contains("more than 2 restarts in 60 s"), "{over}");
    let again = b.post(&format!("{SANDBOXES}/{one}/restart"), &json!({})).ok(200);
    assert_eq!(again["shares"][0]["report"]["running"], 3, "{again}");
    assert_healthy(&cluster);
}

#[test]
fn limits_hold() {
    let cluster = Cluster::start_all_with(2, &["--allow-faults"]);
    let a = cluster.node("a");
    let many =
        create(a, 9, &json!({ "nodes": ["a"], "limits": { "actors": 5 }, "best_effort": true }));
    // On a busy machine, it is degraded before that, because its processes have not started yet.
    until("the sandbox names its limit", || {
        let reason = until_state(a, &many, "degraded")["reason"].to_string();
        if reason.contains("more than 5 actors") { Ok(()) } else { Err(reason) }
    });
    until_counters(a, &[]);

    let slow = create(a, 1, &json!({ "nodes": ["a"], "limits": { "messages_per_second": 20 } }));
    let load = json!({ "message": { "add": 1 }, "rate": 500, "duration_s": 2 });
    a.post(&format!("{slow}/load"), &load).ok(201);
    let report = a.get(&format!("{slow}/report?wait_ms=5000")).ok(200);
    assert_eq!((&report["state"], &report["sent"]), (&json!("done"), &json!(1000)));
    let id = slow.rsplit_once('/').unwrap().1;
    let handled = a.get(&format!("/api/v1/processes/{id}.counter.0")).ok(200);
    let handled = handled["counts"]["handled"].as_u64().unwrap();
    assert!(handled < 500, "{handled} messages within two seconds");

    let leaky = json!({ "name": "x", "nodes": ["a"], "limits": { "mailbox": 100 },
        "children": [{ "blueprint": "leaky" }] });
    let leaky = a.post(SANDBOXES, &leaky).ok(201);
    let leaky = format!("{SANDBOXES}/{}", leaky["id"].as_str().unwrap());
    let leaky = until_state(a, &leaky, "degraded");
    assert!(leaky["reason"].as_str().unwrap().contains("messages waited"), "{leaky}");
    assert_healthy(&cluster);
}

#[test]
fn what_cannot_be_created_says_why() {
    let cluster = Cluster::start(2);
    let a = cluster.node("a");
    let body = |blueprint: &str, count: u32| json!({ "name": "x", "children": [{ "blueprint": blueprint, "count": count }] });
    let panicked = a.post(SANDBOXES, &body("panicking", 1)).problem(409, "conflict");
    assert!(panicked["detail"].as_str().unwrap().contains("it cannot start"), "{panicked}");
    let children = vec![json!({ "blueprint": "counter", "count": 10_000 }); 10];
    let many = a.post(SANDBOXES, &json!({ "name": "x", "children": children }));
    let many = many.problem(422, "invalid_input");
    assert_eq!(violations(&many), ["body children /children"], "100,000 are too many");
    let two = std::thread::scope(|scope| {
        let both = ["a", "b"].map(|name| {
            let (node, body) = (cluster.node(name), body("counter", 2));
            scope.spawn(move || node.post(SANDBOXES, &body).ok(201)["id"].clone())
        });
        both.map(|one| one.join().unwrap())
    });
    assert_ne!(two[0], two[1], "a name need not be unique");
    until_counters(a, &[("a", 2), ("b", 2)]);
    assert_healthy(&cluster);
}
