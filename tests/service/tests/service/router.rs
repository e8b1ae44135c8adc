//! The operations as a router in an axum program.

use arsenal_core::{
    prelude::*,
    principal::{Principal, Role},
};
use arsenal_service::Program;
use axum::{
    Extension, Router, body::Body, extract::Request, http::StatusCode, middleware::map_response,
    response::Response, routing::get,
};
use http_body_util::BodyExt as _;
use tower::ServiceExt as _;

#[derive(Clone)]
struct Greeting(&'static str);

/// Greets.
#[operation(get, "/api/v1/greeting", name = "greeting.show")]
async fn greet(#[state] greeting: Greeting) -> Result<&'static str, OperationError> {
    Ok(greeting.0)
}

async fn ask(app: &Router, path: &str) -> (u16, String) {
    let response =
        app.clone().oneshot(Request::get(path).body(Body::empty()).unwrap()).await.unwrap();
    let status = response.status().as_u16();
    (status, String::from_utf8(response.collect().await.unwrap().to_bytes().into()).unwrap())
}

#[tokio::test]
async fn the_program_keeps_its_routes_and_says_who_calls() {
    let api =
        Program::new().called("kitchen", "2.0.0").state(Greeting("hello")).router().await.unwrap();
    assert_eq!(ask(&api, "/api/v1/greeting").await.0, 401);
    let api = api.layer(Extension(Principal::new("guest", Role::Read)));
    let own = || Router::new().route("/", get(async || "own")).fallback(async || "own 404");
    for (app, prefix) in [(own().nest("/inner", api.clone()), "/inner"), (own().merge(api), "")] {
        assert_eq!(
            ask(&app, &format!("{prefix}/api/v1/greeting")).await,
            (200, "\"hello\"".into())
        );
        assert!(ask(&app, &format!("{prefix}/docs/index.json")).await.1.contains("kitchen"));
        assert_eq!(ask(&app, &format!("{prefix}/docs/")).await.0, 200);
        assert_eq!(ask(&app, &format!("{prefix}/other")).await.1, "own 404");
        assert_eq!(ask(&app, "/").await.1, "own");
    }
}

#[tokio::test]
async fn a_missing_state_is_named_with_its_operation() {
    let error = Program::new().router().await.unwrap_err().to_string();
    assert!(error.contains("`greeting.show` at ") && error.contains("Greeting`"), "{error}");
}

#[derive(Clone, serde::Serialize, Parameters)]
struct Opening {
    #[param(default = 9)]
    opening_hour: u8,
}

async fn opening_hour(context: NodeContext) -> Result<String, OperationError> {
    Ok(context.state::<Opening>()?.opening_hour.to_string())
}

#[tokio::test]
async fn the_router_has_the_routes_layers_settings_and_tasks_of_the_program() {
    let (sender, mut started) = tokio::sync::mpsc::channel(1);
    let as_accepted = async |response: Response| (StatusCode::ACCEPTED, response);
    let api = Program::new()
        .state(Greeting("hello"))
        .settings::<Opening>()
        .routes(Router::new().route("/closed", get(opening_hour)))
        .public_routes(Router::new().route("/public", get(opening_hour)))
        .layer(map_response(as_accepted))
        .task("waiter", move |task| {
            let sender = sender.clone();
            async move {
                sender.send(task.state::<Greeting>().unwrap().0).await.unwrap();
                task.stopped().await;
            }
        });
    let api = api.router().await.unwrap();
    assert_eq!(ask(&api, "/public").await, (202, "9".into()));
    assert_eq!(ask(&api, "/closed").await.0, 401);
    let api = api.layer(Extension(Principal::new("guest", Role::Read)));
    assert_eq!(ask(&api, "/closed").await, (202, "9".into()));
    assert_eq!(ask(&api, "/api/v1/greeting").await.0, 202);
    assert_eq!(ask(&api, "/openapi.json").await.0, 200);
    assert_eq!(ask(&api, "/other").await.0, 404);
    assert_eq!(started.recv().await, Some("hello"));
    drop(api);
    assert_eq!(started.recv().await, None, "the task ends with the router");
}
