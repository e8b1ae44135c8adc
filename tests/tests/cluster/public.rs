//! Callers of the program's own, whose operations run on another node than the one that they ask.

use serde_json::{Value, json};

use crate::{
    harness::{Client, Cluster, Process, Request, until},
    simulation::simulate,
};

const STATUS: &str = "/api/v1/cluster/status";
const RUNS: &str = "/api/v1/operations/runs";

/// Begins a request of the public, which comes through a proxy.
fn from_outside<'a>(node: &'a Client, method: &str, path: &str) -> Request<'a> {
    node.request(method, path).header("via", "1.1 proxy")
}

fn by<'a>(guest: &str, node: &'a Client, method: &str, path: &str) -> Request<'a> {
    from_outside(node, method, path).header("authorization", &format!("Key key-of-{guest}"))
}

/// Returns the structured result of a tool that `ada` calls.
fn tool(node: &Client, name: &str, arguments: &Value) -> Value {
    let params = json!({ "name": name, "arguments": arguments });
    let message = json!({ "jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": params });
    let request =
        by("ada", node, "POST", "/mcp").header("accept", "application/json, text/event-stream");
    request.json(&message).send().json()["result"]["structuredContent"].take()
}

/// The nodes `a` and `b` have the operations, which run on `b`. So a request to `a` travels in an envelope, and one to `c`
/// through the tunnel to `a` first.
#[test]
fn callers_are_served_by_other_nodes() {
    let cluster = Cluster::planned(3);
    let _nodes =
        [("a", "TEST_PUBLIC=1"), ("b", "TEST_PUBLIC=1"), ("c", "")].map(|(name, variable)| {
            let line = cluster.command_line(name);
            let line = format!("exec env {variable} {line} --http-trust 127.0.0.1");
            Process::start_line(&line, cluster.folder(), name)
        });
    // The test is the nodes' proxy, so even its reads need the token.
    for name in cluster.names() {
        until(&format!("{name} sees the whole cluster"), || {
            let status = cluster.node(&name).request("GET", STATUS).with_token().try_send();
            let status = status.map_err(|error| error.to_string())?.json();
            if status["quorum"]["verdict"] == "whole" { Ok(()) } else { Err(status.to_string()) }
        });
    }
    let [a, c] = ["a", "c"].map(|name| cluster.node(name));
    until("c offers the operations of both", || {
        let document = c.read("/openapi.json").ok(200);
        let nodes = &document["paths"]["/passports"]["post"]["x-arsenal-nodes"];
        if *nodes == json!(["a", "b"]) { Ok(()) } else { Err(nodes.to_string()) }
    });
    for (round, node) in [(1, a), (2, c)] {
        answers_and_errors_keep_their_parts(node, round);
        rates_count_by_caller_and_by_address(node, round);
        runs_and_keys_belong_to_their_caller(node, round);
        files_come_and_go(node);
        agents_call_as_their_user(node);
        outsiders_reach_no_closed_operation(node);
        let document = from_outside(node, "GET", "/openapi.json").send().ok(200);
        assert_eq!(document["components"]["securitySchemes"]["key"]["in"], "cookie");
        assert!(!document.to_string().contains("test.parcel"));
        let index = from_outside(node, "GET", "/docs/index.json").send().ok(200);
        assert_eq!(index["schemes"]["key"]["in"], "cookie");
        by("ada", node, "GET", "/api/v1/test/parcels/b").send().problem(401, "unauthenticated");
        let relayed = by("ada", node, "GET", "/brochures/a").header("arsenal-cluster", "other");
        relayed.send().problem(401, "unauthenticated");
    }

    simulate(a, 3);
    a.post("/api/v1/cluster/mode", &json!({ "mode": "simulated" })).ok(200);
    let booked = by("ada", a, "POST", "/hotel/b/bookings").json(&json!({ "people": 1 })).send();
    assert_eq!((booked.ok(201), booked.header("arsenal-mode")), (json!("ada on b, "), "simulated"));
    from_outside(a, "POST", "/hotel/b/bookings").send().problem(401, "unauthenticated");
}

/// Tries each closed operation of the registry, and each closed route of Arsenal.
fn outsiders_reach_no_closed_operation(node: &Client) {
    let document = node.read("/openapi.json").ok(200);
    let mut closed = vec![
        (String::from("GET"), String::from("/metrics")),
        (String::from("GET"), String::from("/-/live")),
        (String::from("POST"), String::from("/-/session/codes")),
    ];
    // A node without long operations describes the runs as closed, although it serves those of other nodes to their owners.
    let paths = document["paths"].as_object().unwrap().iter();
    for (template, methods) in paths.filter(|(template, _)| !template.starts_with(RUNS)) {
        let entries = methods.as_object().unwrap().iter();
        for (method, entry) in entries.filter(|(_, entry)| entry["x-arsenal-audience"].is_null()) {
            closed.push((method.to_uppercase(), template.replace(['{', '}'], "")));
            let described =
                tool(node, "call_operation", &json!({ "operation": entry["operationId"] }));
            assert_eq!(described["status"], 404, "{method} {template}: {described}");
        }
    }
    assert!(closed.len() > 100, "{closed:?}");
    for (method, path) in closed {
        for request in [
            from_outside(node, &method, &path),
            by("ada", node, &method, &path),
            from_outside(node, &method, &path).header("cookie", "key=key-of-bob"),
            from_outside(node, &method, &path).header("authorization", "Key guessed"),
        ] {
            assert_eq!(request.send().status, 401, "{method} {path}");
        }
    }
}

