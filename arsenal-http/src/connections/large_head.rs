//! The response to a request head that is too large. hyper refuses such a head with an empty body,
//! and has no hook for another one, so the connection replaces what hyper writes.

use arsenal_core::{
    error::{Code, OperationError, PROBLEM_MEDIA_TYPE},
    headers::REQUEST_ID,
    request_id::RequestId,
};

use super::HEAD_BYTES_MAX;

/// Maximum number of headers of a request: the default of hyper, which keeps them on the stack.
const HEADERS_MAX: usize = 100;

/// The first line of hyper's response.
pub(super) const STATUS_LINE: &str = "HTTP/1.1 431 Request Header Fields Too Large\r\n";

/// Returns the whole response, with a problem that names the limits.
pub(super) fn response() -> Vec<u8> {
    let detail = format!(
        "the request line and the headers have more than {HEAD_BYTES_MAX} bytes, or there are more \
         than {HEADERS_MAX} headers"
    );
    let error = OperationError::new(Code::TooLarge, detail)
        .suggest("send a shorter query, or fewer cookies");
    let id = RequestId::new();
    let mut problem = error.to_problem(id.as_str());
    problem.status = 431;
    let body = serde_json::to_string(&problem).expect("a problem has only texts and numbers");
    let (id, length) = (id.as_str(), body.len());
    let response = format!(
        "{STATUS_LINE}connection: close\r\n{REQUEST_ID}: {id}\r\n\
         content-type: {PROBLEM_MEDIA_TYPE}\r\ncontent-length: {length}\r\n\r\n{body}"
    );
    response.into_bytes()
}
