//! Each built-in rule: its condition is caused, it acts, the finding goes, and the record says so.

use std::time::Duration;

use serde_json::json;

use super::{
    CHILDREN, FINDINGS, RULES, hang, history, hurry, send, start_on, tell, until_child,
    until_explained, until_helped, until_outcome,
};
use crate::harness::{Client, Cluster, Process, stays, until};

#[test]
fn actors_children_and_components_are_restarted() {
    let mut cluster = Cluster::planned(3);
    cluster.start_node_with("a", &["--allow-faults"]);
    cluster.start_node_with("b", &["--allow-faults"]);
    let line = format!("TEST_MAILER=1 exec {} --allow-faults", cluster.command_line("c"));
    let _c = Process::start_line(&line, cluster.folder(), "c");
    cluster.until_whole();
    cluster.until_voters_work();
    let a = cluster.node("a");
    hurry(a, "act", &["deadlock", "child-given-up", "failed-component"]);
    start_on(a, "b", &json!({ "name": "slow", "blueprint": "stuck" }));
    hang(a, "slow");
    a.post(CHILDREN, &json!({ "name": "weak", "blueprint": "fragile", "max_restarts": 0 })).ok(201);
    tell(a, "weak", &json!("error"));
    for (name, node) in [("one", "b"), ("two", "c")] {
        a.post("/api/v1/processes", &json!({ "blueprint": "asking", "name": name, "node": node }))
            .ok(201);
    }
    // The pause lets `two` ask before it can reply.
    a.post("/api/v1/processes/two/pause", &json!({})).ok(200);
    tell(a, "two", &json!({ "ask": "one" }));
    tell(a, "one", &json!({ "ask": "two" }));
    a.post("/api/v1/processes/two/resume", &json!({})).ok(200);
    assert_eq!(until_helped(a, "deadlock", "process.restart")["target"], "Asking@b");

    until_explained(a, "stuck_handler:Stuck.hang", "as in a rolling restart");
    // A remedy waits only briefly for the stack, and the first one of a node takes long on a busy machine.
    until("the node has read its symbols", || {
        let process = a.get("/api/v1/processes/slow").ok(200);
        let has_frames = process["stack"]["waits"][0]["frames"][0].is_object();
        if has_frames { Ok(()) } else { Err(process.to_string()) }
    });
    hurry(a, "act", &["stuck-handler"]);
    assert_eq!(until_helped(a, "failed-component", "tool.restart")["target"], "mailer@c");
    assert_eq!(
        until_helped(a, "child-given-up", "supervisor.restart_child")["target"],
        "child:weak"
    );
    let attempt = until_helped(a, "stuck-handler", "process.restart");
    assert_eq!(attempt["target"], "child:slow");
    assert_eq!(attempt["finding"]["stack"]["waits"][0]["pid"], attempt["process"], "{attempt}");
    let audit = a.read("/api/v1/access/audit?by=remedy:stuck-handler").ok(200);
    let entries = audit["data"]["items"].as_array().unwrap();
    assert_eq!(
        entries.iter().map(|entry| &entry["outcome"]).collect::<Vec<_>>(),
        ["ok", "begun"],
        "{audit}"
    );
    assert_eq!(
        [&entries[0]["request_id"], &entries[0]["arguments"]["pid"]],
        [&attempt["request_id"], &attempt["process"]]
    );
}

#[test]
fn nothing_is_done_while_half_of_a_type_hangs() {
    let cluster = Cluster::start_all_with(1, &["--allow-faults"]);
    let a = cluster.node("a");
    for number in 0..6 {
        a.post("/api/v1/processes", &json!({ "blueprint": "stuck", "name": format!("s{number}") }))
            .ok(201);
    }
    hurry(a, "act", &["stuck-handler"]);
    send(a, "PATCH", &format!("{RULES}/stuck-handler"), &json!({ "after_s": 3 })).ok(200);
    (0..3).for_each(|number| hang(a, &format!("s{number}")));
    until_explained(a, "stuck_handler:Stuck.hang", "3 of 6 actors of the type Stuck");
    stays("nothing is done", Duration::from_secs(6), || {
        history(a, "stuck-handler").pop().map_or(Ok(()), |entry| Err(entry.to_string()))
    });

    // The one that still hangs does not count against the restart of another.
    a.post("/api/v1/processes/s0/restart", &json!({ "timeout_ms": 1 })).ok(200);
    assert_eq!(until_outcome(a, "stuck-handler", "helped")["target"], "Stuck@a");
}

