//! A program without any operation, whose errors are plain text.

use arsenal_core::{
    answer::Text,
    error::{ErrorResponse, OperationError},
};
use arsenal_service::Program;
use axum::{Router, body::Body, http::Request, routing::get};
use http_body_util::BodyExt as _;
use tower::ServiceExt as _;

async fn refuse() -> Result<String, OperationError> {
    Err(OperationError::conflict("sold out"))
}

#[tokio::test]
async fn a_program_needs_a_route_or_an_operation() {
    let refusal = Program::new().router().await.unwrap_err();
    assert!(refusal.to_string().contains("no operation is linked"), "{refusal}");

    let program = Program::new()
        .public_routes(Router::new().route("/tea", get(refuse)))
        .errors(|error| ErrorResponse::new(400, Text(error.detail().to_owned())));
    let request = Request::get("/tea").body(Body::empty()).unwrap();
    let response = program.router().await.unwrap().oneshot(request).await.unwrap();
    assert_eq!(response.status(), 400);
    assert_eq!(response.headers()["content-type"], "text/plain; charset=utf-8");
    assert_eq!(response.into_body().collect().await.unwrap().to_bytes(), "sold out");
}
