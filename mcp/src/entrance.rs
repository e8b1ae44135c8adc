//! Reads a message before the protocol's library does, which has neither the limits of the HTTP API nor,
//! without sessions, a way to cancel.

use std::{error::Error as _, sync::Arc};

use arsenal_core::{
    authorize::authorize,
    context::NodeParts,
    error::{Code, OperationError},
    http::problem,
    limits::{BODY_BYTES_MAX, BODY_READ_MAX},
    principal::Principal,
    sizes::check_json,
};
use axum::{
    body::{Body, to_bytes},
    extract::{Request, State},
    middleware::Next,
    response::Response,
};
use bytes::Bytes;
use http::{HeaderValue, request::Parts};
use http_body_util::LengthLimitError;
use serde::Deserialize;
use serde_json::Value;
use tokio::time::timeout;

use crate::{
    cancellations::{Cancellations, SESSION},
    echo::NAME_CHARS_MAX,
};

/// Room for the parts of a message around the arguments of an operation.
const AROUND_ARGUMENTS_BYTES: usize = 64 << 10;

/// The members of a message that are needed here.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Envelope {
    id: Value,
    method: String,
    params: Params,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Params {
    request_id: Value,
    #[serde(rename = "_meta")]
    meta: Meta,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Meta {
    progress_token: Value,
}

/// Passes a request on, unless it is beyond a limit.
pub(crate) async fn admit(
    State((node, cancellations)): State<(Arc<NodeParts>, Cancellations)>,
    request: Request,
    next: Next,
) -> Response {
    let (head, body) = request.into_parts();
    let (bytes, envelope) = match read(body, bytes_max(&node, &head)).await {
        Ok(read) => read,
        Err(error) => return problem(&error, &head.headers),
    };
    if envelope.method == "notifications/cancelled" {
        cancellations.cancel(&head, &envelope.params.request_id);
    }
    let mut response = next.run(Request::from_parts(head, bytes.into())).await;
    if envelope.method == "initialize" {
        response.headers_mut().extend(new_session().map(|session| (SESSION, session)));
    }
    response
}

/// Returns an id that nobody can guess: whoever knows it can cancel the calls of its client.
fn new_session() -> Option<HeaderValue> {
    let mut bytes = [0; 16];
    getrandom::fill(&mut bytes).ok()?;
    HeaderValue::try_from(format!("{:032x}", u128::from_le_bytes(bytes))).ok()
}

/// Returns the size of the largest message that the caller may need. As on the routes of operations, a
/// caller cannot make the server read a large body that only others may send.
fn bytes_max(node: &NodeParts, request: &Parts) -> usize {
    let principal = request.extensions.get().cloned().unwrap_or_else(Principal::nobody);
    let large = node.registry.operations().iter().filter(|spec| {
        spec.limits.body_bytes_max > BODY_BYTES_MAX && authorize(spec, &principal).is_ok()
    });
    let largest = large.map(|spec| spec.limits.body_bytes_max).max();
    largest.unwrap_or(BODY_BYTES_MAX).saturating_add(AROUND_ARGUMENTS_BYTES)
}

async fn read(body: Body, bytes_max: usize) -> Result<(Bytes, Envelope), OperationError> {
    let refused = |code, why: &str| OperationError::new(code, format!("{why}; nothing ran"));
    let bytes = match timeout(BODY_READ_MAX, to_bytes(body, bytes_max)).await {
        Ok(Ok(bytes)) => bytes,
        Ok(Err(error))
            if error.source().is_some_and(<dyn std::error::Error>::is::<LengthLimitError>) =>
        {
            let why = format!("the message is larger than {bytes_max} bytes");
            return Err(refused(Code::TooLarge, &why));
        }
        Ok(Err(_)) => return Err(refused(Code::Malformed, "the message is incomplete")),
        Err(_) => return Err(refused(Code::RequestTimeout, "timed out reading the message")),
    };
    // The library reads the whole message into a tree.
    check_json(&bytes).map_err(|error| refused(Code::TooLarge, &format!("the message {error}")))?;
    // The library refuses what is no message.
    let envelope: Envelope = serde_json::from_slice(&bytes).unwrap_or_default();
    // Answers repeat these, and each notification repeats the token.
    let repeated = [envelope.id.to_string(), envelope.params.meta.progress_token.to_string()];
    if repeated.iter().chain([&envelope.method]).any(|text| text.len() > NAME_CHARS_MAX) {
        let why = format!("an id, a method or a progress token has at most {NAME_CHARS_MAX} bytes");
        return Err(refused(Code::Malformed, &why));
    }
    Ok((bytes, envelope))
}
