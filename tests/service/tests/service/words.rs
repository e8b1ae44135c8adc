//! Neither the documents nor the errors of a program without a cluster speak of one.

use serde_json::json;

use crate::shop::Shop;

fn assert_no_cluster(what: &str, text: &str) {
    let text = text.to_lowercase();
    for word in ["cluster", "node", "quorum", "simulat", "partition", "voter"] {
        let around =
            text.find(word).map(|at| &text[text.floor_char_boundary(at.saturating_sub(80))..]);
        assert_eq!(around, None, "{what} has `{word}`");
    }
}

#[test]
fn no_document_speaks_of_a_cluster() {
    let home = tempfile::tempdir().unwrap();
    let shop = Shop::start(home.path(), &[]);
    for path in ["/openapi.json", "/openapi-3.0.json"] {
        let (status, document) = shop.call("GET", path, None);
        assert_eq!((status, &document["info"]["title"]), (200, &json!("shop")));
        assert_no_cluster(path, &document.to_string());
    }
}

#[test]
fn no_error_speaks_of_a_cluster() {
    let home = tempfile::tempdir().unwrap();
    let shop = Shop::start(home.path(), &[]);
    let bearer = format!("Bearer {}", shop.token);
    let token = [("authorization", bearer.as_str())];
    let wrong = json!({ "name": "", "cents": 0 });
    for (status, method, path, headers, body) in [
        (401, "POST", "/api/v1/items", &[][..], Some(&wrong)),
        (401, "GET", "/api/v1/items", &[("authorization", "Bearer x")], None),
        (401, "GET", "/api/v1/items", &[("x-forwarded-for", "192.0.2.7")], None),
        (403, "POST", "/api/v1/items", &[("origin", "https://other.example")], Some(&wrong)),
        (404, "GET", "/api/v1/nothing", &token, None),
        (404, "GET", "/api/v1/items/nothing", &token, None),
        (404, "GET", "/api/v1/operations/runs/x.1.1", &token, None),
        (405, "PUT", "/api/v1/items", &token, Some(&wrong)),
        (422, "POST", "/api/v1/items", &token, Some(&wrong)),
        (504, "GET", "/api/v1/stock/delivery", &token, None),
        (429, "GET", "/api/v1/stock/delivery", &token, None),
    ] {
        let mut response = shop.send(method, path, headers, body);
        let text = response.body_mut().read_to_string().unwrap();
        assert_eq!(response.status(), status, "{path}: {text}");
        assert_no_cluster(path, &format!("{:?} {text}", response.headers()));
    }
}