fn answers_and_errors_keep_their_parts(node: &Client, round: u8) {
    let anonymous = || from_outside(node, "POST", "/hotel/b/bookings");
    let book = |request: Request<'_>, people: u8| request.json(&json!({ "people": people })).send();
    let with_cookie = || anonymous().header("cookie", "view=sea; key=key-of-ada");
    for is_replayed in [false, true] {
        let booked = book(with_cookie().header("idempotency-key", &format!("booking-{round}")), 1);
        assert_eq!(booked.ok(201), "ada on b, sea");
        assert_eq!(booked.header("location"), "/hotel/b/bookings/1");
        assert!(booked.header("set-cookie").starts_with("room=7;"));
        assert_eq!(booked.header("idempotency-replayed") == "true", is_replayed);
    }
    assert_eq!(book(with_cookie(), 3).json()["beds"], 2);
    book(by("bob", node, "POST", "/hotel/b/bookings"), 1).problem(403, "forbidden");
    let wrong = book(anonymous().header("authorization", "Key guessed"), 1);
    assert!(wrong.status == 401 && wrong.header("www-authenticate").starts_with("Key "));
    let of_foreign_page = with_cookie().header("origin", "https://page.example.org");
    book(of_foreign_page, 1).problem(401, "unauthenticated");
}

fn rates_count_by_caller_and_by_address(node: &Client, round: u8) {
    let order = |guest: &str| {
        by(&format!("{guest}{round}"), node, "POST", "/hotel/b/breakfasts").send().status
    };
    assert_eq!(["eve", "eve", "joe"].map(order), [200, 429, 200]);
    let ring = |host: u8| {
        let request = from_outside(node, "POST", "/hotel/b/bell");
        request.header("x-forwarded-for", &format!("192.0.{round}.{host}")).send().status
    };
    assert_eq!([1, 1, 2].map(ring), [200, 429, 200]);
}

fn runs_and_keys_belong_to_their_caller(node: &Client, round: u8) {
    let [owner, other] = ["kim", "lee"].map(|name| format!("{name}{round}"));
    let clean = |guest: &str| {
        let request =
            by(guest, node, "POST", "/hotel/b/cleanings").header("idempotency-key", "same");
        request.send().ok(202)["id"].as_str().unwrap().to_owned()
    };
    let id = clean(&owner);
    assert_eq!(clean(&owner), id);
    assert_ne!(clean(&other), id);
    let run = format!("{RUNS}/{id}?wait_ms=10000");
    assert_eq!(by(&owner, node, "GET", &run).send().ok(200)["result"], format!("{owner} on b"));
    by(&other, node, "GET", &run).send().problem(404, "not_found");
    from_outside(node, "GET", &run).send().problem(401, "unauthenticated");
    let listed = by(&owner, node, "GET", RUNS).send().ok(200);
    assert_eq!((&listed["total"], &listed["items"][0]["id"]), (&json!(1), &json!(id)));
}

fn files_come_and_go(node: &Client) {
    let part =
        from_outside(node, "GET", "/brochures/spa/prices").header("range", "bytes=4-").send();
    assert_eq!((part.status, part.text()), (206, String::from("prices")));
    assert!(
        from_outside(node, "GET", "/brochures/torn").try_send().is_err(),
        "it must not pass for whole"
    );
    // `YWJj` is `abc`.
    let passport = json!({ "body": { "content_type": "text/plain", "content": "YWJj" } });
    assert_eq!(tool(node, "hotel_check_in", &passport)["answer"], "text/plain: abc");
}

fn agents_call_as_their_user(node: &Client) {
    let booked = tool(node, "hotel_book", &json!({ "node": "b", "people": 1, "view": "park" }));
    assert_eq!(
        (&booked["status"], &booked["answer"]),
        (&json!(201), &json!("ada on b, park")),
        "{booked}"
    );
    assert_eq!(booked["headers"]["location"], "/hotel/b/bookings/1");
    assert_eq!(tool(node, "hotel_clean", &json!({ "node": "b" }))["answer"], "ada on b");
    assert_eq!(tool(node, "hotel_brochure", &json!({ "path": "spa/prices" }))["file"]["bytes"], 10);
    assert_eq!(
        tool(node, "read_operation", &json!({ "operation": "cluster.status" }))["status"],
        404
    );
}
