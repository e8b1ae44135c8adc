//! Rules are checked, kept, and bound to the rights of their authors.

use serde_json::{Value, json};

use super::{RULES, send};
use crate::harness::Cluster;

#[test]
fn all_mistakes_of_a_rule_are_named_at_once() {
    let cluster = Cluster::start(1);
    let rule = json!({
        "when": { "code": "mailbox_growth", "detector": "late_orders" }, "mode": "act",
        "steps": [
            { "call": "process.restart" },
            { "call": "process.restrat" },
            { "call": "cluster.resolve_partition" },
            { "call": "process.stop", "arguments": { "pid": "$process", "mode": "gently" } },
            { "call": "process.stop", "arguments": { "pid": "worker@$node" } },
        ],
        "undo": { "call": "process.list" },
    });
    let refused = send(cluster.node("a"), "PUT", &format!("{RULES}/wrong"), &rule).json();
    let pointers: Vec<_> = refused["violations"]
        .as_array()
        .unwrap()
        .iter()
        .map(|it| it["pointer"].as_str().unwrap())
        .collect();
    assert_eq!(
        pointers.join(" "),
        "/when/detector /mode /budget/attempts /steps/1/call /steps/2/call /steps/3/arguments/mode /steps/4/arguments /undo/call"
    );
    for (code, words) in
        [("tool-failed", "did you mean `tool_failed`"), ("deadlock", "/steps/0/arguments/name")]
    {
        let rule = json!({ "when": { "code": code }, "steps": [{ "call": "tool.restart" }] });
        let refused = send(cluster.node("a"), "PUT", &format!("{RULES}/wrong"), &rule).text();
        assert!(refused.contains(words), "{refused}");
    }
}

#[test]
fn a_rule_is_in_the_backup_and_ends_with_the_token_of_its_author() {
    let cluster = Cluster::start(1);
    let (a, path) = (cluster.node("a"), format!("{RULES}/a-rule"));
    let rules = || a.get(RULES).ok(200)["rules"].as_array().unwrap().clone();
    assert_eq!(rules().iter().map(|it| &it["rule"]["mode"]).collect::<Vec<_>>(), ["observe"; 8]);
    let token = a
        .post(
            "/api/v1/access/tokens/ops",
            &json!({ "role": "admin", "scopes": ["remedy", "supervisor"] }),
        )
        .ok(201);
    let ops = a.using(token["token"].as_str().unwrap());
    let rule = |call| json!({ "when": { "detector": "late_orders" }, "steps": [{ "call": call }] });
    assert_eq!(send(&ops, "PUT", &path, &rule("process.restart")).status, 403);
    assert_eq!(
        send(&ops, "PATCH", &format!("{RULES}/deadlock"), &json!({ "mode": "act" })).status,
        403
    );
    let set = send(&ops, "PUT", &path, &rule("supervisor.rebalance")).ok(200);
    send(a, "PUT", "/api/v1/health/remedy-pause", &json!({ "reason": "moving" })).ok(200);

    let mut backup = a.read("/api/v1/supervisor/backup").ok(200);
    backup["records"].as_array_mut().unwrap().retain(|it| it["kind"] == "remedy");
    a.delete(&path).ok(200);
    assert_eq!(a.delete("/api/v1/health/remedy-pause").ok(200)["paused"], Value::Null);
    assert_eq!(ops.post("/api/v1/supervisor/restore", &backup).status, 403);
    a.post("/api/v1/supervisor/restore", &backup).ok(200);
    assert_eq!((&rules()[0], &a.get(RULES).ok(200)["paused"]["reason"]), (&set, &json!("moving")));

    a.delete("/api/v1/access/tokens/ops").ok(200);
    assert!(rules()[0]["blocked"].as_str().unwrap().contains("was revoked"));
    assert_eq!(send(a, "PATCH", &path, &json!({})).ok(200)["blocked"], Value::Null);
}
