//! Responses with an error, for requests that are refused before or outside of the operations.

use axum::{body::Body, response::Response};
use http::{
    HeaderMap, HeaderValue, StatusCode,
    header::{CONTENT_TYPE, WWW_AUTHENTICATE},
};

use super::respond::CREDENTIALS;
use crate::{
    error::{OperationError, PROBLEM_MEDIA_TYPE},
    headers::{REQUEST_ID, RETRY_AFTER},
    request_id::RequestId,
};

/// Returns the problem document of an error, for a request with these headers: its
/// `Arsenal-Request-Id` is kept.
pub fn problem(error: &OperationError, request: &HeaderMap) -> Response {
    let request_id = request
        .get(REQUEST_ID)
        .and_then(|id| RequestId::from_client(id.to_str().ok()?))
        .unwrap_or_else(RequestId::new);
    let document = serde_json::to_vec(&error.to_document(request_id.as_str()))
        .expect("a problem document has only texts and numbers");
    let mut response = Response::new(Body::from(document));
    *response.status_mut() =
        StatusCode::from_u16(error.status()).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
    let headers = response.headers_mut();
    headers.insert(CONTENT_TYPE, HeaderValue::from_static(PROBLEM_MEDIA_TYPE));
    if let Ok(id) = HeaderValue::from_str(request_id.as_str()) {
        headers.insert(REQUEST_ID, id);
    }
    if error.status() == StatusCode::UNAUTHORIZED {
        headers.insert(WWW_AUTHENTICATE, CREDENTIALS);
    }
    if let Some(seconds) = error.retry_after_s() {
        headers.insert(RETRY_AFTER, seconds.into());
    }
    response
}
