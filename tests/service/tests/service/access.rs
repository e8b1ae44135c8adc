//! Named tokens and the audit without a cluster.

use serde_json::json;

use crate::shop::Shop;

const ANN: &str = "/api/v1/access/tokens/ann";

#[test]
fn they_come_with_a_data_directory_and_outlast_a_kill() {
    let home = tempfile::tempdir().unwrap();
    let folder = home.path().join("state/arsenal/shop");
    let start = || Shop::start(home.path(), &["--data-dir", folder.to_str().unwrap()]);
    let wanted = json!({ "role": "operate", "scopes": ["item"] });
    assert_eq!(Shop::start(home.path(), &[]).call("POST", ANN, Some(&wanted)).0, 404);
    assert_eq!(std::fs::read_dir(&folder).unwrap().count(), 1, "only the token");

    let (status, created) = start().call("POST", ANN, Some(&wanted));
    assert_eq!(status, 201, "{created}");
    let (shop, bearer) = (start(), format!("Bearer {}", created["token"].as_str().unwrap()));
    let as_ann =
        |method, path, body| shop.send(method, path, &[("authorization", &bearer)], body).status();
    let item = json!({ "name": "nail", "cents": 3 });
    assert!(as_ann("POST", "/api/v1/items", Some(&item)).is_success());
    assert_eq!(as_ann("GET", "/api/v1/stock/delivery", None), 403);
    assert_eq!(shop.call("DELETE", ANN, None).0, 200);
    assert_eq!(as_ann("GET", "/api/v1/items", None), 401);

    let (_, audit) = shop.call("GET", "/api/v1/access/audit?kind=change", None);
    let entries = audit["data"]["items"].as_array().unwrap();
    assert_eq!(
        entries.iter().map(|it| &it["by"]).collect::<Vec<_>>(),
        ["token", "token:ann", "token"]
    );
    assert_eq!(entries[1]["arguments"], item);
}
