//! Upgrades and outages of nodes.

use std::fs;

use super::agent::{Investigation, says};
use crate::nodes::{Nodes, until};

const NEXT_RELEASE: (&str, &str) = ("NEXT_RELEASE", "1");

fn fill_wishlists(nodes: &Nodes, product: &str) {
    for list in 0..12 {
        until("the wish is stored", || nodes.visitor(0).wish(list, product));
    }
}

#[test]
fn a_message_that_older_nodes_cannot_read_is_named() {
    let mut nodes = Nodes::troubled(&[]);
    nodes.restart(0, &[NEXT_RELEASE, ("INCIDENT", "new_message")]);
    let _load = nodes.load(1, 200, |visitor, _| visitor.notify(&["ann@example.com"]));
    let words = [
        "Messages of Mailer cannot be read",
        "Post(Notice",
        "a started as webshop 2.0.0 instead of webshop 1.0.0",
    ];
    Investigation::begin(&nodes, 1, "messages_failing", &words);
}

#[test]
fn a_state_that_the_next_version_cannot_read_is_named_before_the_last_node_restarts() {
    let mut nodes = Nodes::troubled(&[]);
    fill_wishlists(&nodes, "tea");
    for node in [2, 1] {
        nodes.restart(node, &[NEXT_RELEASE, ("INCIDENT", "new_state_field")]);
    }
    let words =
        ["wishlist", "missing field `currency`", "If a rolling upgrade is in progress, stop it"];
    Investigation::begin(&nodes, 0, "state_lost", &words);
}

#[test]
fn writes_that_are_discarded_after_a_frozen_node_are_named() {
    let nodes = Nodes::troubled(&[]);
    fill_wishlists(&nodes, "tea");
    nodes.signal(2, "-STOP");
    fill_wishlists(&nodes, "cake");
    nodes.signal(2, "-CONT");
    Investigation::begin(&nodes, 0, "state_lost", &["wishlist ran twice", "discarded"]);
}

#[test]
fn entities_that_end_with_a_killed_node_are_counted_once() {
    let mut nodes = Nodes::troubled(&[]);
    fill_wishlists(&nodes, "tea");
    let listed = nodes.get(0, "/api/v1/cluster/processes?node=c&name=wishlist/*");
    let doomed = listed["data"]["items"].as_array().unwrap();
    nodes.end(2, "-KILL");
    // One is missed while its node is down, the others only after its return.
    let first =
        doomed[0]["name"].as_str().unwrap().trim_start_matches("wishlist/").parse().unwrap();
    until("it runs again", || nodes.visitor(0).wish(first, "cake"));
    nodes.start_troubled(2, &[]);
    let summary = format!("\"{} actors of wishlist have lost their state", doomed.len());
    Investigation::begin(&nodes, 0, "state_lost", &[&summary]);
}

#[test]
fn a_wrong_setting_is_named_with_its_node() {
    let mut nodes = Nodes::troubled(&[]);
    nodes.restart(1, &[NEXT_RELEASE, ("ARSENAL_MAIL_PORT", "25")]);
    nodes.command(&["supervisor", "move-child", "mailer/1", "--node", "b", "--yes"]);
    let _load = nodes.load(2, 100, |visitor, _| visitor.visit("PUT /notices/ann@example.com"));
    let words = [
        "errors of Mailer.deliver on b",
        "b started as webshop 2.0.0",
        "`mail-port` is 25 instead of 587",
    ];
    Investigation::begin(&nodes, 0, "operation_failing", &words)
        .first_step_shows(&["refuses the connection"]);
    let topology = nodes.get(0, "/api/v1/cluster/topology?include_settings=true");
    assert!(says(&topology, &["1.0.0", "2.0.0", "mail-port"]), "{topology}");
}

#[test]
fn a_node_with_another_secret_is_named_on_both_sides() {
    let mut nodes = Nodes::troubled(&[]);
    nodes.end(2, "-TERM");
    fs::write(nodes.path("secret"), "fedcba9876543210".repeat(4)).unwrap();
    nodes.start_troubled(2, &[]);
    Investigation::begin(&nodes, 2, "join_refused", &["Node c cannot join", "the same secret"]);
    Investigation::begin(
        &nodes,
        0,
        "voter_missing",
        &["Node c runs, but cannot join", "the same secret"],
    );
}
