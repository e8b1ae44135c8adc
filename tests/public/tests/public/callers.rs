//! Callers of the program's own: how they are identified, and what is theirs.

use serde_json::json;

use crate::server::{Gallery, wait_until};

/// `ada:password-of-ada`.
pub(crate) const ADAS_BASIC: &str = "Basic YWRhOnBhc3N3b3JkLW9mLWFkYQ==";

#[test]
fn each_scheme_identifies_its_caller() {
    let gallery = Gallery::start();
    let ways = [
        ("authorization", "token token-of-ada"),
        ("cookie", "a=b; session=token-of-ada"),
        ("authorization", ADAS_BASIC),
    ];
    for (name, value) in ways {
        assert_eq!(gallery.request("GET /me").header(name, value).send().expect(200), "ada");
    }
    let stale_cookie = gallery
        .request("GET /me")
        .header("cookie", "session=old")
        .header("authorization", ADAS_BASIC);
    assert_eq!(stale_cookie.send().expect(200), "ada");
    assert!(gallery.request("GET /feed").by("ada").send().text().contains("data: \"ada\""));
}

#[test]
fn without_its_caller_an_operation_answers_401_with_the_challenges_of_the_program() {
    let gallery = Gallery::start();
    for request in [
        gallery.request("GET /me"),
        gallery.local("GET /me"),
        gallery.operator("GET /me"),
        gallery.request("GET /me").header("authorization", "Token wrong"),
    ] {
        let response = request.send();
        assert_eq!(response.expect(401)["code"], "unauthenticated");
        let challenges: Vec<_> = response.headers.get_all("www-authenticate").iter().collect();
        assert_eq!(challenges.len(), 3);
        assert_eq!(challenges[0], "Token realm=\"gallery\"");
    }
    let wrong_password = gallery.request("POST /tokens").form("name=ada&password=x").send();
    assert_eq!(
        (wrong_password.status, wrong_password.header("www-authenticate")),
        (401, "Token realm=\"gallery\"")
    );
    assert_eq!(gallery.request("GET /me").by("panic").send().expect(500)["code"], "internal");
    assert_eq!(gallery.request("GET /me").by("ada").send().expect(200), "ada");
}

#[test]
fn a_script_gets_no_challenge_at_which_its_browser_would_ask_for_a_password() {
    let gallery = Gallery::start();
    let response = gallery.request("GET /me").header("x-requested-with", "XMLHttpRequest").send();
    assert_eq!(response.status, 401);
    let challenges: Vec<_> = response.headers.get_all("www-authenticate").iter().collect();
    assert_eq!(
        challenges,
        ["Token realm=\"gallery\"", "Cookie realm=\"gallery\", name=\"session\""]
    );
}

#[test]
fn an_optional_caller_may_be_absent_but_not_wrong() {
    let gallery = Gallery::start();
    let greeting = || gallery.request("GET /greeting");
    let anonymous = json!(["Dear visitor", false, null]);
    assert_eq!(greeting().send().expect(200), anonymous);
    assert_eq!(greeting().header("cookie", "session=ended").send().expect(200), anonymous);
    assert_eq!(gallery.operator("GET /greeting").send().expect(200), anonymous);
    assert_eq!(greeting().by("ada").send().expect(200), json!(["Dear ada", true, null]));
    assert_eq!(greeting().header("authorization", "Token wrong").send().status, 401);
    assert_eq!(greeting().by("banned").send().expect(403)["detail"], "this member is banned");
}

#[test]
fn what_depends_on_the_caller_stays_out_of_shared_caches() {
    let gallery = Gallery::start();
    let cases = [
        (gallery.request("GET /me").by("ada"), 200, "private"),
        (gallery.request("GET /me"), 401, "private"),
        (gallery.request("GET /greeting"), 200, "private"),
        (gallery.operator("GET /statistics"), 200, "private"),
        (gallery.request("GET /size"), 200, ""),
    ];
    for (request, status, cache_control) in cases {
        let response = request.send();
        assert_eq!((response.status, response.header("cache-control")), (status, cache_control));
    }
}

#[test]
fn scopes_are_demanded_and_one_kind_of_caller_is_not_another() {
    let gallery = Gallery::start();
    let order = |name, value: &str| gallery.request("POST /prints").header(name, value).send();
    assert_eq!(order("x-api-key", "partner-with-print").expect(200), "print");
    assert_eq!(order("authorization", "Bearer partner-with-print").expect(200), "print");
    assert_eq!(
        order("x-api-key", "partner-with-browse").expect(403)["detail"],
        "the credentials lack the scope `print`"
    );
    assert_eq!(order("authorization", "Token token-of-ada").status, 401);
    // The program never sees a token of Arsenal, so it cannot say that the key is unknown.
    assert_eq!(
        gallery.operator("POST /prints").send().expect(401)["detail"],
        "credentials are required"
    );
}

