//! Findings that last become alerts, of which others hear.

use serde_json::{Value, json};

use crate::harness::{Cluster, Receiver, until};

const ALERTS: &str = "/api/v1/health/alerts";

fn firing(cluster: &Cluster, by: &str) -> Vec<Value> {
    cluster.node(by).get(ALERTS).ok(200)["firing"].as_array().unwrap().clone()
}

fn assert_notified(webhooks: &Receiver, manager: &Receiver) {
    until("the webhook was repeated, and Alertmanager knows", || {
        let (hooks, managed) = (webhooks.taken(), manager.taken());
        if hooks.len() == 1 && !managed.is_empty() {
            Ok(())
        } else {
            Err(format!("{hooks:?} {managed:?}"))
        }
    });
    let hook = webhooks.taken().remove(0);
    let (head, body) = (&hook.head, hook.json());
    assert!(
        head.starts_with("post /hook?key=1 ") && head.contains("webhook-signature: v1,"),
        "{head}"
    );
    assert_eq!(
        (&body["type"], &body["data"]["id"]),
        (&json!("alert.fired"), &json!("node_down:d"))
    );
    let managed = &manager.taken()[0].json()[0];
    assert_eq!(managed["labels"]["alertname"], "ArsenalNodeDown", "{managed}");
}

#[test]
fn one_alert_for_the_cluster_outlives_the_node_that_raised_it() {
    let webhooks = Receiver::start(1);
    let manager = Receiver::start(0);
    let mut cluster = Cluster::planned(4);
    let secret = cluster.folder().join("webhook-secret");
    std::fs::write(&secret, "0123456789abcdef0123456789abcdef").unwrap();
    let (hook, manage) =
        (format!("http://{}/hook?key=1", webhooks.address), format!("http://{}", manager.address));
    let secret = secret.display().to_string();
    let further =
        ["--alert-webhook", &hook, "--alert-secret-file", &secret, "--alertmanager", &manage];
    for node in ["a", "b", "c", "d"] {
        cluster.start_node_with(node, &further);
    }
    cluster.until_whole();
    cluster.until_voters_work();
    cluster.kill("d");
    let alert = until("an alert fires on all nodes", || {
        let all = ["a", "b", "c"].map(|node| firing(&cluster, node));
        let ids = all
            .clone()
            .map(|alerts| alerts.iter().map(|one| one["id"].clone()).collect::<Vec<_>>());
        let is_one = ids.iter().all(|ids| *ids == ["node_down:d"]);
        if is_one { Ok(all[0][0].clone()) } else { Err(format!("{ids:?}")) }
    });
    assert_eq!(alert["raised_by"], "a", "{alert}");

    assert_notified(&webhooks, &manager);

    // Somebody takes care of it, and then the node that raised it ends, too.
    let path = format!("{ALERTS}/node_down%3Ad/acknowledge");
    cluster.node("b").post(&path, &json!({ "note": "new disk" })).ok(200);
    until("all know who takes care of it", || {
        let all = ["a", "b", "c"].map(|node| firing(&cluster, node));
        let is_known = |alerts: &Vec<Value>| alerts[0]["acknowledged"]["note"] == "new disk";
        if all.iter().all(is_known) { Ok(()) } else { Err(json!(all).to_string()) }
    });
    cluster.kill("a");
    until("b and c go on with the same alert, of which there is more to take care", || {
        let is_same = |node| {
            let same = firing(&cluster, node).into_iter().find(|one| one["id"] == "node_down:d");
            same.is_some_and(|same| {
                same["fired_at_ms"] == alert["fired_at_ms"]
                    && same["finding"]["nodes"] == json!(["a", "d"])
                    && same["acknowledged"].is_null()
            })
        };
        if is_same("b") && is_same("c") {
            Ok(())
        } else {
            Err(cluster.node("b").get(ALERTS).text())
        }
    });
    let told = |kind: &str| {
        let hooks = webhooks.taken().into_iter().map(|hook| hook.json());
        hooks.filter(|hook| hook["type"] == kind).count()
    };
    until("the next node notifies of the lost one", || {
        if told("alert.changed") == 1 { Ok(()) } else { Err(format!("{:?}", webhooks.taken())) }
    });
    assert_eq!(told("alert.fired"), 1, "the next node does not repeat it");
}

#[test]
fn a_silenced_alert_is_listed_and_nobody_is_notified() {
    let webhooks = Receiver::start(0);
    let mut cluster = Cluster::planned(1);
    let hook = format!("http://{}", webhooks.address);
    cluster.start_node_with("a", &["--alert-webhook", &hook]);
    cluster.until_whole();
    let a = cluster.node("a");
    let tested = a.post(&format!("{ALERTS}/test"), &json!({})).ok(200);
    assert_eq!(tested[0]["target"], format!("http://{}", webhooks.address), "{tested}");
    assert_eq!(webhooks.taken()[0].json()["type"], "test");
    let silence = json!({ "code": "custom", "minutes": 5, "reason": "inventory" });
    let silence = a.post("/api/v1/health/silences", &silence).ok(201);
    let at_once = a.request("PUT", "/api/v1/health/thresholds/alert_after_s").with_token();
    at_once.json(&json!({ "warning": 0, "critical": 0 })).send().ok(200);
    a.post("/api/v1/test/late", &json!({ "is_late": true })).ok(200);
    let alert = until("the alert is silent", || {
        let alerts = firing(&cluster, "a");
        alerts.first().cloned().ok_or_else(|| cluster.node("a").get(super::FINDINGS).text())
    });
    assert_eq!(alert["silenced_by"], silence["id"], "{alert}");
    // Another alert is not silenced, so the notifications are sent meanwhile.
    let busy = json!({ "blueprint": "stubborn", "arguments": { "how": "never_stops" } });
    a.post("/api/v1/processes", &busy).ok(201);
    let ids = || {
        let ids = webhooks.taken().into_iter().map(|hook| hook.json()["data"]["id"].to_string());
        ids.collect::<Vec<_>>()
    };
    until("the webhook hears of the other one", || {
        if ids().iter().any(|id| id.contains("stuck_handler")) {
            Ok(())
        } else {
            Err(format!("{:?}", ids()))
        }
    });
    assert!(!ids().iter().any(|id| id.contains("packing")), "{:?}", ids());
    let path = format!("/api/v1/health/silences/{}", silence["id"].as_str().unwrap());
    a.delete(&path).ok(200);
    until("the webhook hears of it", || {
        if ids().iter().any(|id| id.contains("packing")) {
            Ok(())
        } else {
            Err(format!("{:?}", ids()))
        }
    });
}
