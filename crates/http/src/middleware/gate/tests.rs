//! Tests each rule from outside, by the response to a request with certain headers.

use std::net::SocketAddr;

use arsenal_core::membership::Mode;
use axum::{Extension, Router, extract::ConnectInfo, routing::any};
use http::{StatusCode, Version, request::Builder};
use http_body_util::BodyExt as _;
use serde_json::Value;
use tower::ServiceExt as _;

use super::*;
use arsenal_access::secrets::{Token, Tokens};

const TOKEN: &str = "ars_0123456789012345678901234567890123456789";
const READ_TOKEN: &str = "ars_reading_5678901234567890123456789012345678";
const LOCAL: &str = "127.0.0.1:50000";
const ELSEWHERE: &str = "10.0.0.9:50000";

/// Sends a request to a node with these host names. The response contains the name of the
/// principal.
async fn send(names: &[&str], peer: &str, request: Builder) -> (StatusCode, HeaderMap, String) {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("token");
    std::fs::write(&path, TOKEN).unwrap();
    let current = Token::read(&path).unwrap();
    std::fs::write(&path, READ_TOKEN).unwrap();
    let tokens = Tokens { current, accepted: None, reading: Some(Token::read(&path).unwrap()) };
    let rules = GateRules {
        site: None,
        names: names.iter().map(|name| HostName::parse(name).unwrap()).collect(),
        refuses_local_reads: !names.is_empty(),
        trusted: vec!["10.0.0.0/24".parse().unwrap()],
        sessions: Sessions::new(&tokens, arsenal_access::Access::in_memory()),
        answered_by: AnsweredBy::new(&"n-1".parse().unwrap(), Mode::Cluster),
    };
    let name =
        |Extension(principal): Extension<Principal>| async move { principal.name().to_owned() };
    let gate = Gate::new(rules, Router::new().fallback(any(name)));
    let peer: SocketAddr = peer.parse().unwrap();
    let request = request.extension(ConnectInfo(peer)).body(Body::empty()).unwrap();
    let (head, body) = gate.oneshot(request).await.unwrap().into_parts();
    let text = body.collect().await.unwrap().to_bytes();
    (head.status, head.headers, String::from_utf8(text.to_vec()).unwrap())
}

/// Returns the name of the caller if the request is admitted, or else the code of the problem.
async fn verdict_with_names(names: &[&str], peer: &str, request: Builder) -> String {
    let (status, headers, text) = send(names, peer, request).await;
    if status.is_success() {
        return text;
    }
    let problem: Value = serde_json::from_str(&text).unwrap();
    assert_eq!(headers["content-type"], "application/problem+json");
    assert_eq!(problem["status"], status.as_u16());
    assert_eq!(problem["request_id"], headers["arsenal-request-id"].to_str().unwrap());
    problem["code"].as_str().unwrap().to_owned()
}

/// Returns the verdict of a node that has no host names.
async fn verdict(peer: &str, request: Builder) -> String {
    verdict_with_names(&[], peer, request).await
}

fn get(host: &str) -> Builder {
    Request::get("/x").header("host", host)
}

fn bearer(request: Builder) -> Builder {
    request.header("authorization", format!("bearer {TOKEN}"))
}

#[tokio::test]
async fn a_person_at_this_machine_reads_without_a_token() {
    for host in
        ["localhost:4000", "LOCALHOST", "localhost.", "127.0.0.1:4000", "[::1]:4000", "127.1.2.3"]
    {
        assert_eq!(verdict(LOCAL, get(host)).await, "local", "{host}");
        assert_eq!(
            verdict_with_names(&["ops"], LOCAL, get(host)).await,
            "unauthenticated",
            "{host}"
        );
        assert_eq!(verdict(ELSEWHERE, get(host)).await, "unauthenticated", "{host}");
    }
}

#[tokio::test]
async fn the_read_only_token_has_its_own_name() {
    let reading = get("a").header("authorization", format!("Bearer {READ_TOKEN}"));
    assert_eq!(verdict(ELSEWHERE, reading).await, "read-token");
}

