//! Signing in with a browser: the token once, then a cookie.

use serde_json::{Value, json};

use crate::harness::{Answer, Client, Cluster, Dev, Tab};

const CALLER: &str = "/api/v1/caller";
const SESSION: &str = "/-/session";

fn sign_in(node: &Client, shown: &Value) -> Answer {
    node.request("POST", SESSION).json(shown).send()
}

/// Returns name and value of the cookie, as the browser sends them back.
fn cookie(answer: &Answer) -> String {
    let cookie = answer.header("set-cookie");
    for attribute in ["; Path=/;", "; HttpOnly", "; SameSite=Strict", "; Max-Age=43200"] {
        assert!(cookie.contains(attribute), "{cookie}");
    }
    cookie.split_once(';').unwrap().0.to_owned()
}

fn with<'a>(
    node: &'a Client,
    cookie: &str,
    method: &str,
    path: &str,
) -> crate::harness::Request<'a> {
    node.request(method, path).header("cookie", cookie)
}

#[test]
fn who_signs_in_may_change_things_on_every_node() {
    let cluster = Cluster::start(2);
    let [a, b] = ["a", "b"].map(|name| cluster.node(name));
    let local = a.get(CALLER).ok(200);
    assert_eq!((&local["name"], &local["role"]), (&json!("local"), &json!("read")), "{local}");
    let wrong = "ars_".repeat(10);
    sign_in(a, &json!({ "token": wrong })).problem(401, "unauthenticated");
    sign_in(a, &json!({ "password": wrong })).problem(400, "malformed");

    let signed_in = sign_in(a, &json!({ "token": a.token() }));
    let caller = signed_in.json()["caller"].clone();
    assert_eq!((&caller["role"], &caller["is_authenticated"]), (&json!("admin"), &json!(true)));
    let cookie = cookie(&signed_in);
    assert_eq!(
        with(b, &cookie, "GET", CALLER).send().ok(200),
        caller,
        "the other node accepts it, too"
    );

    let sandbox = json!({ "name": "mine", "children": [] });
    let post = || with(b, &cookie, "POST", "/api/v1/cluster/sandboxes").json(&sandbox);
    post().send().problem(403, "forbidden");
    post().header("origin", "http://evil.example").send().problem(403, "forbidden");
    post().header("arsenal-csrf", "1").send().ok(201);

    let signed_out = with(a, &cookie, "DELETE", SESSION).header("arsenal-csrf", "1").send();
    assert_eq!(signed_out.status, 204);
    assert!(signed_out.header("set-cookie").contains("Max-Age=0"));
}

#[test]
fn from_elsewhere_there_is_only_the_page_until_somebody_signs_in() {
    let cluster = Cluster::start(1);
    let node = cluster.node("a");
    let far = |path: &str| node.request("GET", path).header("x-forwarded-for", "10.0.0.1");
    far(CALLER).send().problem(401, "unauthenticated");
    far("/docs/index.json").send().problem(401, "unauthenticated");
    let page = far("/").send();
    assert_eq!(page.status, 200);
    let text = page.text();
    let (_, script) = text.split_once("src=\"").unwrap();
    assert_eq!(far(&format!("/{}", script.split_once('"').unwrap().0)).send().status, 200);

    let signed_in = node.request("POST", SESSION).header("x-forwarded-for", "10.0.0.1");
    let cookie = cookie(&signed_in.json(&json!({ "token": node.token() })).send());
    assert_eq!(far(CALLER).header("cookie", &cookie).send().ok(200)["role"], "admin");
    let other = format!("{cookie}0");
    far(CALLER).header("cookie", &other).send().problem(401, "unauthenticated");
    let from_far = [("x-forwarded-for", "10.0.0.1"), ("cookie", cookie.as_str())];
    assert!(Tab::open(node.address(), &from_far).is_ok());
}

#[test]
fn the_address_that_dev_prints_signs_in_once() {
    let dev = Dev::start(&["--no-demo", "--nodes", "1"]);
    let printed = dev.until_printed("/#/now?sign-in=");
    let (_, code) = printed.split_once("sign-in=").unwrap();
    let node = dev.node(0);
    node.request("POST", "/-/session/codes").send().problem(403, "forbidden");
    cookie(&sign_in(&node, &json!({ "code": code })));
    sign_in(&node, &json!({ "code": code })).problem(401, "unauthenticated");
}
