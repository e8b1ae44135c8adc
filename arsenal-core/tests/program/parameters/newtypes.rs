//! Newtypes have their rules wherever they are used.

use std::collections::BTreeMap;

use arsenal_core::prelude::*;
use axum::body::Body;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::{broken_rules, document, fine, get, post, request, send, violations};

/// An address for mail.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Parameters)]
struct Email(#[param(pattern = "@", length(max = 8), format = "email", example = "a@b.c")] String);

#[derive(Debug, Serialize, Parameters)]
#[serde(transparent)]
struct Percent(#[param(range(min = 1, max = 100))] u8);

#[derive(Debug, Serialize, Parameters)]
struct Labels(#[param(length(max = 2), items(length(min = 1)))] Vec<String>);

#[derive(Debug, Parameters)]
struct Password(#[param(secret, length(min = 8))] String);

#[derive(Debug, Parameters)]
struct Pin(#[param(secret, range(max = 9999))] u16);

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
struct Letter {
    copies: Vec<Email>,
    shares: BTreeMap<Email, Percent>,
    to: Email,
}

/// Shows texts.
#[operation(get, "/api/v1/mailboxes/{owner}", tag = "mailbox")]
async fn show_mailbox(
    owner: Email,
    #[param(range(max = 50))] share: Option<Percent>,
    #[param(items(pattern = "^a"))] friends: Option<Vec<Email>>,
    #[param(header)] reply_to: Option<Email>,
    #[param(header)] pin: Option<Pin>,
) -> Result<Value, OperationError> {
    Ok(json!([owner, share, friends, reply_to, pin.map(|pin| pin.0)]))
}

/// Shows fields.
#[operation(post, "/api/v1/letters", tag = "letter", accepts(json, form))]
async fn send_letter(
    #[param(length(min = 3))] from: Email,
    share: Option<Percent>,
    #[param(items(length(max = 3)))] labels: Option<Labels>,
    letter: Option<Letter>,
    password: Option<Password>,
) -> Result<Value, OperationError> {
    Ok(json!([from, share, labels, letter, password.map(|password| password.0)]))
}

/// Shows a whole body.
#[operation(post, "/api/v1/shares", tag = "share")]
async fn set_share(#[param(body)] share: Percent) -> Result<Percent, OperationError> {
    Ok(share)
}

async fn get_with(uri: &str, headers: [(&str, &str); 2]) -> (u16, Value) {
    let with_header = |request: request::Builder, (name, value)| request.header(name, value);
    let request = headers.into_iter().fold(request("GET", uri), with_header);
    send(request.body(Body::empty()).unwrap()).await
}

#[tokio::test]
async fn the_rules_hold_in_path_query_and_headers() {
    let good = "/api/v1/mailboxes/a@b?share=50&friends=a@c,a@d";
    let answer = fine(get_with(good, [("reply-to", "r@s"), ("pin", "1234")]).await);
    assert_eq!(answer, json!(["a@b", 50, ["a@c", "a@d"], "r@s", 1234]));
    let bad = "/api/v1/mailboxes/far-too-long?share=0&friends=a@c,a";
    assert_eq!(
        broken_rules(get_with(bad, [("reply-to", "r"), ("pin", "10000")]).await),
        [
            "owner max_length 8: must have a length of at most 8",
            "owner pattern: must match `@`",
            "share minimum 1: must be 1 to 100",
            "friends pattern: item 2: must match `@`",
            "reply-to pattern: must match `@`",
            "pin maximum 9999: must be at most 9999",
        ]
    );
}

#[tokio::test]
async fn the_place_of_use_adds_rules() {
    assert_eq!(
        broken_rules(get("/api/v1/mailboxes/a@b?share=51&friends=b@c").await),
        ["share maximum 50: must be at most 50", "friends pattern: item 1: must match `^a`"]
    );
    assert_eq!(
        broken_rules(post("/api/v1/letters", r#"{"from":"@","labels":["long"]}"#).await),
        [
            "/from min_length 3: must have a length of at least 3",
            "/labels/0 max_length 3: must have a length of at most 3"
        ]
    );
}

#[tokio::test]
async fn the_rules_hold_anywhere_in_a_body() {
    let body = r#"{
        "from": "abc", "share": 300, "labels": ["a", ""],
        "letter": { "copies": ["a@b", "c", "d"], "shares": { "a@b": 101, "e": 1 }, "to": "f" }
    }"#;
    assert_eq!(
        broken_rules(post("/api/v1/letters", body).await),
        [
            "/from pattern: must match `@`",
            "/share maximum 100: must be 1 to 100",
            "/labels min_length 1: item 2: must have a length of at least 1",
            "/letter/copies/1 pattern: must match `@`",
            "/letter/copies/2 pattern: must match `@`",
            "/letter/shares/a@b maximum 100: must be 1 to 100",
            "/letter/shares/e pattern: must match `@`",
            "/letter/to pattern: must match `@`",
        ]
    );
    assert_eq!(fine(post("/api/v1/shares", "100").await), 100);
    assert_eq!(broken_rules(post("/api/v1/shares", "0").await), [" minimum 1: must be 1 to 100"]);
}

#[tokio::test]
async fn the_rules_hold_in_a_form() {
    let submit = |form: &'static str| {
        let request = request("POST", "/api/v1/letters")
            .header("content-type", "application/x-www-form-urlencoded");
        send(request.body(Body::from(form)).unwrap())
    };
    let answer = fine(submit("from=a%40b&share=7&labels=x&labels=y").await);
    assert_eq!(answer, json!(["a@b", 7, ["x", "y"], null, null]));
    assert_eq!(
        broken_rules(submit("from=abc&share=101").await),
        ["/from pattern: must match `@`", "/share maximum 100: must be 1 to 100"]
    );
}

#[tokio::test]
async fn no_violation_quotes_a_secret_newtype() {
    for (password, expected) in [
        ("\"short\"", "must have a length of at least 8"),
        ("12345678", "must be a string"),
        ("\"***\"", "is `***`, which answers show in place of a secret; give the real value"),
    ] {
        let body = format!(r#"{{"from":"a@b","password":{password}}}"#);
        let wrong = violations(post("/api/v1/letters", &body).await);
        assert_eq!(wrong, [format!("body password /password: {expected}")]);
    }
}

#[tokio::test]
async fn the_schema_has_the_rules_of_the_type_and_of_the_place() {
    let document = document().await;
    assert_eq!(
        document["components"]["schemas"]["Email"],
        json!({
            "type": "string", "description": "An address for mail.", "format": "email",
            "pattern": "@", "maxLength": 8, "examples": ["a@b.c"],
        })
    );
    let body = &document["paths"]["/api/v1/letters"]["post"]["requestBody"];
    let fields = &body["content"]["application/json"]["schema"]["properties"];
    assert_eq!(fields["from"]["$ref"], "#/components/schemas/Email");
    assert_eq!(fields["from"]["minLength"], 3);
    assert_eq!(
        (&fields["password"]["writeOnly"], &fields["password"]["minLength"]),
        (&json!(true), &json!(8))
    );
    assert!(!document.to_string().contains("x-secret-by-type"));
}

#[test]
fn serde_alone_asks_the_same() {
    assert_eq!(serde_json::from_str::<Email>("\"a@b\"").unwrap(), Email("a@b".into()));
    let error = serde_json::from_str::<Email>("\"ab\"").unwrap_err();
    assert_eq!(error.to_string(), "must match `@`");
}
