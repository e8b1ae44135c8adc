//! Traces and profiles over two clusters.

use std::process::Command;

use arsenal_test_support::skip;
use serde_json::json;

use super::{Site, lines, relayed, typed};
use crate::harness::{PROGRAM, until};

/// Returns the program with a clock that is 5 s behind.
fn behind() -> Option<String> {
    // `faketime` itself would stay between the test and the node.
    let library = Command::new("faketime")
        .args(["-m", "now", "printenv", "LD_PRELOAD"])
        .output()
        .ok()?
        .stdout;
    Some(format!(
        "LD_PRELOAD='{}' FAKETIME=-5 DONT_FAKE_MONOTONIC=1 {PROGRAM}",
        String::from_utf8(library).ok()?.trim()
    ))
}

#[test]
fn a_request_through_clusters_whose_clocks_are_five_seconds_apart_is_one_trace() {
    let Some(late) = behind() else { return skip("a trace over two clocks", "faketime") };
    let [mut shop, mut depot] = ["shop", "depot"].map(Site::planned);
    depot.start(&late, "");
    shop.start(PROGRAM, &(depot.table() + "changes = true"));
    for (cluster, blueprint) in [("shop", "courier"), ("depot", "relay")] {
        let post =
            |path, body| relayed(shop.node(), cluster, "POST", path).json(&body).send().ok(201);
        post("/api/v1/processes", json!({ "blueprint": blueprint, "name": "worker" }));
        post("/api/v1/processes/worker/trace", json!({}));
    }
    let path = "/api/v1/processes/worker/message";
    let errand = json!([[depot.node().address(), depot.node().token(), path], { "message": { "ask": "bolts" }, "mode": "call" }]);
    shop.node().post(path, &json!({ "message": { "post": errand }, "mode": "call" })).ok(200);
    let joined = until("both handlers end", || {
        let joined = shop.node().read("/api/v1/clusters/trace").ok(200);
        if joined.to_string().matches(r#""handled""#).count() == 2 {
            Ok(joined)
        } else {
            Err(joined.to_string())
        }
    });
    let mut steps = lines(&joined["events"], &["cluster", "kind", "message"]);
    // A handler goes on after its reply, so only these have an order.
    steps.retain(|step| !step.contains("replied") && step != "depot handled ask");
    assert_eq!(
        steps,
        [
            "shop sent post",
            "shop received post",
            "shop sent ask",
            "depot received ask",
            "shop handled post"
        ]
    );
    let events = joined["events"].as_array().unwrap();
    assert!(events.iter().all(|event| event["trace_id"] == events[0]["trace_id"]));
    assert_eq!(
        (&events[2]["pid"], &events[3]["parent_span_id"]),
        (&events[1]["pid"], &events[1]["span_id"])
    );
    assert!(
        joined["sessions"][1]["clock_ahead_us"].as_i64().unwrap().abs_diff(-5_000_000) < 500_000,
        "{joined}"
    );
    let file = shop.node().read("/api/v1/clusters/trace/export").text();
    assert!(file.contains(r#""shop/a""#) && file.contains(r#""depot/a""#), "{file}");
}

#[test]
fn a_merged_profile_has_the_cluster_as_its_first_frame() {
    let [mut shop, mut depot] = ["shop", "depot"].map(Site::planned);
    depot.start(PROGRAM, "");
    shop.start(PROGRAM, &(depot.table() + "changes = true"));
    for site in [&shop, &depot] {
        site.node()
            .post("/api/v1/processes", &json!({ "blueprint": "relay", "name": "worker" }))
            .ok(201);
        site.node()
            .post("/api/v1/processes/worker/message", &json!({ "message": { "rest": 60_000 } }))
            .ok(200);
        let (code, text) = typed(
            &shop.cluster,
            &format!("profile create --kind waits --duration-ms 700 --cluster {}", site.name),
        );
        assert_eq!(code, 0, "{text}");
        if site.name == "shop" {
            let merged = shop.node().post("/api/v1/clusters/profiles", &json!({})).ok(201);
            let last_note = merged["notes"].as_array().unwrap().last().unwrap();
            assert_eq!(last_note, "Cluster `depot` has no profile, and is left out.");
        }
    }
    // These clusters have profiles, but no trace.
    shop.node().read("/api/v1/clusters/trace").problem(404, "not_found");
    shop.node().post("/api/v1/processes/worker/trace", &json!({})).ok(201);
    let notes = json!(["Cluster `depot` has no trace, and is left out."]);
    assert_eq!(shop.node().read("/api/v1/clusters/trace").ok(200)["notes"], notes);
    assert_eq!(
        shop.node().read("/api/v1/clusters/trace/export").ok(200)["metadata"]["notes"],
        notes
    );
    let not_hexadecimal = format!("/api/v1/clusters/trace?trace_id={}", "z".repeat(32));
    shop.node().read(&not_hexadecimal).problem(422, "invalid_input");
    let dry_run = |arguments: &str| {
        typed(&shop.cluster, &format!("clusters merge-profiles --dry-run {arguments}")).0
    };
    assert_eq!([dry_run("--profiles depot"), dry_run("--profiles nowhere")], [0, 3]);
    let merged = shop.node().post("/api/v1/clusters/profiles", &json!({})).ok(201);
    assert_eq!(lines(&merged["nodes"], &["cluster", "node"]), ["shop a", "depot a"]);
    let (_, folded) = typed(
        &shop.cluster,
        &format!("profile export {} --format folded", merged["id"].as_str().unwrap()),
    );
    assert!(folded.contains("shop;a;Relay") && folded.contains("depot;a;Relay"), "{folded}");
}
