//! Names that mean something in an address, a shell or a terminal, and the words of fixed routes, in every place that
//! takes a name: each is refused with the reason, or its address reaches it and no other.

mod document;
mod places;

use std::{collections::BTreeSet, env};

use rand::{RngExt as _, SeedableRng as _, rngs::SmallRng};
use serde_json::{Value, json};

use self::{
    document::Document,
    places::{CHILDREN, PLACES, Place},
};
use crate::harness::{Answer, Client, Cluster, until, violations};

/// Each of them follows `job` in one name, so that an address that loses its end reaches the neighbour `job`.
const PIECES: [&str; 31] = [
    "#2",
    "?x=1",
    "/",
    "/restart",
    "/..",
    "%",
    "%232",
    "%2F",
    "%zz",
    "@",
    "@a",
    "@z",
    " ",
    " 2",
    "+",
    "\"",
    "'",
    "`",
    "\\",
    "\u{1b}[31m",
    "\n",
    "\0",
    "\u{202e}",
    "ä☃",
    "&x",
    "=",
    ",",
    ";",
    ":",
    "{}",
    "$(x)",
];

const WHOLE: [&str; 10] = ["job", "JOB", "", " ", ".", "..", "-", "-y", "%6Aob", "a.1.2"];

/// Number of names that are combined from pieces. `ARSENAL_SEED` chooses other ones.
const COMBINED: usize = 16;

/// Each route gets one in this many odd names, because all routes decode a capture in the same way.
const ROUTES_PER_NAME: usize = 4;

fn odd_names() -> BTreeSet<String> {
    let seed = env::var("ARSENAL_SEED").map_or(1, |seed| seed.parse().unwrap());
    let mut random = SmallRng::seed_from_u64(seed);
    let mut piece = || PIECES[random.random_range(0..PIECES.len())];
    let combined = (0..COMBINED).map(|_| [piece(), "job", piece(), piece()].concat());
    let single = PIECES.map(|piece| format!("job{piece}"));
    combined.chain(single).chain(WHOLE.map(str::to_owned)).collect()
}

/// Encodes a segment or a value as any client does, without the code under test.
fn encoded(text: &str) -> String {
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"-._~".contains(&byte);
    let byte = |byte| if is_plain(byte) { char::from(byte).into() } else { format!("%{byte:02X}") };
    text.bytes().map(byte).collect()
}

/// Sends the request in a suggestion as a person would paste it: up to the next space.
fn follow(node: &Client, suggestion: &Value) -> Answer {
    let text = suggestion.as_str().expect("there is a suggestion");
    let mut words = text.split(' ').skip_while(|word| !["GET", "DELETE"].contains(word));
    let (method, path) = words.next().zip(words.next()).expect("it has a request");
    node.request(method, path).with_token().send()
}

#[track_caller]
fn assert_refused_with_reason(answer: &Answer, what: &str) {
    assert!(
        [404, 409, 422].contains(&answer.status),
        "{what}: {} {}",
        answer.status,
        answer.text()
    );
    let problem = answer.json();
    let detail = problem["detail"].as_str().unwrap();
    assert!(!detail.contains("there is no route"), "{what}: {detail}");
    assert!(answer.status != 422 || !violations(&problem).is_empty(), "{what}: {problem}");
}

#[test]
fn every_input_that_gives_a_name_has_a_place_in_this_test() {
    let cluster = Cluster::start(1);
    let tested: BTreeSet<&str> = PLACES.iter().flat_map(|place| place.inputs).copied().collect();
    let inputs = Document::of(cluster.node("a")).naming_inputs();
    let inputs: BTreeSet<&str> = inputs.iter().map(String::as_str).collect();
    assert_eq!(inputs.difference(&tested).collect::<Vec<_>>(), [&""; 0], "add them to `PLACES`");
    assert!(inputs.contains("supervisor.start_child name"), "{inputs:?}");
}

#[test]
fn a_name_is_refused_or_is_read_and_removed_by_its_address() {
    let cluster = Cluster::start(1);
    let node = cluster.node("a");
    let names = &odd_names() | &Document::of(node).words_beside_captures();
    assert!(names.contains("members"), "{names:?}");
    places::prepare(node);
    for place in &PLACES {
        visit(node, place, &names);
    }
}

