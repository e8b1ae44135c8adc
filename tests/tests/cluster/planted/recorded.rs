//! The arguments of a request, as a record of it may show them.

use arsenal_core::{
    arguments::Arguments,
    context::NodeContext,
    registry::Registry,
    secret::{arguments_without_secrets, copy_plain_arguments},
};
use axum::http::{HeaderMap, HeaderValue};
use serde_json::{Value, json};

use super::{SECRET, UNLOCK, UNMARKED, login, vault, with};

fn shown(operation: &str, arguments: Arguments<'_>) -> Value {
    let spec = Registry::linked().find(|spec| spec.name == operation).unwrap();
    arguments_without_secrets(NodeContext::alone().parts(), spec, arguments)
}

fn of_json(operation: &str, arguments: &Value) -> String {
    let json = arguments.to_string();
    compare_quick_copy(operation, &json);
    shown(operation, Arguments::Json(json.as_bytes())).to_string()
}

/// Checks that the quick copy of a body, if there is one, shows what the thorough way shows. Returns true if there is one.
#[track_caller]
fn compare_quick_copy(operation: &str, body: &str) -> bool {
    let spec = Registry::linked().find(|spec| spec.name == operation).unwrap();
    let headers = HeaderMap::new();
    let given = Arguments::Http {
        template: "/",
        path: "/",
        query: "",
        headers: &headers,
        body: body.as_bytes(),
    };
    let mut copy = Vec::new();
    let is_copied = copy_plain_arguments(spec, given, &mut copy);
    if is_copied {
        let copied: Value = serde_json::from_slice(&copy).unwrap();
        assert_eq!(copied, shown(operation, given), "{operation}: {body}");
    } else {
        assert!(copy.is_empty(), "{operation}: {body}");
    }
    is_copied
}

#[test]
fn the_quick_copy_of_a_body_shows_no_more_than_the_thorough_way() {
    assert!(compare_quick_copy(
        "threshold.set",
        r#" { "critical": 2, "warning": "a \"quote\",\n\u00e9" } "#
    ));
    let values = [
        json!(SECRET),
        json!(-7.5),
        json!(null),
        json!([SECRET, 1]),
        json!([[SECRET]]),
        json!({}),
        login(),
        json!([login()]),
        vault(),
        json!([vault()]),
    ];
    let mut copied = 0;
    for spec in Registry::linked().filter(|spec| !spec.parameters.is_empty()) {
        for value in &values {
            let fields = spec.parameters.iter().map(|parameter| json!({ parameter.name: value }));
            for body in fields.chain([value.clone()]) {
                copied += usize::from(compare_quick_copy(spec.name, &body.to_string()));
            }
        }
    }
    assert!(copied > 100, "{copied}");
}

#[test]
fn a_valid_request_loses_only_its_secrets() {
    let children = [with(vault(), "children", [vault()])];
    for (operation, given) in [
        ("test.unlock", json!({ "password": SECRET, "X-Key": SECRET, "logins": [login()] })),
        ("process.start", with(vault(), "node", "b")),
        ("supervisor.start_child", with(vault(), "labels", json!({ "zone": "x" }))),
        ("sandbox.create", json!({ "children": children, "isolation": "process", "nodes": ["a"] })),
        ("sandbox.keep_share", json!({ "children": children, "leaving": children })),
        ("sandbox.load", json!({ "message": { "renew": { "token": SECRET } } })),
        ("process.message", json!({ "pid": "x", "message": { "add": login() } })),
        ("process.message", json!({ "message": { "remove": UNMARKED }, "mode": "send" })),
        ("process.message", json!({ "message": "open" })),
    ] {
        assert_eq!(of_json(operation, &given), given.to_string().replace(SECRET, "***"));
    }
}

#[test]
fn a_mistake_shows_no_secret() {
    for (operation, given) in [
        (
            "test.unlock",
            json!({ "pasword": SECRET, "logins": [{ "kye": SECRET }, ["ada", SECRET], SECRET] }),
        ),
        ("test.unlock", json!({ "logins": login() })),
        ("test.unlock", json!([SECRET])),
        ("process.start", with(vault(), "blueprint", "valut")),
        ("process.start", with(vault(), "blueprint", "counter")),
        ("process.start", with(vault(), "blueprint", 7)),
        ("process.start", with(vault(), "arguments", SECRET)),
        ("sandbox.create", json!({ "children": [{ "blueprint": "vault", "args": login() }] })),
        ("process.message", json!({ "message": { "ad": login() } })),
        ("process.message", json!({ "message": { "renew": SECRET } })),
        ("process.message", json!({ "message": { "open": null, "pin": SECRET } })),
        ("supervisor.restore", json!({ "records": [{ "value": { "args": login() } }] })),
    ] {
        let shown = of_json(operation, &given);
        assert!(!shown.contains(SECRET), "{operation}: {shown}");
    }
}

#[test]
fn all_parts_of_an_http_request_become_one_object() {
    let mut headers = HeaderMap::new();
    headers.insert("x-key", HeaderValue::from_static(SECRET));
    headers.insert("cookie", HeaderValue::from_static(SECRET));
    let http = |template, path, query, body: &'static str| Arguments::Http {
        template,
        path,
        query,
        headers: &headers,
        body: body.as_bytes(),
    };
    let given = http(UNLOCK, UNLOCK, "password=x", r#"{"pin": 7}"#);
    assert_eq!(shown("test.unlock", given), json!({ "X-Key": "***", "pin": "***" }));
    let given = http("/{pid}/message", "/a%20b/message", "", r#"{"message": x}"#);
    assert_eq!(shown("process.message", given), json!({ "pid": "a b" }));
    let given = http("/", "/", "label=a&label=b&limit=3", "");
    assert_eq!(shown("sandbox.list", given), json!({ "label": ["a", "b"], "limit": "3" }));
}
