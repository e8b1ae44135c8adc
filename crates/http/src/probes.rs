//! The health endpoints `/healthz` and `/readyz`.

use std::sync::Arc;

use arsenal_core::{
    answer::JSON_MEDIA_TYPE,
    error::{Code, OperationError},
    http::problem,
    registry::{Registry, RegistryError},
};
use axum::{
    Router,
    response::{IntoResponse as _, Response},
    routing::{MethodRouter, get},
};
use http::{HeaderMap, HeaderValue, header};

/// The readiness check, which runs for each request. `Err` has the reason why the node is not
/// ready.
pub type Readiness = Arc<dyn Fn() -> Result<(), OperationError> + Send + Sync>;

/// The path of the liveness probe, which succeeds as long as the process answers.
pub const HEALTH: &str = "/healthz";

/// The path of the readiness probe, which succeeds if the node should receive requests.
pub const READINESS: &str = "/readyz";

/// Returns the routes of the health endpoints.
pub fn routes(readiness: Readiness) -> Router {
    Router::new().route(HEALTH, read_only(get(async || status("ok")))).route(
        READINESS,
        read_only(get(async move |headers: HeaderMap| answer_readiness(&readiness, &headers))),
    )
}

/// Checks that the health endpoints can be served beside the operations. The registry does not
/// reserve their paths, because a program with a server of its own may use them.
///
/// # Errors
///
/// An operation has the route of a health endpoint.
pub fn check_beside(registry: &Registry) -> Result<(), RegistryError> {
    registry.check_reads_are_free(&[HEALTH, READINESS])
}

/// Refuses all methods except `GET` and `HEAD`.
fn read_only(reads: MethodRouter) -> MethodRouter {
    reads.fallback(async |headers: HeaderMap| {
        let error = OperationError::new(Code::MethodNotAllowed, "this page is read-only");
        let mut response = problem(&error, &headers);
        response.headers_mut().insert(header::ALLOW, HeaderValue::from_static("GET, HEAD"));
        response
    })
}

/// Runs the readiness check, and answers with its result.
fn answer_readiness(readiness: &Readiness, headers: &HeaderMap) -> Response {
    match readiness() {
        Ok(()) => status("ready"),
        Err(error) => problem(&error, headers),
    }
}

/// Returns a successful response with the body `{"status":"…"}`.
fn status(text: &str) -> Response {
    let body = format!(r#"{{"status":"{text}"}}"#);
    ([(header::CONTENT_TYPE, JSON_MEDIA_TYPE)], body).into_response()
}

#[cfg(test)]
mod tests {
    use axum::body::Body;
    use http::{Request, StatusCode};
    use http_body_util::BodyExt as _;
    use tower::ServiceExt as _;

    use super::*;

    async fn send(readiness: Readiness, request: Request<Body>) -> (StatusCode, HeaderMap, String) {
        let (head, body) = routes(readiness).oneshot(request).await.unwrap().into_parts();
        let text = body.collect().await.unwrap().to_bytes();
        (head.status, head.headers, String::from_utf8(text.to_vec()).unwrap())
    }

    fn get(path: &str) -> Request<Body> {
        Request::get(path).body(Body::empty()).unwrap()
    }

    fn is_ready() -> Readiness {
        Arc::new(|| Ok(()))
    }

    #[tokio::test]
    async fn readiness_is_checked_at_each_request() {
        assert_eq!(send(is_ready(), get("/healthz")).await.2, r#"{"status":"ok"}"#);
        assert_eq!(send(is_ready(), get("/readyz")).await.0, 200);
        let forming: Readiness =
            Arc::new(|| Err(OperationError::new(Code::ClusterForming, "b and c are missing")));
        let (status, headers, text) = send(forming.clone(), get("/readyz")).await;
        assert_eq!(
            (status.as_u16(), &headers["content-type"]),
            (503, &"application/problem+json".parse().unwrap())
        );
        assert!(text.contains("cluster_forming") && text.contains("b and c"), "{text}");
        assert_eq!(send(forming, get("/healthz")).await.0, 200, "the process is still alive");
    }

    #[tokio::test]
    async fn a_page_cannot_be_written() {
        let request = Request::post("/healthz").body(Body::empty()).unwrap();
        let (status, headers, text) = send(is_ready(), request).await;
        assert_eq!(status, 405);
        assert_eq!(headers["allow"], "GET, HEAD");
        assert!(text.contains("method_not_allowed"), "{text}");
    }
}