/// Creates all names of a place, so that each has its neighbours, and then removes one after the other.
fn visit(node: &Client, place: &Place, names: &BTreeSet<String>) {
    let inputs = place.inputs;
    let before = place.list.map_or_default(|list| list(node));
    let mut created = Vec::new();
    for name in names {
        let answer = (place.create)(node, name);
        if answer.status < 300 {
            created.push((name, answer.json()));
        } else {
            assert_refused_with_reason(&answer, &format!("{inputs:?} {name:?}"));
        }
    }
    let accepted: BTreeSet<String> = created.iter().map(|(name, _)| (*name).clone()).collect();
    assert!(accepted.contains("job") && accepted.contains("members"), "{inputs:?}: {accepted:?}");
    let until_listed = |expected: &BTreeSet<String>| {
        let Some(list) = place.list else { return };
        until(&format!("the list of {inputs:?} is as expected"), || {
            let wrong = &(&list(node) - &before) ^ expected;
            wrong.is_empty().then_some(()).ok_or_else(|| format!("{wrong:?}"))
        });
    };
    until_listed(&accepted);
    // `job` comes after the names that begin with it, and cannot be read if one of them has removed it.
    for (name, answer) in created.into_iter().rev() {
        (place.read_and_remove)(node, name, &answer);
    }
    until_listed(&BTreeSet::new());
}

#[test]
fn every_capture_takes_any_name_to_its_own_operation() {
    let cluster = Cluster::start(1);
    let node = cluster.node("a");
    let document = Document::of(node);
    let mut names = odd_names();
    // No segment is empty.
    names.remove("");
    for (index, (method, template, operation)) in document.routes_with_captures().enumerate() {
        let words = document.words_beside(template);
        for name in
            names.iter().skip(index % ROUTES_PER_NAME).step_by(ROUTES_PER_NAME).chain(&words)
        {
            let path = document.path(&method, template, name);
            let request = node.request(&method, &path).with_token();
            let answer = request.header("arsenal-dry-run", "true").send();
            if answer.status == 200 {
                assert_eq!(answer.json()["operation"], operation, "{method} {path}");
            } else if operation == "operation.cancel_run" && name == "a.1.2" {
                // That is the id of a run from before a restart of the node, as the real call would say.
                answer.problem(503, "distributed_exit");
            } else {
                assert_refused_with_reason(&answer, &format!("{method} {path}"));
            }
        }
    }
}

#[test]
fn a_finding_and_its_alert_lead_to_their_child() {
    let cluster = Cluster::planned(1).quick_to_alert().start_all(&[]);
    let node = cluster.node("a");
    let at_once = json!({ "warning": 0, "critical": 0 });
    let threshold = node.request("PUT", "/api/v1/health/thresholds/alert_after_s");
    threshold.with_token().json(&at_once).send().ok(200);
    node.post(CHILDREN, &json!({ "name": "job", "blueprint": "counter" })).ok(201);
    let name = "job#2 ?/%41@z";
    let nowhere = json!({ "name": name, "blueprint": "counter", "labels": { "no": "node" } });
    let dry = node.request("POST", CHILDREN).with_token().header("arsenal-dry-run", "true");
    assert_eq!(dry.json(&nowhere).send().status, 200, "the real call succeeds, too");
    node.post(CHILDREN, &nowhere).ok(201);
    let id = format!("child_missing:{name}");
    let alert = until("the child has an alert", || {
        let path = format!("/api/v1/health/alerts/{}/acknowledge", encoded(&id));
        let answer = node.post(&path, &json!({}));
        if answer.status == 200 { Ok(answer.json()) } else { Err(answer.text()) }
    });
    let next = alert["finding"]["next"][0]["path"].as_str().unwrap();
    assert_eq!(node.get(next).ok(200)["name"], name);
}

#[test]
fn a_name_like_the_address_of_another_process_never_reaches_that_one() {
    let cluster = Cluster::start(1);
    let node = cluster.node("a");
    let child = |name| json!({ "name": name, "blueprint": "counter" });
    let pid = node.post(CHILDREN, &child("x")).ok(201)["report"]["pid"].clone();
    for (path, body) in [
        (CHILDREN, child("x@a")),
        ("/api/v1/processes", child("x@a")),
        ("/api/v1/processes/x/names", json!({ "name": "x@a" })),
    ] {
        let refused = node.post(path, &body).problem(422, "invalid_input");
        assert_eq!(violations(&refused), ["body name /name"], "{path}");
    }

    // An earlier release has stored such a child.
    places::restore_child(node, "x@a").ok(200);
    let stored = until("the stored child runs", || {
        let row = node.get(&format!("{CHILDREN}/x@a")).json();
        row["report"]["pid"].as_str().map(str::to_owned).ok_or_else(|| row.to_string())
    });
    assert_eq!(node.get("/api/v1/processes/x@a@a").ok(200)["pid"], stored);
    let refused = node.delete("/api/v1/processes/x@a").problem(409, "conflict");
    let suggested: Vec<&str> = refused["suggestion"].as_str().unwrap().split('`').collect();
    assert_eq!((suggested[1], suggested[5]), (stored.as_str(), pid.as_str().unwrap()));
    node.delete(&format!("{CHILDREN}/x@a")).ok(200);
    assert_eq!(node.get("/api/v1/processes/x@a").ok(200)["pid"], pid);
}
