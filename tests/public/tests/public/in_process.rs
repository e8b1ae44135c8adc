//! The operations without a server: in unit tests, and as a router, on a clock that the test controls.

use std::{convert::Infallible, fs, sync::Arc, time::Duration};

use arsenal_core::{
    context::{NodeParts, Services},
    membership::{Alone, Mode},
    name::NodeName,
    registry::Registry,
    request::UploadFolder,
    testing,
};
use axum::{Router, body::Body, http::Request};
use futures_util::{StreamExt as _, stream};
use gallery::{Member, Partner};
use serde_json::json;
use tempfile::TempDir;
use tower::ServiceExt as _;

use crate::server::wait_until;

fn ada() -> Member {
    Member { name: String::from("ada") }
}

fn router(services: Services) -> Router {
    let name: NodeName = "alone".parse().unwrap();
    let registry = Arc::new(Registry::standalone().unwrap());
    let cluster = Arc::new(Alone::new(name.clone()));
    arsenal_core::http::router(Arc::new(NodeParts::new(
        name,
        cluster,
        registry,
        services,
        Mode::Cluster,
    )))
}

#[tokio::test]
async fn a_unit_test_signs_in_and_sees_the_whole_response() {
    let input = json!({ "album-id": "new", "title": "Alps" });
    let response = testing::node().signed_in(ada()).respond("album.save", &input).await.unwrap();
    assert_eq!(
        (response.status().as_u16(), &response.headers()["location"]),
        (201, &"/albums/new".parse().unwrap())
    );
    assert_eq!(response.body(), "{\"title\":\"Alps\"}");

    let as_administrator = testing::node().respond("album.save", &input).await.unwrap_err();
    assert_eq!(as_administrator.status(), 401);
    let browser = Partner { scope: String::from("browse") };
    let without_scope =
        testing::node().signed_in(browser).call::<String>("print.order", json!({})).await;
    assert_eq!(without_scope.unwrap_err().status(), 403);
}

#[tokio::test]
async fn a_router_identifies_callers_and_refuses_the_cookie_of_a_foreign_page() {
    let like = |origin| {
        let request = Request::post("/albums/a:like")
            .header("host", "gallery.example")
            .header("origin", origin);
        router(Services::default())
            .oneshot(request.header("cookie", "session=token-of-ada").body(Body::empty()).unwrap())
    };
    assert_eq!(like("https://gallery.example").await.unwrap().status(), 200);
    assert_eq!(like("https://evil.example").await.unwrap().status(), 403);
}

#[tokio::test(start_paused = true)]
async fn an_upload_that_is_too_slow_leaves_nothing_behind() {
    let folder = TempDir::new().unwrap();
    let routes = router(Services::default().with(UploadFolder::open(folder.path().to_owned())));
    let trickle = stream::repeat(vec![0_u8; 100]).then(async |chunk| {
        tokio::time::sleep(Duration::from_secs(1)).await;
        Ok::<_, Infallible>(chunk)
    });
    let request = Request::put("/originals/a.png").header("authorization", "Token token-of-ada");
    let response = routes.oneshot(request.body(Body::from_stream(trickle)).unwrap()).await.unwrap();
    assert_eq!(response.status(), 408);
    wait_until("the temporary file is gone", || {
        fs::read_dir(folder.path()).unwrap().next().is_none()
    });
}

#[tokio::test]
async fn the_files_of_a_killed_process_are_removed_when_they_are_old() {
    let folder = TempDir::new().unwrap();
    let [old, young] =
        ["old", "young"].map(|name| folder.path().join(format!("arsenal-upload-{name}")));
    let make_old =
        |file| fs::File::create(file).unwrap().set_modified(std::time::UNIX_EPOCH).unwrap();
    make_old(&old);
    fs::write(&young, "").unwrap();
    let routes = router(Services::default().with(UploadFolder::open(folder.path().to_owned())));
    assert_eq!((old.exists(), young.exists()), (false, true));

    make_old(&young);
    let request = Request::put("/originals/a.png").header("authorization", "Token token-of-ada");
    routes.oneshot(request.body(Body::from("png")).unwrap()).await.unwrap();
    assert!(!young.exists());
}
