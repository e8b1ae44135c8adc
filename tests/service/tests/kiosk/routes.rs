//! Own routes and layers: who reaches them, and what they answer.

use crate::kiosk::{OUTSIDE, Plan, eventually};

#[test]
fn a_closed_route_needs_the_role_of_its_method_and_a_token_without_scopes() {
    let kiosk = Plan::new(&[]).start();
    let statuses = |header: (&str, &str)| {
        ["GET", "POST"].map(|method| kiosk.send(method, "/till", &[header]).status)
    };
    let with = |bearer: &str| statuses(("authorization", bearer));
    assert_eq!(statuses(OUTSIDE), [401, 401]);
    assert_eq!(statuses(("x-local", "reader")), [200, 401]);
    assert_eq!(with("Bearer wrong"), [401, 401]);
    assert_eq!(with("Card of-ada"), [401, 401]);
    assert_eq!(with(&kiosk.bearer), [200, 200]);
    assert_eq!(with(&kiosk.token("rita", "read", &[])), [200, 403]);
    assert_eq!(with(&kiosk.token("otto", "operate", &[])), [200, 200]);
    assert_eq!(with(&kiosk.token("mona", "monitor", &[])), [403, 403]);
    assert_eq!(with(&kiosk.token("sam", "admin", &["setting"])), [403, 403]);
    assert_eq!(kiosk.send("GET", "/till", &[OUTSIDE]).header("server"), None, "no layer sees it");

    let audit = || kiosk.operate("GET", "/api/v1/access/audit?kind=refusal").text;
    let expected = ["rita", "mona", "sam", "/till", "unknown credentials"];
    assert!(eventually(|| expected.iter().all(|text| audit().contains(text))), "{}", audit());
    assert!(!audit().contains("otto"));
}

#[test]
fn one_path_may_have_a_public_and_a_closed_method() {
    let kiosk = Plan::new(&[]).start();
    assert_eq!(kiosk.send("GET", "/hello", &[OUTSIDE]).text, "nobody");
    assert_eq!(kiosk.send("GET", "/hello", &[]).text, "nobody", "as in production");
    assert_eq!(kiosk.send("POST", "/hello", &[OUTSIDE]).status, 401);
    assert_eq!(kiosk.operate("POST", "/hello").status, 200);
    for closed in ["/settings", "/metrics", "/api/v1/access/tokens"] {
        assert_eq!(kiosk.send("GET", closed, &[OUTSIDE]).status, 401, "{closed}");
    }
}

#[test]
fn a_route_identifies_the_callers_of_the_program() {
    let kiosk = Plan::new(&[]).start();
    assert_eq!(kiosk.send("GET", "/me", &[("authorization", "Card of-ada")]).text, "ada");
    assert_eq!(kiosk.send("GET", "/me", &[("cookie", "card=of-bob")]).text, "bob");
    let missing = kiosk.send("GET", "/me", &[]);
    assert_eq!(missing.status, 401);
    assert!(missing.header("www-authenticate").unwrap().starts_with("Card"), "{missing:?}");
    assert_eq!(kiosk.send("GET", "/maybe", &[]).text, "false");
    assert_eq!(kiosk.send("GET", "/maybe", &[("authorization", "Card of-ada")]).text, "true");
    assert_eq!(kiosk.send("GET", "/maybe", &[("authorization", "Card forged")]).status, 401);
}

#[test]
fn an_error_or_a_panic_is_logged_and_fails_only_its_request() {
    let kiosk = Plan::new(&[]).start();
    for (path, reason) in [("/broken", "the shelf fell"), ("/panic", "has panicked: the roof fell")]
    {
        let failed = kiosk.send("GET", path, &[]);
        assert_eq!((failed.status, &failed.json()["code"]), (500, &"internal".into()));
        assert!(!failed.text.contains("fell"), "{failed:?}");
        let log = kiosk.wait_for("output", reason);
        assert!(log.contains(failed.header("arsenal-request-id").unwrap()), "{log}");
    }
}

#[test]
fn errors_of_routes_have_the_shape_of_the_program() {
    let kiosk = Plan::new(&[]).variant("shaped").start();
    for path in ["/me", "/till", "/broken", "/nothing"] {
        let failed = kiosk.send("GET", path, &[OUTSIDE]);
        assert!(failed.json().is_array(), "{path}: {failed:?}");
    }
    assert_eq!(kiosk.send("GET", "/broken", &[]).header("server"), Some("NEWS"));
}

