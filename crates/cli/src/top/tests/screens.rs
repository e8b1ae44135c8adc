//! Pictures of the important states, compared with the files in `screens/`.
//! `ARSENAL_OVERWRITE=1` writes them again.

use std::{env, fs, path::Path};

use crossterm::event::KeyCode;
use serde_json::{Value, json};

use super::{super::model::Topic, View, actors, findings, process, topology};

const SIZES: [(u16, u16); 3] = [(60, 16), (80, 24), (140, 36)];

fn compare(name: &str, view: &View) {
    let name = format!("{name}-{}.txt", view.model.width);
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/top/screens").join(&name);
    let screen = view.screen();
    if env::var("ARSENAL_OVERWRITE").is_ok_and(|value| value == "1") {
        fs::write(&path, &screen).unwrap();
    }
    let expected = fs::read_to_string(&path).unwrap_or_default();
    assert!(screen == expected, "{name} differs.\n--- expected\n{expected}\n--- drawn\n{screen}");
}

fn events(view: &mut View) {
    view.happens(
        "2026-12-24T02:48:00Z",
        &json!({ "kind": "link_cut", "node": "c", "by": "token" }),
    );
    let failed = json!({ "kind": "process_failed", "type": "Fragile", "error": "asked to fail" });
    view.happens("2026-12-24T02:59:58Z", &failed);
}

fn trouble(size: (u16, u16)) -> View {
    let mut view = View::of(size, &findings(), &actors());
    events(&mut view);
    view
}

#[test]
fn trouble_comes_first() {
    for size in SIZES {
        compare("trouble", &trouble(size));
    }
}

#[test]
fn the_first_actors_are_seen_while_a_problem_is_selected() {
    let others = (0..20).map(|number| process(&format!("other-{number}"), "Other", 0, 0));
    let all: Vec<_> = actors().into_iter().chain(others).collect();
    let mut view = View::of((60, 16), &findings(), &all);
    assert!(view.screen().contains("orders"), "{}", view.screen());
    view.press(KeyCode::End);
    assert!(view.screen().contains("other-19"), "{}", view.screen());
}

#[test]
fn a_finding_without_evidence_has_no_empty_sentence() {
    let mut finding = findings()[0].clone();
    finding["evidence"] = json!("");
    let screen = View::of((80, 24), &json!([finding]), &actors()).screen();
    assert!(screen.contains("Requests to one") && !screen.contains(". Requests"), "{screen}");
}

#[test]
fn the_name_of_the_cluster_comes_before_its_state() {
    let mut view = View::new(80, 24);
    view.answers(
        Topic::Status,
        &json!({ "cluster_name": "prod", "quorum": { "verdict": "whole" } }),
    );
    assert!(view.screen().lines().next().unwrap().contains("prod: "), "{}", view.screen());
}

#[test]
fn a_calm_cluster() {
    for size in SIZES {
        compare("calm", &View::of(size, &json!([]), &actors()[3..]));
    }
}

#[test]
fn the_picture_stays_if_no_node_answers() {
    for size in SIZES {
        let mut view = trouble(size);
        view.seconds(12);
        view.is_silent(Topic::Topology);
        compare("gone", &view);
    }
}

#[test]
fn a_filter_is_typed() {
    for size in SIZES {
        let mut view = trouble(size);
        view.types("2/pay");
        // The first answer belongs to the request before the filter.
        view.lists(&actors());
        view.lists(&actors()[1..2]);
        compare("filter", &view);
    }
}

#[test]
fn a_kill_is_confirmed() {
    for size in SIZES {
        let mut view = trouble(size);
        view.types("2k");
        view.answers(Topic::Rehearsal, &json!({}));
        compare("kill", &view);
    }
}

#[test]
fn the_other_pages() {
    let mut view = trouble((80, 24));
    view.types("?");
    compare("help", &view);
    view.types("?2");
    view.press(KeyCode::Enter);
    for waiting in [1_u64, 5, 9, 12_307] {
        let mut process = actors()[0].clone();
        process["counts"]["mailbox_depth"] = json!(waiting);
        view.answers(Topic::Actor, &process);
        view.seconds(1);
    }
    compare("follow", &view);
    view.types("4");
    compare("nodes", &view);
    view.types("5");
    compare("events", &view);
    view.types("3");
    view.answers(Topic::Trees, &trees());
    compare("tree", &view);
    view.types("6");
    let alert = json!({
        "id": "x", "is_firing": true, "since": "2026-12-24T02:48:00Z", "finding": findings()[0],
        "acknowledged": { "by": "ada", "note": "new cable" },
    });
    view.answers(Topic::Alerts, &json!({ "firing": [alert], "ended": [] }));
    compare("alerts", &view);
}

fn trees() -> Value {
    let leaf = |name: &str, is_failing: bool| {
        let health = if is_failing { "critical" } else { "ok" };
        json!({
            "pid": format!("b.1.{name}"), "name": name, "type": "Worker", "kind": "worker",
            "failing": is_failing, "health": { "status": health, "reasons": ["it is stuck"] },
        })
    };
    let supervisor = json!({
        "pid": "b.1.2", "type": "Orders", "kind": "supervisor", "failing": true,
        "children_total": 2, "children": [leaf("stuck", true), leaf("fine", false)],
    });
    let root = json!({ "pid": "b.1.1", "kind": "internal", "children": [supervisor] });
    json!({ "data": { "a": { "roots": [] }, "b": { "roots": [root] } } })
}

#[test]
fn a_small_window_says_so() {
    let view = View::of((59, 16), &json!([]), &[]);
    assert!(view.screen().starts_with("This window has 59 × 16 characters.\nIt needs 60 × 16."));
}

#[test]
fn names_of_users_are_only_text() {
    let hostile = "a\u{1b}[2J\u{7}\u{202e}b\nc";
    let mut nodes = topology();
    nodes["nodes"][0]["name"] = json!(hostile);
    let mut finding = findings()[0].clone();
    for field in ["summary", "evidence", "advice", "meaning"] {
        finding[field] = json!(hostile);
    }
    let mut process = actors()[0].clone();
    for field in ["name", "node", "type", "status"] {
        process[field] = json!(hostile);
    }
    for size in SIZES {
        let mut view = View::of(size, &json!([finding]), std::slice::from_ref(&process));
        view.answers(Topic::Topology, &nodes);
        view.happens(hostile, &json!({ "kind": hostile }));
        for page in "123456".chars() {
            view.types(&page.to_string());
            let screen = view.screen();
            let is_harmful = |letter: char| letter != '\n' && letter.is_control();
            assert!(!screen.contains(is_harmful) && !screen.contains('\u{202e}'), "{screen:?}");
        }
    }
}
