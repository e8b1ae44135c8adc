//! The middleware that reads each message before rmcp, the library of the protocol, does.
//!
//! rmcp does not know the limits of the HTTP API, and without sessions it has no way to cancel a call. So this layer
//! bounds the size of a message, delivers cancellations, and hands out the session ids that they need. It also takes the
//! arguments of a tool out of the message and passes them on as text, because rmcp would parse them into values that
//! take many times their size.
//!
//! Before it reads anything, it identifies the callers of the program's own, and reserves the places of an outsider.

use std::{error::Error as _, sync::Arc};

use arsenal_core::{
    authorize::authorize,
    context::NodeParts,
    error::{Code, OperationError},
    headers::{CLUSTER, MODE},
    http::{
        Refusal, identify, is_outsider, problem, remove_credentials_of_foreign_page, unidentified,
    },
    lean::from_json,
    limits::{BODY_BYTES_MAX, BODY_READ_MAX},
    principal::Principal,
    sizes::{check_json, weigh_json},
};
use axum::{
    body::{Body, HttpBody as _, to_bytes},
    extract::{Request, State},
    middleware::Next,
    response::{IntoResponse as _, Response},
};
use bytes::Bytes;
use http::{HeaderValue, StatusCode, header::CONTENT_LENGTH, request::Parts};
use http_body_util::LengthLimitError;
use serde::Deserialize;
use serde_json::{Value, value::RawValue};
use tokio::time::timeout;

use crate::{
    arguments::{Arguments, Fields, too_many},
    cancellations::{Cancellations, SESSION},
    echo::NAME_CHARS_MAX,
    places::Places,
};

/// The bytes that are allowed for the parts of a message around the arguments of an operation.
const AROUND_ARGUMENTS_BYTES: usize = 64 << 10;

/// Maximum memory that the parts around the arguments may take as values. The library builds them several times.
const AROUND_ARGUMENTS_WEIGHT_MAX: usize = 2 << 20;

/// The size of the largest message that any caller may send.
const USUAL_BYTES_MAX: usize = BODY_BYTES_MAX + AROUND_ARGUMENTS_BYTES;

/// Maximum size of a cancellation that is read although its sender has no place left.
const CANCELLATION_BYTES_MAX: usize = 1 << 10;

/// The method by which a client cancels a call.
const CANCELLATION: &str = "notifications/cancelled";

/// The state of the middleware.
#[derive(Clone)]
pub(crate) struct Admission {
    pub(crate) node: Arc<NodeParts>,
    pub(crate) cancellations: Cancellations,
    pub(crate) places: Places,
}

/// A message that is within the limits.
struct AdmittedMessage {
    /// The message with an empty object in the place of the arguments of a tool.
    for_library: Bytes,
    /// The arguments, if the message calls a tool.
    arguments: Option<Arguments>,
    envelope: Envelope,
}

/// The members of a message that lead to the arguments of a tool.
#[derive(Deserialize)]
struct ToolCall<'a> {
    method: String,
    #[serde(borrow)]
    params: ToolParams<'a>,
}

/// The member `params` of the call of a tool.
#[derive(Deserialize)]
struct ToolParams<'a> {
    #[serde(borrow)]
    arguments: &'a RawValue,
}

/// The members of any JSON-RPC message that this layer reads.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Envelope {
    id: Value,
    method: String,
    params: Params,
}

/// The member `params` of any message.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Params {
    /// In a cancellation, the id of the request that is cancelled.
    request_id: Value,
    #[serde(rename = "_meta")]
    meta: Meta,
}

/// The member `_meta` of the parameters.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Meta {
    progress_token: Value,
}

/// Passes a request on to the library, or refuses a caller or a message that exceeds a limit.
pub(crate) async fn admit(
    State(Admission { node, cancellations, places }): State<Admission>,
    request: Request,
    next: Next,
) -> Response {
    let (mut head, body) = request.into_parts();
    let caller = match find_caller(&node, &mut head).await {
        Ok(caller) => caller,
        Err(error) => {
            let response = unidentified(&node, &error, &head.headers);
            let Ok(response) = Refusal::new(Request::from_parts(head, body), response).await;
            return response;
        }
    };
    let bytes_max = bytes_max(&node, &caller);
    let length = body.size_hint().exact().and_then(|length| usize::try_from(length).ok());
    let place_count = length.unwrap_or(bytes_max).min(bytes_max).div_ceil(USUAL_BYTES_MAX);
    let reserved = is_outsider(&node, &head).then(|| places.reserve(&caller, place_count));
    let reservation = match reserved.transpose() {
        Ok(reservation) => reservation.map(Arc::new),
        Err(error) => return cancel_or_refuse(&cancellations, &head, body, &error).await,
    };
    // A call with notifications of progress goes on after its response has begun. It has the request until it ends.
    head.extensions.insert(reservation.clone());
    let bytes = read_body(body, bytes_max).await;
    let AdmittedMessage { for_library, arguments, envelope } = match bytes.and_then(check) {
        Ok(admitted) => admitted,
        Err(error) => return problem(&error, &head.headers),
    };
    if let Some(arguments) = arguments {
        // The body is shorter without the arguments.
        head.headers.remove(CONTENT_LENGTH);
        head.extensions.insert(Arc::new(arguments));
    }
    if envelope.method == CANCELLATION {
        cancellations.cancel(&head, &envelope.params.request_id);
    }
    let mut response = next.run(Request::from_parts(head, for_library.into())).await;
    if envelope.method == "initialize" {
        response.headers_mut().extend(new_session().map(|session| (SESSION, session)));
    }
    response
}

