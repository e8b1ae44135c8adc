//! What keys do to the state, and what is asked of the server because of them.

use std::assert_matches;

use arsenal_client::Method;
use crossterm::event::KeyCode;
use serde_json::json;

use super::{
    super::{
        model::{Dialog, EVENTS_MAX, Page, Topic},
        update::Effect,
    },
    View, actors, findings,
};

fn view() -> View {
    let mut view = View::of((80, 24), &findings(), &actors());
    view.types("2");
    view.lists(&actors());
    view.effects.clear();
    view
}

#[test]
fn the_selection_stays_on_a_process_that_moves() {
    let mut view = view();
    view.press(KeyCode::Down);
    let selected = view.model.selected_id().map(str::to_owned);
    view.seconds(1);
    view.lists(&actors().into_iter().rev().collect::<Vec<_>>());
    assert_eq!(view.model.selected_id().map(str::to_owned), selected);
    assert_eq!(view.model.selected_row(), 2);

    // If it ends, the selection stays where it was.
    view.seconds(1);
    view.lists(&actors()[2..]);
    assert_eq!(view.model.selected_row(), 1);
}

#[test]
fn letters_sort_and_words_filter_on_the_server() {
    let mut view = view();
    view.types("r");
    let sorted = view.asked(Topic::Processes).remove(0).path_and_query();
    assert!(sorted.contains("sort=handled&window_ms=500"), "{sorted}");

    // While a request is on its way, no other of its kind is sent.
    view.types("/@b pay Wor");
    assert_matches!(view.asked(Topic::Processes)[..], []);
    view.lists(&[]);
    assert_eq!(view.model.data.processes.data.items.len(), 4, "an old answer is not shown");
    let filtered = view.asked(Topic::Processes).remove(0).path_and_query();
    assert!(filtered.contains("&node=b&type=Wor&name=pay"), "{filtered}");

    view.press(KeyCode::Esc);
    assert_eq!((&*view.model.filter.0, &view.model.dialog), ("", &Dialog::None));
}

#[test]
fn a_kill_is_checked_then_confirmed_then_done() {
    let mut view = view();
    view.types("k");
    let rehearsal = view.asked(Topic::Rehearsal).remove(0);
    assert!(format!("{rehearsal:?}").contains("Arsenal-Dry-Run"), "{rehearsal:?}");
    assert_eq!(view.model.dialog, Dialog::None);
    view.answers(Topic::Rehearsal, &json!({}));
    assert!(
        matches!(&view.model.dialog, Dialog::Confirm(action) if action.label() == "Kill orders")
    );

    // Only `y` kills.
    view.press(KeyCode::Enter);
    assert_matches!(view.asked(Topic::Action)[..], []);

    view.types("k");
    view.answers(Topic::Rehearsal, &json!({}));
    view.types("y");
    let kill = view.asked(Topic::Action).remove(0);
    assert_eq!(kill.method(), &Method::DELETE);
    assert_eq!(kill.path_and_query(), "/api/v1/processes/b.1.orders?mode=kill");
    view.answers(Topic::Action, &json!({ "ended": true }));
    assert!(view.screen().contains("orders was killed"));
}

#[test]
fn a_restart_says_what_is_lost_before_it_is_done() {
    let mut view = view();
    view.types("R");
    view.answers(Topic::Rehearsal, &json!({}));
    assert!(view.screen().contains("loses any state"), "{}", view.screen());
    view.types("y");
    let restart = view.asked(Topic::Action).remove(0);
    assert_eq!(restart.path_and_query(), "/api/v1/processes/b.1.orders/restart");
}

#[test]
fn the_menu_of_a_finding_has_its_steps_and_those_of_its_alert() {
    let mut view = View::of((80, 24), &findings(), &actors());
    let alert = json!({ "id": "link_cut:b-c", "finding": findings()[0] });
    view.answers(Topic::Alerts, &json!({ "firing": [alert] }));
    for (keys, method, path) in [
        ("d1", Method::DELETE, "/api/v1/cluster/faults?between=b&between=c"),
        ("d2", Method::POST, "/api/v1/health/alerts/link_cut:b-c/acknowledge"),
        ("A", Method::POST, "/api/v1/health/alerts/link_cut:b-c/acknowledge"),
        ("d3", Method::POST, "/api/v1/health/silences"),
    ] {
        view.types(keys);
        assert!(view.asked(Topic::Action).is_empty(), "{keys} has run without a question");
        view.answers(Topic::Rehearsal, &json!({}));
        assert!(view.screen().contains("Because: b does not reach c"), "{}", view.screen());
        view.types("y");
        let request = view.asked(Topic::Action).remove(0);
        assert_eq!((request.method(), &*request.path_and_query()), (&method, path));
        view.answers(Topic::Action, &json!({}));
        assert!(view.screen().contains("Done: "), "{}", view.screen());
    }
    view.types("d4");
    assert_matches!(view.asked(Topic::Rehearsal)[..], []);
}

