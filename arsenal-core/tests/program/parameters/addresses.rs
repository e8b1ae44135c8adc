//! Objects and secrets in a query, and the spelling of headers.

use std::collections::BTreeMap;

use arsenal_core::{arguments::Arguments, prelude::*, secret::arguments_without_secrets};
use axum::body::Body;
use http::HeaderMap;
use serde_json::{Value, json};

use super::{broken_rules, document, fine, get, request, send};

type Result<T> = std::result::Result<T, OperationError>;

#[derive(Debug, serde::Serialize, Parameters)]
struct Window {
    #[param(range(min = 1))]
    from: u8,
    kinds: Option<Vec<String>>,
}

/// Shows objects.
#[operation(get, "/api/v1/searches", tag = "search")]
async fn search(
    #[param(length(max = 2))] counts: Option<BTreeMap<String, u8>>,
    window: Option<Window>,
    limit: Option<u8>,
    #[param(header)] api_key: Option<String>,
) -> Result<Value> {
    Ok(json!([counts, window, limit, api_key]))
}

/// Signs in.
#[operation(get, "/api/v1/logins", name = "login.show")]
async fn login(
    user: Vec<String>,
    hints: Option<BTreeMap<String, String>>,
    #[param(query, secret, range(min = 1000))] pin: u16,
) -> anyhow::Result<Value> {
    Ok(json!([user, hints, pin]))
}

#[tokio::test]
async fn an_object_is_sent_by_its_members_or_as_json() {
    let query =
        "counts[a]=1&window[from]=2&counts%5Bb%20c%5D=2&window[kinds][]=x&window[kinds][]=y";
    let expected = json!([{ "a": 1, "b c": 2 }, { "from": 2, "kinds": ["x", "y"] }, null, null]);
    assert_eq!(fine(get(&format!("/api/v1/searches?{query}")).await), expected);
    assert_eq!(fine(get("/api/v1/searches?counts=%7B%22a%22:1%7D").await)[0], json!({ "a": 1 }));
    assert_eq!(fine(get("/api/v1/searches").await), json!([null, null, null, null]));
    let document = document().await;
    let parameters = &document["paths"]["/api/v1/searches"]["get"]["parameters"];
    let styles: Vec<&Value> = (0..3).map(|index| &parameters[index]["style"]).collect();
    assert_eq!(styles, [&json!("deepObject"), &json!("deepObject"), &Value::Null]);
}

#[tokio::test]
async fn mistakes_in_members_are_violations() {
    let many: Vec<String> = (0..=100).map(|number| format!("counts[{number}]=1")).collect();
    for (query, expected) in [
        ("counts[a]=x", "counts type: `a` is not a whole number from 0 to 255"),
        ("counts[a]=1&counts[a]=2", "counts type: `a` is given more than once"),
        (
            "counts[a]=1&counts[b]=1&counts[c]=1",
            "counts max_length 2: must have a length of at most 2",
        ),
        ("counts=%7B%7D&counts[a]=1", "counts duplicate: is given more than once"),
        (
            "counts=a",
            "counts type: is an object: send each member as `name[key]=value`, or all as JSON",
        ),
        (&many.join("&"), "counts type: has more than 100 members"),
        ("window[from]=0", "window minimum 1: `from` must be at least 1"),
        ("limit[a]=1", "limit[a] unknown: is not a parameter of this operation"),
    ] {
        let wrong = broken_rules(get(&format!("/api/v1/searches?{query}")).await);
        assert!(wrong.len() == 1 && wrong[0].starts_with(expected), "{query}: {wrong:?}");
    }
}

#[tokio::test]
async fn a_header_in_the_other_spelling_is_not_silently_absent() {
    let ask = |name| {
        send(request("GET", "/api/v1/searches").header(name, "k").body(Body::empty()).unwrap())
    };
    assert_eq!(fine(ask("Api-Key").await)[3], "k");
    assert_eq!(
        broken_rules(ask("api_key").await),
        ["api-key unknown: is sent as `api_key`, which is another header"]
    );
}

#[tokio::test]
async fn a_secret_in_the_query_is_shown_nowhere() {
    assert_eq!(fine(get("/api/v1/logins?user=a&pin=4711").await)[2], 4711);
    for pin in ["471", "47x11", "471100", "471&pin=471"] {
        let (status, problem) = get(&format!("/api/v1/logins?user=a&pin={pin}")).await;
        let shown = json!([problem["detail"], problem["violations"]]).to_string();
        assert!(status == 422 && !shown.contains("47"), "{problem}");
    }
    let spec = crate::registry_of("parameters").get("login.show").unwrap();
    let recorded =
        |arguments| arguments_without_secrets(NodeContext::alone().parts(), spec, arguments);
    let headers = HeaderMap::new();
    let query = "user=a&pin=4711&hints[x]=y";
    let over_http = Arguments::Http {
        template: spec.path,
        path: spec.path,
        query,
        headers: &headers,
        body: b"",
    };
    assert_eq!(recorded(over_http), json!({ "user": "a", "hints": { "x": "y" }, "pin": "***" }));
    assert_eq!(recorded(Arguments::Json(br#"{"pin":4711}"#)), json!({ "pin": "***" }));
}

#[tokio::test]
async fn an_answer_may_be_any_json() {
    let document = document().await;
    let response = &document["paths"]["/api/v1/logins"]["get"]["responses"]["200"];
    assert_eq!(
        response["content"]["application/json"]["schema"],
        json!({ "description": "Any JSON value." })
    );
}
