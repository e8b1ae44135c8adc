//! A message to a process on another node is handled at most once, and its error says truly whether it was.

use std::{
    collections::BTreeMap,
    env, fs,
    sync::{
        Mutex,
        atomic::{AtomicBool, AtomicU64, Ordering},
    },
    thread,
};

use arsenal_cluster::network::endpoint::BODY_BYTES_MAX;
use rand::{RngExt as _, SeedableRng as _, rngs::SmallRng};
use serde_json::{Value, json};

use crate::harness::{Client, Cluster, until};

const TALLIES: &str = "/api/v1/test/tallies";
const CHILDREN: &str = "/api/v1/supervisor/children";

/// The largest body of a frame between nodes.
const FRAME_BYTES: u64 = BODY_BYTES_MAX as u64;

const NODES: [&str; 3] = ["a", "b", "c"];

/// The tallies of a run with faults, and their classes.
const CLASSES: [(&str, &str); 4] =
    [("e0", "eventual"), ("e1", "eventual"), ("s0", "strict"), ("s1", "strict")];

/// The number of messages in a run with faults, unless `ARSENAL_MESSAGES` has another.
const MESSAGES: u64 = 6_000;

/// The number of messages from one fault to the next.
const MESSAGES_PER_FAULT: u64 = 1_000;

/// The number of messages in one request.
const BATCH: u64 = 50;

fn start_tally(cluster: &Cluster, name: &str, class: &str, nodes: &[&str]) {
    let child = json!({
        "name": name, "blueprint": "tally", "class": class, "nodes": nodes, "max_restarts": 1000,
        "arguments": { "file": cluster.folder().join("handled") },
    });
    cluster.node("a").post(CHILDREN, &child).ok(201);
}

/// Returns how often each number was handled.
fn handled(cluster: &Cluster) -> BTreeMap<u64, usize> {
    let mut counts = BTreeMap::new();
    for line in fs::read_to_string(cluster.folder().join("handled")).unwrap().lines() {
        *counts.entry(line.parse().unwrap()).or_default() += 1;
    }
    counts
}

fn send_one(from: &Client, order: &Value) -> Value {
    from.post(TALLIES, &json!({ "orders": [order] })).ok(200)[0].take()
}

/// Starts two nodes, and the tally `far` on `b`.
fn with_far_tally() -> Cluster {
    let cluster = Cluster::start(2);
    start_tally(&cluster, "far", "eventual", &["b"]);
    cluster
}

#[test]
fn each_error_names_its_cause_and_says_whether_the_message_was_handled() {
    let cluster = with_far_tally();
    let a = cluster.node("a");
    let too_large = 1_200_000;
    let orders = [
        (json!({ "number": 1, "bytes": too_large, "within_ms": 20_000 }), "ReplyTooLarge", "yes"),
        (json!({ "number": 2, "bytes": too_large }), "MessageTooLarge", "no"),
        (json!({ "number": 3, "pause_ms": 1_500, "within_ms": 1_000 }), "TimedOut", "unknown"),
        (json!({ "number": 4, "bytes": FRAME_BYTES - 100, "within_ms": 20_000 }), "replied", "yes"),
    ];
    for (mut order, outcome, ran) in orders {
        order["to"] = json!("far");
        let fate = send_one(a, &order);
        assert_eq!((&fate["outcome"], &fate["ran"]), (&json!(outcome), &json!(ran)), "{fate}");
        let error = fate["error"].as_str().unwrap_or("`far`");
        assert!(error.starts_with("`far`"), "{error}");
        assert_eq!(error.contains(" 12000"), outcome.ends_with("TooLarge"), "the size in {error}");
    }
    assert_eq!(handled(&cluster), BTreeMap::from([(1, 1), (3, 1), (4, 1)]));
}

#[test]
fn a_message_that_the_receiver_would_misread_is_an_error_for_its_sender() {
    let cluster = with_far_tally();
    let a = cluster.node("a");
    let fates = a.post(&format!("{TALLIES}/changed"), &json!({ "to": "far" })).ok(200);
    for (fate, sent) in fates.as_array().unwrap().iter().zip(["f64", "u128", "Reset"]) {
        assert_eq!(
            (&fate["outcome"], &fate["ran"]),
            (&json!("WrongMessage"), &json!("no")),
            "{fate}"
        );
        assert!(fate["error"].as_str().unwrap().contains(sent), "{fate}");
    }
    let later = send_one(a, &json!({ "to": "far", "number": 9, "within_ms": 20_000 }));
    assert_eq!(later["outcome"], "replied", "{later}");
    assert_eq!(handled(&cluster), BTreeMap::from([(9, 1)]));
}

#[test]
fn the_handler_on_another_node_logs_the_id_of_the_request() {
    let cluster = with_far_tally();
    let order = json!({ "to": "far", "number": 1, "pause_ms": 1, "within_ms": 20_000 });
    let request = cluster.node("a").request("POST", TALLIES).with_token();
    request
        .header("arsenal-request-id", "mine-7")
        .json(&json!({ "orders": [order] }))
        .send()
        .ok(200);
    let line = until("the handler has logged", || {
        let output = cluster.process("b").output();
        let line = output.lines().find(|line| line.contains("a tally pauses"));
        line.map(str::to_owned).ok_or_else(|| output.clone())
    });
    assert!(line.contains("mine-7"), "{line}");
}

/// The messages of a run with faults, and what their senders were told.
#[derive(Default)]
struct Traffic {
    sent: AtomicU64,
    is_over: AtomicBool,
    /// The outcome and the `ran` of each number. That of a sender that was killed is absent.
    fates: Mutex<BTreeMap<u64, (String, String)>>,
}