/// Returns the caller of a request, and leaves it among the extensions if the program has identified it.
async fn find_caller(node: &Arc<NodeParts>, head: &mut Parts) -> Result<Principal, OperationError> {
    // A program with a server of its own has no gate of Arsenal, which would have done this.
    remove_credentials_of_foreign_page(head);
    let caller = identify(node, head).await?;
    if caller.is_identified() {
        head.extensions.insert(caller.clone());
    }
    let steering = [CLUSTER, MODE].into_iter().find(|name| head.headers.contains_key(name));
    match steering.filter(|_| is_outsider(node, head)) {
        Some(name) => {
            Err(refused(Code::Forbidden, &format!("the header `{name}` is for operators")))
        }
        None => Ok(caller),
    }
}

/// Refuses a message for which there is no place, unless it is a cancellation, which is how a client makes room.
async fn cancel_or_refuse(
    cancellations: &Cancellations,
    head: &Parts,
    body: Body,
    refusal: &OperationError,
) -> Response {
    if body.size_hint().lower() > CANCELLATION_BYTES_MAX as u64 {
        let request = Request::from_parts(head.clone(), body);
        let Ok(response) = Refusal::new(request, problem(refusal, &head.headers)).await;
        return response;
    }
    match read_body(body, CANCELLATION_BYTES_MAX).await.and_then(check) {
        Ok(AdmittedMessage { envelope, .. }) if envelope.method == CANCELLATION => {
            cancellations.cancel(head, &envelope.params.request_id);
            StatusCode::ACCEPTED.into_response()
        }
        Ok(_) | Err(_) => problem(refusal, &head.headers),
    }
}

/// Returns a new session id. The id is random, because a client that knows it can cancel the calls of the session.
fn new_session() -> Option<HeaderValue> {
    let mut bytes = [0; 16];
    getrandom::fill(&mut bytes).ok()?;
    HeaderValue::try_from(format!("{:032x}", u128::from_le_bytes(bytes))).ok()
}

/// Returns the size of the largest message that the caller may need. As on the routes of operations, a
/// caller cannot make the server read a large body that only others may send.
fn bytes_max(node: &NodeParts, caller: &Principal) -> usize {
    let large = node.registry.operations().iter().filter(|spec| {
        spec.limits.body_bytes_max > BODY_BYTES_MAX && authorize(spec, caller).is_ok()
    });
    let largest = large.map(|spec| spec.buffered_bytes_max()).max();
    largest.unwrap_or(BODY_BYTES_MAX).saturating_add(AROUND_ARGUMENTS_BYTES)
}

/// Returns true if the reading of a body has failed because of its limit.
pub(crate) fn is_too_long(error: &axum::Error) -> bool {
    error.source().is_some_and(<dyn std::error::Error>::is::<LengthLimitError>)
}

/// Returns the error for a message that is refused before anything has run.
fn refused(code: Code, why: &str) -> OperationError {
    OperationError::new(code, format!("{why}; nothing ran"))
}

/// Reads the whole body, within the limits of size and time.
async fn read_body(body: Body, bytes_max: usize) -> Result<Bytes, OperationError> {
    match timeout(BODY_READ_MAX, to_bytes(body, bytes_max)).await {
        Ok(Ok(bytes)) => Ok(bytes),
        Ok(Err(error)) if is_too_long(&error) => {
            let why = format!("the message is larger than {bytes_max} bytes");
            Err(refused(Code::TooLarge, &why))
        }
        Ok(Err(_)) => Err(refused(Code::Malformed, "the message is incomplete")),
        Err(_) => Err(refused(Code::RequestTimeout, "timed out reading the message")),
    }
}

/// Checks the number of values and the lengths of the ids in a message, and takes out the arguments of a tool.
fn check(message: Bytes) -> Result<AdmittedMessage, OperationError> {
    check_json(&message).map_err(too_many)?;
    let (for_library, arguments) = match take_out_arguments(&message) {
        Some((rest, arguments)) => (rest, Some(arguments)),
        None => (message, None),
    };
    if weigh_json(&for_library).0 > AROUND_ARGUMENTS_WEIGHT_MAX {
        let why = format!(
            "apart from the arguments of a tool, the message has too many values: they would take \
             more than {} MiB of memory",
            AROUND_ARGUMENTS_WEIGHT_MAX >> 20
        );
        return Err(refused(Code::TooLarge, &why));
    }
    // A body that is no message passes, because the library answers it with the error that the protocol prescribes.
    let envelope: Envelope = serde_json::from_slice(&for_library).unwrap_or_default();
    // An answer repeats the id or the method, and each notification repeats the token.
    let repeated = [envelope.id.to_string(), envelope.params.meta.progress_token.to_string()];
    if repeated.iter().chain([&envelope.method]).any(|text| text.len() > NAME_CHARS_MAX) {
        let why = format!("an id, a method or a progress token has at most {NAME_CHARS_MAX} bytes");
        return Err(refused(Code::Malformed, &why));
    }
    Ok(AdmittedMessage { for_library, arguments, envelope })
}

/// Splits the call of a tool into the rest of the message and the arguments, whose values the library would build.
fn take_out_arguments(message: &[u8]) -> Option<(Bytes, Arguments)> {
    let call: ToolCall<'_> = serde_json::from_slice(message).ok()?;
    let arguments = call.params.arguments.get();
    if call.method != "tools/call" || from_json::<Fields<'_>>(arguments).is_err() {
        return None;
    }
    // The arguments are borrowed from the message, so the addresses tell their place.
    let start = arguments.as_ptr().addr() - message.as_ptr().addr();
    let before = message.get(..start)?;
    let after = message.get(start + arguments.len()..)?;
    let rest = [before, b"{}", after].concat();
    Some((rest.into(), Arguments::of_object(arguments.to_owned())))
}
