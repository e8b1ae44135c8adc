//! Settings, tokens, metrics, probes and the stop of a program whose `main` has one line.

use std::{
    fs,
    io::{BufRead as _, BufReader, Write as _},
    net::TcpStream,
    time::{Duration, Instant},
};

use arsenal_test_support::reserved_port;
use rustix::process::Signal;
use serde_json::json;

use crate::shop::{Shop, run};

#[test]
fn reading_is_free_on_this_machine_and_all_else_needs_the_token() {
    let home = tempfile::tempdir().unwrap();
    let shop = Shop::start(home.path(), &[]);
    let tea = json!({ "name": "Tea", "cents": 450 });
    assert_eq!(shop.send("POST", "/api/v1/items", &[], Some(&tea)).status(), 401);
    assert_eq!(shop.call("POST", "/api/v1/items", Some(&tea)).0, 201);
    let proxied = [("x-forwarded-for", "192.0.2.7")];
    for (path, here, elsewhere) in [
        ("/api/v1/items/Tea", 200, 401),
        ("/openapi.json", 200, 401),
        ("/docs/index.json", 200, 401),
        ("/docs/operations/item.list", 200, 401),
        ("/metrics", 200, 401),
        ("/", 200, 200),
        ("/healthz", 200, 200),
        ("/readyz", 200, 200),
        ("/api/v1/item", 404, 401),
    ] {
        assert_eq!(shop.send("GET", path, &[], None).status(), here, "{path}");
        assert_eq!(shop.send("GET", path, &proxied, None).status(), elsewhere, "{path}");
    }
    assert_eq!(shop.send("HEAD", "/api/v1/items/Tea", &[], None).status(), 200);
    assert_eq!(shop.call("DELETE", "/api/v1/items/Tea", None).0, 405);
    let metrics = shop.send("GET", "/metrics", &[], None).body_mut().read_to_string().unwrap();
    let created = r#"arsenal_operation_invocations_total{operation="item.create",code="ok"} 1"#;
    assert!(
        metrics.contains(created) && metrics.contains("arsenal_http_connections "),
        "{metrics}"
    );
}

#[test]
fn documents_are_compressed_and_sent_once() {
    let home = tempfile::tempdir().unwrap();
    let shop = Shop::start(home.path(), &[]);
    let read = |coding| {
        let mut response = shop.send("GET", "/openapi.json", &[("accept-encoding", coding)], None);
        let tag = response.headers()["etag"].to_str().unwrap().to_owned();
        (tag, response.body_mut().read_to_vec().unwrap())
    };
    let ((tag, plain), (weak, packed)) = (read("identity"), read("gzip"));
    assert!(
        packed.starts_with(&[0x1f, 0x8b]) && packed.len() * 4 < plain.len(),
        "{}",
        packed.len()
    );
    for tag in [tag, weak] {
        assert_eq!(
            shop.send("GET", "/openapi.json", &[("if-none-match", &tag)], None).status(),
            304
        );
    }
}

#[test]
fn mistakes_in_the_settings_are_named_together() {
    let home = tempfile::tempdir().unwrap();
    let file = home.path().join("shop.toml");
    fs::write(&file, "http-idle = '0s'").unwrap();
    let refused = run(home.path(), &["serve", "--http=:0", "--config", file.to_str().unwrap()]);
    let said = String::from_utf8(refused.stderr).unwrap();
    assert_eq!((refused.status.code(), said.lines().count()), (Some(2), 2), "{said}");
    assert!(said.contains("shop: `http-idle` in ") && said.contains("--insecure-bind"), "{said}");
    let mistyped = run(home.path(), &["--http", "127.0.0.1:0", "--log-formt", "json"]).stderr;
    assert!(String::from_utf8(mistyped).unwrap().contains("did you mean --log-format?"));
    let version = run(home.path(), &["--version"]).stdout;
    assert_eq!(version, format!("shop {}\n", env!("CARGO_PKG_VERSION")).as_bytes());
}

#[test]
fn a_signal_reloads_the_token() {
    let home = tempfile::tempdir().unwrap();
    let mut shop = Shop::start(home.path(), &["serve"]);
    fs::write(home.path().join("state/arsenal/shop/token"), "new".repeat(11)).unwrap();
    shop.signal(Signal::HUP);
    let began = Instant::now();
    while shop.call("GET", "/api/v1/items", None).0 != 401 {
        assert!(began.elapsed() < Duration::from_secs(30), "the old token still works");
    }
    shop.token = "new".repeat(11);
    assert_eq!(shop.call("GET", "/api/v1/items", None).0, 200);
}

#[test]
fn a_stop_ends_streams_and_runs_in_order() {
    let home = tempfile::tempdir().unwrap();
    let mut shop = Shop::start(home.path(), &[]);
    let counting = json!({ "steps": 100_000 });
    assert_eq!(shop.call("POST", "/api/v1/stock/counts", Some(&counting)).0, 202);
    let stream = shop.send("GET", "/api/v1/stock/ticks", &[], None).into_body().into_reader();
    shop.signal(Signal::TERM);
    let events: Vec<String> = BufReader::new(stream).lines().map_while(Result::ok).collect();
    let last = events.iter().rfind(|line| line.starts_with("data:")).unwrap();
    assert!(last.contains("this server is shutting down") && !last.contains("node"), "{last}");
    assert_eq!(shop.process.wait().unwrap().code(), Some(0));
}

#[test]
fn the_address_for_probes_is_not_ready_while_the_last_requests_finish() {
    let home = tempfile::tempdir().unwrap();
    let probes = format!("127.0.0.1:{}", reserved_port());
    let mut shop = Shop::start(home.path(), &["serve", "--probes", &probes]);
    // The program waits for the body of this request, and so does not end at once.
    let mut unfinished = TcpStream::connect(shop.address.trim_start_matches("http://")).unwrap();
    let head = format!(
        "POST /api/v1/items HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer {}\r\n\
         Content-Type: application/json\r\nContent-Length: 2\r\nExpect: 100-continue\r\n\r\n",
        shop.token
    );
    unfinished.write_all(head.as_bytes()).unwrap();
    let first_line = BufReader::new(&unfinished).lines().next().unwrap().unwrap();
    assert_eq!(first_line, "HTTP/1.1 100 Continue");

    shop.address = format!("http://{probes}");
    let readiness = || shop.send("GET", "/readyz", &[], None).status().as_u16();
    assert_eq!(readiness(), 200);
    shop.signal(Signal::TERM);
    // If the answer never changes, a request fails once the program has ended.
    let changed = std::iter::repeat_with(readiness).find(|status| *status != 200);
    assert_eq!(changed, Some(503));
    drop(unfinished);
    assert_eq!(shop.process.wait().unwrap().code(), Some(0));
}
