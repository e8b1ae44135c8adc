//! One request finds all problems with processes, and no longer lists them once they have ended.

use serde_json::{Value, json};

use super::surface::{Surface, on_both};
use crate::harness::until;

fn findings(a: &Surface<'_>) -> Value {
    a.get("/cluster/findings").ok(200)
}

/// Waits until exactly these findings are listed.
#[track_caller]
fn until_found(a: &Surface<'_>, ids: &[&str]) -> Value {
    until(&format!("the findings are {ids:?}"), || {
        let answer = findings(a);
        let found = answer["findings"].as_array().unwrap();
        let found: Vec<&str> = found.iter().map(|one| one["id"].as_str().unwrap()).collect();
        if found == ids { Ok(answer) } else { Err(answer.to_string()) }
    })
}

#[test]
fn what_is_wrong_with_processes_is_found_until_it_ends() {
    on_both(|a| {
        let calm = until_found(a, &[]);
        let looked_at = &calm["looked_at"];
        assert_eq!((&looked_at["nodes"], &looked_at["missing"]), (&json!(3), &json!([])));

        let stuck = a.start("stuck", "stands still", &json!({ "hang_ms": 3_600_000 }));
        let leaky = a.start("leaky", "leaks", &json!({ "per_second": 100, "handling_ms": 1000 }));
        let paused = a.start("counter", "waits", &json!({}));
        a.post(&format!("{paused}/pause"), &json!({ "duration_ms": 600_000 })).ok(200);
        a.start("tree", "loops", &json!({ "branches": 1, "leaves": 1 }));
        for _ in 0..4 {
            let branch = until("a branch runs", || {
                let mut rows = a.list("supervisor=loops").into_iter();
                rows.find(|row| row["status"] == "running").ok_or_else(|| String::from("none"))
            });
            let branch = format!("/processes/{}", branch["pid"].as_str().unwrap());
            a.send(&branch, &json!("fail")).ok(200);
            a.until_gone(&branch);
        }
        let ids = [
            "stuck_handler:Stuck.hang",
            "mailbox_growth:Leaky",
            "crash_loop:Tree",
            "process_unwell:Counter",
        ];
        let found = until_found(a, &ids);
        for finding in found["findings"].as_array().unwrap() {
            assert_eq!(finding["nodes"], json!(["c"]), "{finding}");
            assert!(finding["since"].is_string() || finding["code"] == "process_unwell");
            for next in finding["next"].as_array().unwrap() {
                if next["method"] == "GET" {
                    let path = next["path"].as_str().unwrap().strip_prefix("/api/v1").unwrap();
                    a.get(path).ok(200);
                }
            }
        }
        let growing = until("the growth is known", || {
            let answer = findings(a);
            let growth = answer["findings"][1]["numbers"]["growth_per_s"].as_f64();
            growth.filter(|growth| *growth > 10.0).ok_or_else(|| answer.to_string())
        });
        assert!(growing < 1000.0, "{growing}");

        a.delete(&format!("{stuck}?mode=kill")).ok(200);
        a.delete(&format!("{leaky}?mode=kill")).ok(200);
        a.post(&format!("{paused}/resume"), &json!({})).ok(200);
        a.delete("/processes/loops?mode=kill").ok(200);
        until_found(a, &[]);
    });
}

#[test]
fn a_failure_is_told_until_something_takes_its_place() {
    on_both(|a| {
        a.start("fragile", "breaks", &json!({}));
        a.send("/processes/breaks", &json!("error")).ok(200);
        let found = until_found(a, &["failures:Fragile"]);
        let finding = &found["findings"][0];
        assert!(finding["evidence"].as_str().unwrap().contains("asked to fail"), "{finding}");
        let again = a.start("fragile", "works", &json!({}));
        until_found(a, &[]);
        a.delete(&again).ok(200);
    });
}
