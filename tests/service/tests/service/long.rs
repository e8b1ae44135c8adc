//! A long operation over HTTP, without a cluster.

use serde_json::{Value, json};

use crate::shop::Shop;

const COUNTS: &str = "/api/v1/stock/counts";

fn address(run: &Value) -> String {
    format!("/api/v1/operations/runs/{}", run["id"].as_str().unwrap())
}

#[test]
fn a_run_has_an_address_at_which_its_result_appears() {
    let home = tempfile::tempdir().unwrap();
    let shop = Shop::start(home.path(), &[]);
    let bearer = format!("Bearer {}", shop.token);
    let headers = [("authorization", bearer.as_str()), ("idempotency-key", "k")];
    let start = || shop.send("POST", COUNTS, &headers, Some(&json!({ "steps": 2 })));
    let (mut first, repeated) = (start(), start());
    let run: Value = first.body_mut().read_json().unwrap();
    let location = address(&run).replace("/api/v1", "..");
    assert_eq!(
        (first.status().as_u16(), &first.headers()["location"]),
        (202, &location.parse().unwrap())
    );
    assert_eq!(repeated.headers()["location"], location, "the same key gets the same run");

    let (_, ended) = shop.call("GET", &format!("{}?wait_ms=30000", address(&run)), None);
    assert_eq!((&ended["state"], &ended["result"]), (&json!("succeeded"), &json!({ "steps": 2 })));
    assert_eq!(
        shop.send("GET", &address(&run), &[], None).status(),
        401,
        "a reader may not see it"
    );
    assert_eq!(shop.call("POST", &format!("{}/cancel", address(&run)), None).0, 409);
}

#[test]
fn a_run_of_a_killed_program_is_lost() {
    let home = tempfile::tempdir().unwrap();
    let counting = json!({ "steps": 100_000 });
    let (_, run) = Shop::start(home.path(), &[]).call("POST", COUNTS, Some(&counting));
    let shop = Shop::start(home.path(), &[]);
    let (_, other) = shop.call("POST", COUNTS, Some(&counting));
    assert_ne!(other["id"], run["id"]);
    let (status, lost) = shop.call("GET", &address(&run), None);
    assert_eq!((status, &lost["state"], &lost["ran"]), (200, &json!("lost"), &json!("unknown")));
}
