//! Requests of surfaces that have all arguments of an operation as one JSON object. They take the
//! same way as requests of HTTP clients, so the same rules apply and the same cluster answers.

use axum::body::Body;
use bytes::Bytes;
use http::{HeaderValue, Method as HttpMethod, Request, Uri, header::ACCEPT};

use super::body::too_large;
use crate::{
    address::pinned_value,
    arguments::Arguments,
    error::{ACCEPT_PROBLEMS, OperationError},
    path_template,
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
    let path = path_of(spec, Arguments::Json(&arguments));
    *request.uri_mut() = Uri::try_from(path).unwrap_or_else(|_| Uri::from_static(spec.path));
    request.headers_mut().insert(ACCEPT, HeaderValue::from_static(ACCEPT_PROBLEMS));
    request.extensions_mut().insert(JsonArguments(arguments));
    request
}

/// Returns the path that leads to an operation, and to no other. A missing value is `-`.
fn path_of(spec: &OperationSpec, arguments: Arguments<'_>) -> String {
    path_template::fill(spec.path, |segment, name| {
        let value = arguments.text(name).filter(|value| !value.is_empty());
        pinned_value(value.as_deref().unwrap_or("-"), segment, spec.is_built_in())
    })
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
