//! Actors that fail.

use serde_json::json;

use super::agent::{Investigation, says};
use crate::nodes::{Nodes, until};

#[test]
fn a_poison_message_is_named() {
    let nodes = Nodes::with_incident("poison_message");
    let _load = nodes.load(1, 200, |visitor, _| visitor.notify(&["nobody"]));
    Investigation::begin(
        &nodes,
        0,
        "crash_loop",
        &["an address has no domain", "mailer.rs:", "It failed while handling `post`"],
    );
}

#[test]
fn messages_that_a_crash_discards_are_counted() {
    let nodes = Nodes::with_incident("vanishing_messages");
    nodes.visitor(0).notify(&[&["nobody"], &["ann@example.com"; 20][..]].concat());
    let words = ["closed the connection", "Lost with the mailbox: 20 messages"];
    Investigation::begin(&nodes, 0, "failures", &words);
    until("Arsenal's own line about the failure is in the log of the type", || {
        says(&nodes.get(0, "/api/v1/cluster/logs?type=Mailer"), &["a process failed"])
    });
    until("a message that never came has a row", || {
        let table = nodes.get(0, "/api/v1/cluster/messages?type=Mailer");
        table["data"]["messages"]
            .as_array()
            .unwrap()
            .iter()
            .any(|row| row["message"] == "deliver" && row["handled"] == 0)
    });
}

#[test]
fn the_last_lines_and_messages_of_a_dead_actor_are_one_step_away() {
    let nodes = Nodes::with_incident("silent_death");
    let _load = nodes.load(1, 300, |visitor, _| visitor.notify(&["ann@example.com", "nobody"]));
    let mut investigation = Investigation::begin(&nodes, 0, "crash_loop", &["giving up"]);
    let history =
        investigation.first_step_shows(&["has locked our account", "nobody", "notice.post"]);
    assert!(!says(&history, &["hunter2"]), "{history}");
}

#[test]
fn a_supervisor_that_stops_does_not_hide_the_failure_below_it() {
    let nodes = Nodes::with_incident("silent_death");
    assert!(
        nodes
            .visitor(0)
            .send("POST /offices", &json!({ "addresses": ["ann@example.com", "nobody"] }))
    );
    Investigation::begin(
        &nodes,
        0,
        "failures",
        &["giving up", "Its supervisor Office then stopped, which also ended Mailer"],
    );
}