impl Traffic {
    fn send_through(&self, node: &Client) {
        while !self.is_over.load(Ordering::Relaxed) {
            if node.request("GET", "/healthz").try_send().is_err() {
                until("a node is back", || {
                    node.request("GET", "/healthz").try_send().map_err(|error| error.to_string())
                });
            }
            let first = self.sent.fetch_add(BATCH, Ordering::Relaxed);
            let orders: Vec<Value> = (first..first + BATCH).map(order).collect();
            let request = node.request("POST", TALLIES).with_token();
            let answer = request.json(&json!({ "orders": orders })).try_send();
            let Some(answer) = answer.ok().filter(|answer| answer.status == 200) else { continue };
            let text = |value: &Value| value.as_str().unwrap().to_owned();
            let fates = answer.json();
            let fates = fates.as_array().unwrap().iter();
            let fates = fates.map(|fate| (text(&fate["outcome"]), text(&fate["ran"])));
            self.fates.lock().unwrap().extend((first..).zip(fates));
        }
    }

    /// Waits until so many more messages were sent.
    fn go_on(&self, messages: u64) {
        let wanted = self.sent.load(Ordering::Relaxed) + messages;
        until("messages are sent", || {
            let sent = self.sent.load(Ordering::Relaxed);
            if sent >= wanted { Ok(()) } else { Err(format!("{sent} of {wanted}")) }
        });
    }
}

/// Ends the traffic, also if the test panics.
struct Ending<'a>(&'a Traffic);

impl Drop for Ending<'_> {
    fn drop(&mut self) {
        self.0.is_over.store(true, Ordering::Relaxed);
    }
}

/// Returns the message with a number: mostly a small cast or call, sometimes a slow one, or one around the limit.
fn order(number: u64) -> Value {
    let mut random = SmallRng::seed_from_u64(number);
    let (to, _) = CLASSES[random.random_range(0..CLASSES.len())];
    let around_limit = random.random_range(FRAME_BYTES - 40..FRAME_BYTES + 10);
    let mut order = match random.random_range(0..1_000) {
        0..3 => json!({ "within_ms": 5_000, "bytes": around_limit }),
        3..5 => json!({ "bytes": around_limit - 120 }),
        5..10 => json!({ "within_ms": 60, "pause_ms": random.random_range(40..80) }),
        10..500 => json!({ "within_ms": 2_500 }),
        _ => json!({}),
    };
    order["to"] = json!(to);
    order["number"] = json!(number);
    order
}

/// Moves each tally to a node. A move may be refused: the tally is there, or still recovers from the last fault.
fn move_all(cluster: &Cluster, to: &str) {
    for (name, _) in CLASSES {
        cluster.node(to).post(&format!("{CHILDREN}/{name}/move"), &json!({ "node": to }));
    }
}

fn inflict(cluster: &mut Cluster, traffic: &Traffic, round: usize) {
    let (node, other) = (NODES[round / 3 % 3], NODES[(round / 3 + 1) % 3]);
    move_all(cluster, node);
    match round % 3 {
        0 => {
            cluster.kill(node);
            traffic.go_on(2 * BATCH);
            cluster.start_node(node);
        }
        1 => {
            let cut = json!({ "kind": "cut", "between": [node, other], "duration_ms": 3_000 });
            cluster.node(node).post("/api/v1/cluster/faults", &cut).ok(201);
            traffic.go_on(4 * BATCH);
        }
        _ => move_all(cluster, other),
    }
    cluster.until_whole();
}

#[test]
fn numbered_messages_are_handled_at_most_once_through_kills_moves_and_cuts() {
    let messages = env::var("ARSENAL_MESSAGES").map_or(MESSAGES, |text| text.parse().unwrap());
    let mut cluster = Cluster::start_all_with(3, &["--allow-faults"]);
    for (name, class) in CLASSES {
        start_tally(&cluster, name, class, &NODES);
    }
    let (traffic, mut rounds) = (Traffic::default(), 0);
    let clients = NODES.map(|node| cluster.node(node).clone());
    thread::scope(|scope| {
        let _ending = Ending(&traffic);
        for client in &clients {
            scope.spawn(|| traffic.send_through(client));
        }
        while rounds < 3 || traffic.sent.load(Ordering::Relaxed) < messages {
            traffic.go_on(MESSAGES_PER_FAULT / 4);
            inflict(&mut cluster, &traffic, rounds);
            rounds += 1;
        }
    });
    // A message that is still on its way would be handled after the check.
    for node in NODES {
        cluster.terminate(node);
    }

    let (handled, fates) = (handled(&cluster), traffic.fates.into_inner().unwrap());
    let twice: Vec<_> = handled.iter().filter(|(_, count)| **count > 1).collect();
    assert!(twice.is_empty(), "handled more than once: {twice:?}");
    let mut outcomes: BTreeMap<&str, usize> = BTreeMap::new();
    for (number, (outcome, ran)) in &fates {
        let was_handled = handled.contains_key(number);
        let is_true = ran == "unknown" || was_handled == (ran == "yes");
        assert!(is_true, "{number}: {outcome}, ran: {ran}, handled: {was_handled}");
        *outcomes.entry(outcome).or_default() += 1;
    }
    let sent = traffic.sent.into_inner();
    println!("{sent} sent, {} handled, {rounds} faults: {outcomes:?}", handled.len());
    assert!(outcomes["accepted"] > 0 && outcomes["replied"] > 0, "{outcomes:?}");
}