#[test]
fn the_public_reaches_nothing_that_is_closed() {
    let gallery = Gallery::start();
    for line in [
        "GET /statistics",
        "GET /metrics",
        "GET /api/v1/access/tokens",
        "GET /api/v1/access/audit",
        "POST /-/session/codes",
    ] {
        assert_eq!(gallery.request(line).send().status, 401, "{line}");
        assert_eq!(gallery.local(line).by("ada").send().status, 401, "{line}");
    }
    assert_eq!(gallery.operator("GET /statistics").send().expect(200), 7);
    assert_eq!(gallery.request("GET /size").header("arsenal-mode", "simulated").send().status, 401);
    let unknown = gallery.request("GET /statistic").send().expect(404);
    assert_eq!(unknown.get("suggestion"), None);
    assert_eq!(gallery.request("DELETE /me").send().expect(405).get("suggestion"), None);
    assert!(gallery.operator("GET /statistic").send().text().contains("/statistics"));
}

#[test]
fn an_open_operation_calls_a_closed_one_only_as_the_program() {
    let gallery = Gallery::start();
    assert_eq!(gallery.request("GET /size").send().expect(200), 7);
    assert_eq!(gallery.local("GET /size?as_program=false").send().status, 401);
}

#[test]
fn a_run_belongs_to_its_caller() {
    let gallery = Gallery::start();
    let start = |seconds| {
        gallery
            .request("POST /exports")
            .by("ada")
            .json(&json!({ "seconds": seconds }))
            .send()
            .expect(202)
    };
    let address = |run: &serde_json::Value| {
        format!("/api/v1/operations/runs/{}", run["id"].as_str().unwrap())
    };
    let ended = address(&start(0));
    let running = address(&start(600));
    let result =
        gallery.request(&format!("GET {ended}?wait_ms=20000")).by("ada").send().expect(200);
    assert_eq!(
        (&result["result"], &result["started_by"]),
        (&json!("albums of ada"), &json!("caller:Member:ada"))
    );

    let list = || gallery.local("GET /api/v1/operations/runs");
    assert_eq!(list().by("ada").send().expect(200)["total"], 2);
    assert_eq!(list().by("bob").send().expect(200)["total"], 0);
    assert_eq!(gallery.request("GET /api/v1/operations/runs").send().status, 401);
    assert_eq!(gallery.operator("GET /api/v1/operations/runs").send().expect(200)["total"], 2);
    assert_eq!(gallery.request(&format!("GET {ended}")).by("bob").send().status, 404);
    assert_eq!(gallery.request(&format!("POST {running}/cancel")).by("bob").send().status, 404);
    assert_eq!(
        gallery.request(&format!("POST {running}/cancel")).by("ada").send().expect(200)["state"],
        "cancelled"
    );
}

#[test]
fn a_key_belongs_to_its_caller_and_replays_status_and_headers() {
    let gallery = Gallery::start();
    let save = |member| {
        let request = gallery.request("PUT /albums/new").by(member).header("idempotency-key", "1");
        let response = request.json(&json!({ "title": "Alps" })).send();
        (
            response.status,
            response.header("x-album-count").to_owned(),
            response.header("idempotency-replayed").to_owned(),
        )
    };
    assert_eq!(save("ada"), (201, "1".into(), String::new()));
    assert_eq!(save("bob"), (201, "2".into(), String::new()));
    assert_eq!(save("ada"), (201, "1".into(), "true".into()));

    let remind = |key| gallery.request("POST /reminders").header("idempotency-key", key).send();
    assert_eq!(remind("1").expect(422)["violations"][0]["name"], "idempotency-key");
    assert_eq!(remind("6f1c1f0e-8f0b-4c53").expect(200), false);
}

#[test]
fn a_rate_belongs_to_its_caller_or_to_its_address() {
    let gallery = Gallery::start_with(&[("ARSENAL_HTTP_TRUST", "127.0.0.1")]);
    let like = |member| gallery.request("POST /albums/alps:like").by(member).send().status;
    assert_eq!(["ada", "ada", "ada", "bob"].map(like), [200, 200, 429, 200]);

    let from = |address| gallery.request("POST /reminders").header("x-forwarded-for", address);
    let addresses = [
        "192.0.2.1",
        "192.0.2.1",
        "192.0.2.1",
        "192.0.2.2",
        "2001:db8::1",
        "2001:db8::2",
        "2001:db8::3",
    ];
    assert_eq!(
        addresses.map(|address| from(address).send().status),
        [200, 200, 429, 200, 200, 200, 429]
    );
    let guess = |token| from("192.0.2.3").header("authorization", token).send().status;
    assert_eq!(["Token a", "Token b", "Token token-of-ada"].map(guess), [401, 401, 429]);
}

#[test]
fn the_public_stays_out_of_the_audit_unless_an_operation_asks() {
    let gallery = Gallery::start();
    assert_eq!(gallery.request("POST /albums/alps:like").by("ada").send().status, 200);
    assert_eq!(gallery.request("POST /albums/alps:like").send().status, 401);
    assert_eq!(
        gallery.request("POST /session").form("name=ada&password=password-of-ada").send().status,
        303
    );
    let mut audit = String::new();
    wait_until("the sign-in is in the audit", || {
        audit = gallery.operator("GET /api/v1/access/audit").send().text().to_owned();
        audit.contains("account.open_session")
    });
    assert!(audit.contains("\"password\":\"***\"") && !audit.contains("album.like"), "{audit}");
}
