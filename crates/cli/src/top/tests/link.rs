//! The node that is asked ends, hangs or comes back.

use std::{assert_matches, time::Duration};

use arsenal_client::{About, Answer, Error};
use serde_json::json;

use super::{
    super::{
        model::Topic,
        update::{Effect, Message},
    },
    View, actors, findings,
};

#[test]
fn another_node_is_asked_and_nothing_is_lost() {
    let mut view = View::of((80, 24), &findings(), &actors());
    view.seconds(1);
    view.effects.clear();
    view.is_silent(Topic::Status);
    let next = String::from("http://127.0.0.1:4001");
    assert!(view.effects.contains(&Effect::Connect(next.clone())), "{:?}", view.effects);
    assert!(!view.asked(Topic::Status).is_empty(), "the next node is asked at once");
    assert_eq!(view.model.data.findings.all.len(), 2);
    assert!(view.screen().contains("a does not answer"));

    let about = About { node: String::from("b"), ..About::default() };
    let answer = Ok(Answer { value: br#"{"quorum":{"verdict":"majority"}}"#.to_vec(), about });
    view.send(Message::Answer { topic: Topic::Status, server: next, answer });
    let screen = view.screen();
    assert!(screen.contains("from b") && screen.contains("b answers instead of a"), "{screen}");
}

#[test]
fn a_proxy_without_its_node_is_left_too() {
    let mut view = View::of((80, 24), &json!([]), &[]);
    view.effects.clear();
    view.answer(Topic::Status, Err(Error::Unexpected(String::from("502 Bad Gateway"))));
    let next = String::from("http://127.0.0.1:4001");
    assert!(view.effects.contains(&Effect::Connect(next)), "{:?}", view.effects);
}

#[test]
fn if_no_node_answers_they_are_asked_once_a_second() {
    let mut view = View::of((80, 24), &json!([]), &[]);
    for _ in 0..3 {
        view.effects.clear();
        view.is_silent(Topic::Status);
    }
    assert_matches!(view.asked(Topic::Status)[..], []);
    view.send(Message::Time(view.model.now + Duration::from_millis(900)));
    assert_matches!(view.asked(Topic::Status)[..], []);
    view.seconds(1);
    assert_eq!(view.asked(Topic::Status).len(), 1);
}

#[test]
fn events_go_on_where_they_ended() {
    let mut view = View::of((80, 24), &json!([]), &[]);
    view.happens("2026-12-24T03:00:00Z", &json!({ "kind": "split_brain" }));
    view.effects.clear();
    view.send(Message::StreamEnded);
    let watched = |view: &View| {
        let effects = view.effects.iter();
        let watched = effects.filter(|effect| matches!(effect, Effect::Watch(_)));
        format!("{:?}", watched.collect::<Vec<_>>())
    };
    assert_eq!(watched(&view), "[]", "a stream that ends at once is not opened in a loop");
    view.seconds(2);
    assert!(watched(&view).contains("2026-12-24T03:00:00Z"), "{}", watched(&view));
}

#[test]
fn answers_of_a_node_that_was_given_up_do_not_count() {
    let mut view = View::of((80, 24), &json!([]), &[]);
    let old = view.model.link.server().to_owned();
    view.is_silent(Topic::Status);
    let answer = Ok(Answer { value: b"{}".to_vec(), about: About::default() });
    view.send(Message::Answer { topic: Topic::Topology, server: old, answer });
    assert_eq!(view.model.data.topology.nodes.len(), 3);
    assert!(view.model.link.lost.is_some());
}
