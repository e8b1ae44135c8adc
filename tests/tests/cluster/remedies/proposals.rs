//! From a notification to an approval, and an experiment with and without a rule.

use std::fs;

use serde_json::{Value, json};

use super::{
    CHILDREN, RULES, hang, history, hurry, send, until_explained, until_helped, until_outcome,
};
use crate::harness::{Cluster, Receiver, command, until};

fn approval(proposal: &Value) -> String {
    format!("/api/v1/health/remedy-proposals/{}/approve", proposal["id"])
}

#[test]
fn a_proposal_is_for_one_process_and_needs_the_right_to_its_call() {
    let mut cluster = Cluster::planned(1);
    let receivers = [Receiver::start(0), Receiver::start(0)];
    let [hook, manager] =
        receivers.each_ref().map(|receiver| format!("http://{}", receiver.address));
    cluster.start_node_with(
        "a",
        &[
            "--allow-faults",
            "--alert-webhook",
            &hook,
            "--alertmanager",
            &manager,
            "--alert-link-url",
            "https://ops.example/",
        ],
    );
    cluster.until_whole();
    cluster.until_voters_work();
    let a = cluster.node("a");
    hurry(a, "ask", &["stuck-handler"]);
    a.post(CHILDREN, &json!({ "name": "slow", "blueprint": "stuck", "shutdown_ms": 100 })).ok(201);
    hang(a, "slow");
    let first = until_outcome(a, "stuck-handler", "proposed");
    for (receiver, place) in receivers.iter().zip(["/proposal_url", "/0/annotations/proposal_url"])
    {
        let link = until("the link is sent", || {
            receiver
                .taken()
                .iter()
                .find_map(|request| request.json().pointer(place).cloned())
                .ok_or_else(String::new)
        });
        assert_eq!(link, "https://ops.example/#/now?proposal=1");
    }
    assert_eq!(
        receivers[1].taken().pop().unwrap().json()[0]["labels"]["alertname"],
        "ArsenalRemedyProposed"
    );

    a.post("/api/v1/processes/slow/restart", &json!({})).ok(200);
    hang(a, "slow");
    let refused = a.post(&approval(&first), &json!({}));
    let reason =
        format!("the actor {} has ended or been replaced", first["process"].as_str().unwrap());
    assert!(refused.status == 409 && refused.text().contains(&reason), "{}", refused.text());

    until_outcome(a, "stuck-handler", "withdrawn");
    let second = until_outcome(a, "stuck-handler", "proposed");
    let narrow = a
        .post("/api/v1/access/tokens/narrow", &json!({ "role": "operate", "scopes": ["remedy"] }))
        .ok(201);
    assert_eq!(
        a.using(narrow["token"].as_str().unwrap()).post(&approval(&second), &json!({})).status,
        403
    );
    let approve =
        || command(&cluster, &format!("remedy approve {}", second["id"])).output().unwrap();
    let mut activity = a.events("/api/v1/cluster/events?include_activity=true&kind=changed");
    assert!(approve().status.success());
    assert!((0..20).any(|_| activity.one().data["change"]["by"] == "remedy:stuck-handler"));
    assert!(String::from_utf8(approve().stderr).unwrap().contains("was carried out as attempt"));
    assert_eq!(until_helped(a, "stuck-handler", "process.restart")["proposal"], second["id"]);
}

#[test]
fn an_experiment_recovers_only_with_the_rule_that_names_it() {
    let cluster = Cluster::start_all_with(1, &["--allow-faults"]);
    let a = cluster.node("a");
    hurry(a, "observe", &["child-given-up"]);
    a.post(CHILDREN, &json!({ "name": "clock", "blueprint": "counter", "max_restarts": 0 }))
        .ok(201);
    let run = |recovery: &str| {
        let file = json!({
            "name": "lost-clock", "duration": "2s", "limits": { "recovery": recovery },
            "faults": [{ "kind": "kill_actors", "actors": "clock", "at": "1s" }],
        });
        fs::write(cluster.folder().join("lost.json"), file.to_string()).unwrap();
        let output = command(&cluster, "experiment run lost.json --yes -o json").output().unwrap();
        let report: Value =
            serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{output:?}"));
        report["id"].as_str().unwrap().to_owned()
    };
    let rule = format!("{RULES}/child-given-up");
    send(a, "PATCH", &rule, &json!({ "experiments": ["lost-clock"], "after_s": 3 })).ok(200);
    let with = run("60s");
    until_helped(a, "child-given-up", "supervisor.restart_child");
    send(
        a,
        "PATCH",
        &rule,
        &json!({ "mode": "act", "experiments": [], "budget": { "pause_s": 0 } }),
    )
    .ok(200);
    let without = run("8s");
    until_explained(a, "child_missing:clock", "on_purpose");
    assert_eq!(history(a, "child-given-up").len(), 1);

    let compared =
        a.get(&format!("/api/v1/cluster/experiments/{with}/comparison?baseline={without}")).ok(200);
    let row =
        compared["rows"].as_array().unwrap().iter().find(|row| row["measure"] == "recover_ms");
    assert!(
        row.is_some_and(|row| row["value"].as_f64() > Some(0.0) && row["baseline"].is_null()),
        "{compared}"
    );
}