#[tokio::test]
async fn a_trusted_proxy_reports_the_user_and_the_host() {
    let forwarded = |request: Builder| {
        request
            .header("x-forwarded-host", "ops.example.org, inner")
            .header("x-forwarded-user", "alice@example.org")
    };
    assert_eq!(verdict(ELSEWHERE, forwarded(bearer(get("a")))).await, "user:alice@example.org");
    assert_eq!(
        verdict("10.0.1.9:1", forwarded(bearer(get("a")))).await,
        "token",
        "not a trusted proxy"
    );
    assert_eq!(
        verdict(ELSEWHERE, forwarded(get("a"))).await,
        "unauthenticated",
        "a name is no token"
    );
    let change = || {
        forwarded(Request::post("/x").header("host", "inner"))
            .header("origin", "https://ops.example.org")
    };
    assert_eq!(verdict(ELSEWHERE, change()).await, "unauthenticated", "its own page");
    assert_eq!(verdict("10.0.1.9:1", change()).await, "forbidden");
}

#[tokio::test]
async fn the_token_is_accepted_under_every_host_name() {
    for host in ["node-a:4000", "arsenal.prod.svc", "ops.example.org", "10.0.0.1", "localhost."] {
        assert_eq!(verdict(ELSEWHERE, bearer(get(host))).await, "token", "{host}");
        assert_eq!(
            verdict(LOCAL, get(host)).await,
            if host == "localhost." { "local" } else { "unauthenticated" }
        );
    }
    let absolute = Request::get("http://evil.example/x").header("host", "localhost");
    assert_eq!(verdict(LOCAL, absolute).await, "unauthenticated", "a page with another host name");
    assert_eq!(
        verdict(ELSEWHERE, bearer(Request::get("/x").version(Version::HTTP_10))).await,
        "token"
    );
}

#[tokio::test]
async fn exactly_one_host_header_is_required() {
    let without_host = Request::get("/x");
    let with_two_hosts = get("localhost").header("host", "localhost");
    for request in [without_host, with_two_hosts, get("a b")] {
        assert_eq!(verdict(LOCAL, request).await, "malformed");
    }
    let old = || Request::get("/healthz").version(Version::HTTP_10);
    assert_eq!(verdict(ELSEWHERE, old()).await, "nobody", "HTTP/1.0 has no `Host` header");
}

#[tokio::test]
async fn a_proxy_in_between_needs_the_token() {
    for name in ["forwarded", "x-forwarded-for", "x-forwarded-host", "x-real-ip", "via"] {
        let request = get("localhost").header(name, "x");
        assert_eq!(verdict(LOCAL, request).await, "unauthenticated", "{name}");
    }
    // These are the headers that nginx sends by default.
    let plain = get("127.0.0.1:4000").version(Version::HTTP_10).header("connection", "close");
    assert_eq!(verdict(LOCAL, plain).await, "unauthenticated");
    let request = bearer(get("localhost").header("via", "x"));
    assert_eq!(verdict(LOCAL, request).await, "token");
}

#[tokio::test]
async fn wrong_credentials_are_refused_everywhere() {
    let wrong =
        [format!("Bearer {TOKEN}x"), "Bearer".into(), "Bearer ".into(), format!("Basic {TOKEN}")];
    for credentials in wrong {
        let request = Request::get("/healthz").header("host", "localhost");
        let request = request.header("authorization", &credentials);
        let (status, headers, _) = send(&[], LOCAL, request).await;
        assert_eq!(status, StatusCode::UNAUTHORIZED, "{credentials}");
        assert_eq!(headers["www-authenticate"], "Bearer realm=\"arsenal\"");
    }
    let twice = bearer(bearer(get("localhost")));
    assert_eq!(verdict(LOCAL, twice).await, "unauthenticated");
}

#[tokio::test]
async fn health_and_the_page_to_sign_in_are_for_everybody() {
    for path in [
        "/healthz",
        "/readyz",
        "/",
        "/-",
        "/-/session",
        "/-/assets/0/app.js",
        "/docs/",
        "/docs/app/x.js",
    ] {
        for host in ["10.0.0.7", "node-a:4000"] {
            let request = Request::get(path).header("host", host);
            assert_eq!(verdict(ELSEWHERE, request).await, "nobody", "{path}");
        }
    }
    for path in
        ["/-/live", "/-/session/codes", "/docs/index.json", "/docs/operations/a.b", "/metrics"]
    {
        let request = Request::get(path).header("host", "10.0.0.7");
        assert_eq!(verdict(ELSEWHERE, request).await, "unauthenticated", "{path}");
    }
}