#[test]
fn a_letter_of_a_filter_kills_nothing() {
    let mut view = view();
    view.types("k/pa");
    view.answers(Topic::Rehearsal, &json!({}));
    view.types("y");
    assert_matches!(view.asked(Topic::Action)[..], []);
    assert_eq!(view.model.filter.0, "pay");
}

#[test]
fn who_may_not_kill_learns_what_is_needed() {
    let mut view = view();
    view.types("k");
    let detail = "`process.stop` needs the role `operate`";
    view.refuses(Topic::Rehearsal, "unauthenticated", detail);
    assert_eq!(view.model.dialog, Dialog::None);
    let screen = view.screen();
    assert!(screen.contains("needs the role `operate`: start `top` with a token"), "{screen}");

    view.model.token_note = Some(String::from("ARSENAL_TOKEN is set but empty"));
    view.types("k");
    view.refuses(Topic::Rehearsal, "unauthenticated", detail);
    let screen = view.screen();
    assert!(screen.contains("`operate`: ARSENAL_TOKEN is set but empty"), "{screen}");
}

#[test]
fn a_pause_keeps_the_picture() {
    let mut view = view();
    view.types("p");
    view.effects.clear();
    view.seconds(5);
    view.happens("2026-12-24T03:00:01Z", &json!({ "kind": "split_brain" }));
    assert!(view.effects.is_empty() && view.model.data.events.is_empty());
    view.types("p");
    assert_eq!(view.model.data.events.len(), 1);
    assert_matches!(view.effects[..], [_, ..]);
}

#[test]
fn the_latest_events_of_a_long_pause_are_kept() {
    let mut view = view();
    view.types("p");
    for number in 0..=EVENTS_MAX {
        view.happens(&format!("{number:04}"), &json!({ "kind": "split_brain" }));
    }
    view.types("p");
    assert_eq!(view.model.data.events[0].at, format!("{EVENTS_MAX:04}"));
}

#[test]
fn escape_goes_back_before_it_quits() {
    let mut view = view();
    view.press(KeyCode::Enter);
    assert!(view.model.followed.is_some());
    view.refuses(Topic::Actor, "gone", "it was killed 3 s ago");
    assert!(view.screen().contains("it was killed 3 s ago"));
    view.press(KeyCode::Esc);
    assert!(view.model.followed.is_none() && !view.effects.contains(&Effect::Quit));
    view.press(KeyCode::Esc);
    assert!(view.effects.contains(&Effect::Quit));
}

#[test]
fn enter_leads_from_a_problem_to_its_process() {
    let mut view = view();
    view.types("1");
    view.press(KeyCode::Down);
    view.press(KeyCode::Enter);
    assert_eq!(view.model.followed.as_ref().map(|one| &*one.pid), Some("b.1.stuck"));
    view.types("4");
    view.press(KeyCode::End);
    view.press(KeyCode::Enter);
    assert_eq!((view.model.page, &*view.model.filter.0), (Page::Actors, "@c"));
}

#[test]
fn the_log_begins_with_the_selected_actor_and_shows_foreign_text_as_text() {
    let mut view = view();
    let selected = view.model.selected_id().unwrap().to_owned();
    view.types("l");
    let asked = view.asked(Topic::Log).remove(0).path_and_query();
    assert!(asked.contains(&format!("actor={selected}")), "{asked}");
    let line = json!({
        "at": "2026-12-24T03:00:00.000Z", "node": "b", "level": "warn", "place": "src/bank.rs:7",
        "text": "declined\u{1b}[2J",
    });
    view.answers(Topic::Log, &json!({ "data": { "lines": [line] } }));
    let screen = view.screen();
    assert!(screen.contains("declined") && !screen.contains('\u{1b}'), "{screen}");

    view.types("l");
    assert!(!view.asked(Topic::Log).remove(0).path_and_query().contains("actor="));
    view.press(KeyCode::Esc);
    assert!(!view.screen().contains("declined"));
}