#[test]
fn a_misplaced_child_goes_back() {
    let mut cluster = Cluster::start(3);
    hurry(cluster.node("a"), "act", &["misplaced-child"]);
    start_on(cluster.node("a"), "c", &json!({ "name": "clock", "blueprint": "counter" }));
    cluster.node("a").post("/api/v1/supervisor/pause", &json!({})).ok(200);
    cluster.kill("c");
    until_child(cluster.node("a"), "clock", |node| node != "c");
    cluster.start_node("c");
    until_explained(cluster.node("a"), "child_misplaced:clock", "state");
    until_helped(cluster.node("a"), "misplaced-child", "supervisor.resume");
    until_child(cluster.node("a"), "clock", |node| node == "c");
}

/// Returns the paths of the replacements that the findings offer. The whole text would not do: a finding that begins
/// after a replacement lists that request among its recent changes.
fn offered_replacements(node: &Client) -> Vec<String> {
    let report = node.get(FINDINGS).ok(200);
    let findings = report["findings"].as_array().unwrap();
    findings
        .iter()
        .flat_map(|finding| finding["next"].as_array().unwrap())
        .filter(|offer| offer["operation"] == "voter.replace")
        .map(|offer| offer["path"].as_str().unwrap().to_owned())
        .collect()
}

#[test]
fn a_lost_voter_is_replaced_and_a_strict_child_keeps_its_state() {
    let mut cluster = Cluster::planned(4);
    for name in cluster.names() {
        cluster.start_with_voters(&name, "a,b,c");
    }
    cluster.until_whole();
    cluster.until_voters_work();
    let a = cluster.node("a");
    start_on(a, "b", &json!({ "name": "stock", "blueprint": "counter", "class": "strict" }));
    tell(a, "stock", &json!({ "add": 7 }));
    let pid = a.get("/api/v1/processes/stock").ok(200)["pid"].clone();
    let refused = a.post("/api/v1/cluster/nodes/c/replace-voter", &json!({ "spare": "d" }));
    assert!(refused.text().contains("`c` is not down"), "{}", refused.text());
    hurry(a, "act", &["lost-voter"]);

    cluster.kill("c");
    let a = cluster.node("a");
    until_explained(a, "node_down:c", "there is no spare");
    assert_eq!(offered_replacements(a), ["/api/v1/cluster/nodes/c/replace-voter"]);
    // A spare that is named need not have run for a minute.
    let mut rule = a.get(&format!("{RULES}/lost-voter")).ok(200);
    rule["steps"][0]["arguments"] = json!({ "node": "$node", "spare": "d" });
    send(a, "PUT", &format!("{RULES}/lost-voter"), &rule).ok(200);
    assert_eq!(until_outcome(a, "lost-voter", "helped").get("error"), None);
    assert_eq!(offered_replacements(a), [""; 0]);
    assert_eq!(a.get("/api/v1/processes/stock").ok(200)["pid"], pid);
    assert_eq!(a.read("/api/v1/processes/stock/state").ok(200)["state"]["count"], 7);

    // Only with the vote of d can b decide.
    cluster.kill("a");
    until("b and d decide", || {
        let answer = send(cluster.node("b"), "PUT", "/api/v1/health/remedy-pause", &json!({}));
        if answer.status == 200 { Ok(()) } else { Err(answer.text()) }
    });
    cluster.start_with_voters("c", "a,b,c");
    cluster.until_seen("b", "c", &["up"]);
    assert_eq!(
        cluster.node("b").get("/api/v1/cluster/partitions").ok(200)["quorum"]["expected"],
        json!(["a", "b", "d"])
    );
}
