//! Requests of surfaces that have all arguments of an operation as one JSON object. They take the
//! same way as requests of HTTP clients, so the same rules apply and the same cluster answers.

use axum::body::Body;
use bytes::Bytes;
use http::{HeaderValue, Method as HttpMethod, Request, Uri, header::ACCEPT};

use super::body::too_large;
use crate::{
    address::past_fixed_route,
    arguments::Arguments,
    error::{ACCEPT_PROBLEMS, OperationError},
    spec::{Method, OperationSpec},
};

/// Request extension: all arguments by name. Path, query and body of the request are not read then.
#[derive(Clone, Debug)]
pub(super) struct JsonArguments(pub(super) Bytes);

impl JsonArguments {
    /// Checks the size, which is limited as that of a request body.
    pub(super) fn check(&self, spec: &OperationSpec) -> Result<(), OperationError> {
        let bytes_max = spec.buffered_bytes_max();
        if self.0.len() > bytes_max { Err(too_large(bytes_max)) } else { Ok(()) }
    }
}

/// Returns a request for [`router`](super::router) that runs an operation with these arguments: one
/// JSON object with all parameters by name. The caller adds the
/// [`Principal`](crate::principal::Principal) as an extension, and headers such as `Arsenal-Mode`.
pub fn json_request(spec: &OperationSpec, arguments: Bytes) -> Request<Body> {
    let mut request = Request::new(Body::empty());
    *request.method_mut() = method(spec.method);
    let path = past_fixed_routes(spec.path, &Arguments::Json(&arguments).path(spec));
    *request.uri_mut() = Uri::try_from(path).unwrap_or_else(|_| Uri::from_static(spec.path));
    request.headers_mut().insert(ACCEPT, HeaderValue::from_static(ACCEPT_PROBLEMS));
    request.extensions_mut().insert(JsonArguments(arguments));
    request
}

/// Encodes each value in a path so that it is no fixed segment of another route.
fn past_fixed_routes(template: &str, path: &str) -> String {
    let segments = template.split('/').zip(path.split('/')).map(|(pattern, segment)| {
        if pattern.starts_with('{') { past_fixed_route(segment) } else { segment.to_owned() }
    });
    segments.collect::<Vec<_>>().join("/")
}

/// Converts the method of an operation to the type that HTTP requests have.
pub(super) const fn method(method: Method) -> HttpMethod {
    match method {
        Method::Get => HttpMethod::GET,
        Method::Post => HttpMethod::POST,
        Method::Put => HttpMethod::PUT,
        Method::Patch => HttpMethod::PATCH,
        Method::Delete => HttpMethod::DELETE,
    }
}