#[test]
fn layers_are_around_the_operations_and_routes_of_the_program_only() {
    let kiosk = Plan::new(&[]).start();
    let sign = |method, path| kiosk.operate(method, path).header("server").map(str::to_owned);
    for (method, path) in
        [("GET", "/settings"), ("PUT", "/papers/a"), ("GET", "/till"), ("GET", "/hello")]
    {
        assert_eq!(sign(method, path).as_deref(), Some("NEWS"), "{path}");
    }
    for path in ["/healthz", "/metrics", "/openapi.json", "/api/v1/access/tokens"] {
        assert_eq!(sign("GET", path), None, "{path}");
    }

    let asks =
        [OUTSIDE, ("origin", "https://app.example"), ("access-control-request-method", "PUT")];
    for open in ["/papers/a", "/hello"] {
        let preflight = kiosk.send("OPTIONS", open, &asks);
        assert_eq!(preflight.status, 200, "{open}");
        assert_eq!(preflight.header("access-control-allow-origin"), Some("https://app.example"));
    }
    assert_eq!(kiosk.send("OPTIONS", "/till", &asks).status, 401);
}

#[test]
fn static_files_are_served_below_a_path_and_as_the_fallback() {
    let with_files = |variant| {
        let plan = Plan::new(&[]).variant(variant).file("private.txt", "private");
        plan.file("site/index.html", "<h1>Kiosk</h1>").file("site/app.js", "open();").start()
    };
    let kiosk = with_files("public-files");
    let get = |path| kiosk.send("GET", path, &[OUTSIDE]);
    assert_eq!(get("/").text, "<h1>Kiosk</h1>");
    assert_eq!([get("/app.js").text, get("/static/app.js").text], ["open();", "open();"]);
    let part = kiosk.send("GET", "/app.js", &[OUTSIDE, ("range", "bytes=0-3")]);
    assert_eq!((part.status, part.text.as_str()), (206, "open"));
    assert_eq!(get("/static/%2e%2e/private.txt").status, 404);
    assert_eq!(get("/missing.js").json()["code"], "not_found");
    assert_eq!(get("/settings").status, 401);
    assert!(kiosk.operate("GET", "/setings").text.contains("did you mean"));

    let kiosk = with_files("closed-files");
    for path in ["/", "/app.js"] {
        assert_eq!(kiosk.send("GET", path, &[OUTSIDE]).status, 401, "{path}");
        assert_eq!(kiosk.operate("GET", path).status, 200, "{path}");
    }
}

#[test]
fn an_unknown_path_is_a_problem_but_the_404_of_a_route_stays() {
    let kiosk = Plan::new(&[]).start();
    assert_eq!(kiosk.send("GET", "/nothing", &[OUTSIDE]).json()["code"], "not_found");
    assert_eq!(kiosk.send("GET", "/", &[OUTSIDE]).header("location"), Some("docs/"));
    let gone = kiosk.send("GET", "/gone", &[OUTSIDE]);
    assert_eq!((gone.status, gone.text.as_str()), (404, ""));
}

#[test]
fn a_route_that_cannot_be_reached_is_named_at_the_start() {
    let log = Plan::new(&[]).variant("public-files").start().read("output");
    assert!(
        log.contains("`/papers/today` is never used") && log.contains("`/docs/mine` is never used"),
        "{log}"
    );
    assert_eq!(log.matches("is never used").count(), 2, "{log}");

    let (code, output) = Plan::new(&[]).variant("same-route").run();
    assert_eq!(code, 1);
    assert!(
        output.contains("kiosk: the routes cannot be served together") && output.contains("/hello"),
        "{output}"
    );
}

#[test]
fn a_layer_shows_no_foreign_page_what_this_machine_may_read() {
    let kiosk = Plan::new(&[]).start();
    let page = [("origin", "https://app.example"), ("sec-fetch-site", "cross-site")];
    for (path, refusal) in [("/settings", 403), ("/till", 401)] {
        assert_eq!(kiosk.send("GET", path, &[]).status, 200, "{path}");
        assert_eq!(kiosk.send("GET", path, &page).status, refusal, "{path}");
    }
}

#[test]
fn listed_origins_leave_other_preflight_requests_to_the_layers() {
    let kiosk = Plan::new(&["--http-origin", "https://ops.example"]).start();
    for origin in ["https://app.example", "https://ops.example"] {
        let asks = [OUTSIDE, ("origin", origin), ("access-control-request-method", "PUT")];
        let preflight = kiosk.send("OPTIONS", "/papers/a", &asks);
        assert_eq!(preflight.header("access-control-allow-origin"), Some(origin));
    }
}

#[test]
fn a_read_with_an_offer_of_http_2_is_no_change() {
    let kiosk = Plan::new(&[]).start();
    let offer = [("connection", "Upgrade, HTTP2-Settings"), ("upgrade", "h2c")];
    assert_eq!(kiosk.send("GET", "/till", &offer).status, 200);
}

#[test]
fn a_webhook_gets_its_own_authorization_and_the_exact_bytes() {
    let kiosk = Plan::new(&[]).start();
    for (signature, status) in [("Signature 5", 200), ("Signature 2", 403)] {
        let headers = [OUTSIDE, ("authorization", signature)];
        assert_eq!(kiosk.send_json("POST", "/deliveries", &headers, "{  } ").status, status);
    }
}
