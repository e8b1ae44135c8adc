//! The log lines of three nodes.

use std::{
    assert_matches, fs,
    io::{BufRead as _, BufReader},
};

use serde_json::Value;

use crate::nodes::{NAMES, Nodes, client};

fn search(nodes: &Nodes, query: &str) -> Vec<Value> {
    let answer = nodes.get(1, &format!("/api/v1/cluster/logs?{query}"));
    answer["data"]["lines"].as_array().unwrap_or_else(|| panic!("{answer}")).clone()
}

#[test]
fn lines_are_found_by_request_and_levels_are_raised_for_one_actor() {
    let nodes = Nodes::troubled(&[("ARSENAL_LOG", "warn")]);
    for turn in 1..=3 {
        let trace = format!("{turn:032}");
        let request = client()
            .put(nodes.url(0) + "/notices/%1B%5B2Jnobody")
            .header("traceparent", format!("00-{trace}-00000000000000ab-01"));
        let response = request.send_empty().unwrap();
        let id = response.headers()["arsenal-request-id"].to_str().unwrap();
        let lines = search(&nodes, &format!("request={id}&type=Mailer"));
        let [line] = &lines[..] else { panic!("{lines:?}") };
        assert_eq!(
            [&line["message"], &line["operation"], &line["trace"]],
            ["deliver", "notice.deliver", &trace]
        );
        assert!(line["actor"].as_str().unwrap().starts_with("mailer/"), "{line}");
    }
    assert_eq!(search(&nodes, "text=LOCKED+our&type=mailer").len(), 3);
    assert_eq!(search(&nodes, "text=hunter2").len(), 0);
    let printed = nodes.command(&["log", "search", "--type", "Mailer"]);
    assert!(printed.contains("password=***") && !printed.contains('\x1b'), "{printed}");

    let debug_lines_after_a_round = || {
        (0..3).for_each(|_| nodes.visitor(0).visit("PUT /notices/ann@example.com"));
        search(&nodes, "text=sending+a+notice")
    };
    assert_eq!(debug_lines_after_a_round().len(), 0);
    nodes.command(&["log", "raise", "--actor", "mailer/1"]);
    let lines = debug_lines_after_a_round();
    assert!(lines.len() == 1 && lines[0]["actor"] == "mailer/1", "{lines:?}");
    nodes.command(&["log", "reset"]);
    assert_eq!(debug_lines_after_a_round().len(), 1);
    let written =
        NAMES.map(|name| fs::read_to_string(nodes.path(&format!("{name}.log"))).unwrap()).concat();
    assert!(written.contains(r#"actor.type=Mailer actor.name="mailer/1" actor.message=deliver"#));
    assert!(!written.contains("sending a notice"));
}

#[test]
fn the_history_has_the_trace_of_the_request_from_each_node() {
    let nodes = Nodes::troubled(&[]);
    assert!(nodes.visitor(0).wish(1, "tea"));
    nodes.command(&["trace", "create", "--type", "Wishlist"]);
    let traces = [0, 1, 2].map(|node| {
        let trace = format!("{:032}", node + 1);
        let request = client()
            .get(nodes.url(node) + "/wishlists/1")
            .header("traceparent", format!("00-{trace}-00000000000000ab-01"));
        assert!(request.call().unwrap().status().is_success());
        trace
    });
    let history = nodes.get(0, "/api/v1/processes/wishlist%2F1/history")["data"].take();
    let messages = history["messages"].as_array().unwrap();
    let found: Vec<&str> = messages.iter().filter_map(|taken| taken["trace"].as_str()).collect();
    assert_eq!(found, traces, "{history}");
}

#[test]
fn a_flood_leaves_a_gap_and_spares_the_warnings() {
    const LINES: u64 = 40_000;
    let nodes = Nodes::troubled(&[]);
    assert_matches!(search(&nodes, "actor=mailer/1&message=pre_start&level=INFO")[..], [_, ..]);
    (0..3).for_each(|_| nodes.visitor(0).visit("PUT /notices/nobody"));
    let stream =
        client().get(nodes.url(0) + "/api/v1/cluster/logs/events?type=Mailer").call().unwrap();
    let mut events = BufReader::new(stream.into_body().into_reader()).lines().map(Result::unwrap);
    // Once the three warnings have come, the stream has begun on the nodes of all mailers.
    events.by_ref().filter(|event| event.contains("locked our account")).nth(2).unwrap();

    // Nobody reads the stream meanwhile.
    assert!(nodes.visitor(0).send(&format!("PUT /chatter/{LINES}"), &Value::Null));
    let found = nodes.get(1, "/api/v1/cluster/logs?text=outbox&limit=1")["data"].take();
    let kept = 1 + found["omitted"].as_u64().unwrap();
    assert!((5_000..20_000).contains(&kept), "{found}");
    assert!(found["gaps"][0]["forgotten"].as_u64().unwrap() >= LINES - kept, "{found}");
    assert_eq!(search(&nodes, "level=warn&type=Mailer").len(), 3);
    assert!(events.any(|event| event.contains(r#""missed":"#)));
}