#[tokio::test]
async fn a_connection_beyond_the_limit_serves_only_probes() {
    for (path, expected) in [("/healthz", "nobody"), ("/metrics", "token"), ("/x", "overloaded")] {
        let request = Request::get(path).header("host", "10.0.0.7").extension(OnlyProbes);
        let request = if path == "/healthz" { request } else { bearer(request) };
        assert_eq!(verdict(ELSEWHERE, request).await, expected, "{path}");
    }
}

#[tokio::test]
async fn a_foreign_page_changes_nothing() {
    let post = || Request::post("/-/session").header("host", "localhost:4000");
    for origin in ["http://evil.example", "null", "http://localhost:4001", "localhost:4000"] {
        assert_eq!(verdict(LOCAL, post().header("origin", origin)).await, "forbidden", "{origin}");
        let socket = get("localhost:4000").header("upgrade", "websocket").header("origin", origin);
        assert_eq!(verdict(LOCAL, socket).await, "forbidden", "{origin}");
    }
    for site in ["cross-site", "same-site"] {
        let request = post().header("sec-fetch-site", site);
        assert_eq!(verdict(LOCAL, request).await, "forbidden", "{site}");
    }
    let own =
        post().header("origin", "http://localhost:4000").header("sec-fetch-site", "same-origin");
    assert_eq!(verdict(LOCAL, own).await, "local");
    assert_eq!(verdict(LOCAL, post()).await, "local", "not a browser");
    let read = get("localhost:4000").header("origin", "http://evil.example");
    assert_eq!(verdict(LOCAL, read).await, "local");
}

#[tokio::test]
async fn a_page_is_known_behind_a_proxy_that_names_another_host() {
    let post = || Request::post("/-/session").header("host", "127.0.0.1:4000");
    let page = || post().header("origin", "https://ops.example.org").header("via", "1.1 x");
    assert_eq!(verdict(LOCAL, page()).await, "forbidden");
    for own_page in
        [page().header("sec-fetch-site", "same-origin"), page().header("arsenal-csrf", "1")]
    {
        assert_eq!(verdict(LOCAL, own_page).await, "nobody");
    }
    assert_eq!(verdict_with_names(&["ops.example.org"], LOCAL, page()).await, "nobody");
    assert_eq!(verdict_with_names(&["other.example.org"], LOCAL, page()).await, "forbidden");
    let (_, _, text) = send(&[], LOCAL, page()).await;
    assert!(text.contains("--http-name ops.example.org"), "{text}");
}

#[tokio::test]
async fn every_answer_names_its_node_protects_browsers_and_keeps_the_request_id() {
    for host in ["localhost", "evil.example"] {
        let request = get(host).header("arsenal-request-id", "mine-1");
        let (status, headers, _) = send(&[], LOCAL, request).await;
        assert_eq!(headers["arsenal-node"], "n-1");
        assert_eq!(headers["arsenal-mode"], "cluster");
        assert_eq!(headers["x-content-type-options"], "nosniff");
        assert_eq!(headers["referrer-policy"], "no-referrer");
        let policy = headers["content-security-policy"].to_str().unwrap();
        assert!(policy.contains("default-src 'self'") && policy.contains("frame-ancestors 'none'"));
        assert!(status.is_success() || headers["arsenal-request-id"] == "mine-1");
    }
}

#[test]
fn duplicate_slashes_at_the_start_of_a_path_are_removed() {
    for (requested, expected) in [
        ("//api/v1/x?a=%2F%2Fb", "/api/v1/x?a=%2F%2Fb"),
        ("///", "/"),
        ("//api//v1", "/api//v1"),
        ("http://host//api", "http://host/api"),
    ] {
        assert_eq!(with_one_leading_slash(&requested.parse().unwrap()).to_string(), expected);
    }
}
