//! Leaks. A rise must last for minutes before it is a finding, so the long run has two of these tests.

use std::time::Duration;

use super::{agent::Investigation, shop::Visitor};
use crate::nodes::Nodes;

fn browse(visitor: &Visitor, number: u32) {
    visitor.visit(&format!("GET /wishlists/{}", number % 4));
}

#[test]
fn the_actor_that_holds_the_memory_is_named_when_memory_is_short() {
    let nodes = Nodes::with_incident("growing_state");
    let visitor = nodes.visitor(0);
    (0..500).for_each(|number| browse(&visitor, number));
    nodes.command(&[
        "threshold",
        "set",
        "memory_percent",
        "--warning",
        "1",
        "--critical",
        "99",
        "--yes",
    ]);
    let mut investigation =
        Investigation::begin(&nodes, 0, "memory_short", &["Wishlist actor `wishlist/0`"]);
    investigation.first_step_shows(&["wishlist/0", "state_bytes"]);
}

#[test]
#[ignore = "it takes a quarter of an hour"]
fn the_actor_that_holds_the_memory_is_named_while_memory_rises() {
    let nodes = Nodes::with_incident("growing_state");
    let _load = nodes.load(1, 50, browse);
    Investigation::begin_within(
        &nodes,
        0,
        Duration::from_mins(25),
        "growth",
        &["Wishlist actor `wishlist/0`"],
    );
}

#[test]
#[ignore = "it takes five minutes"]
fn leaked_tasks_are_named() {
    let nodes = Nodes::with_incident("leaked_tasks");
    let _load = nodes.load(1, 100, |visitor, _| visitor.notify(&["ann@example.com"]));
    Investigation::begin_within(&nodes, 0, Duration::from_mins(10), "growth", &["tasks"]);
}
