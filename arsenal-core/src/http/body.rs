//! Reads the body of a request, with limits on type, size and time.

use std::{borrow::Cow, future::poll_fn, pin::pin, task::Poll};

use axum::body::{Body, HttpBody as _};
use bytes::Bytes;
use http::{
    HeaderMap, HeaderValue,
    header::{CONTENT_ENCODING, CONTENT_TYPE},
};
use http_body_util::BodyExt as _;
use tokio::time::{Instant, timeout_at};

use super::drain::drain_body;
use crate::{
    answer::JSON_MEDIA_TYPE,
    error::{Code, InvalidInput, OperationError, Violation, ViolationPlace},
    limits::BODY_READ_MAX,
    plain_text::plain_text,
    spec::OperationSpec,
};

const TAKES_NO_BODY: &str = "this operation takes no body";

/// The body that an operation reads into memory.
#[derive(Clone, Copy)]
pub(super) struct Expected {
    /// `None` for bytes of any type.
    pub(super) media_type: Option<&'static str>,
    pub(super) bytes_max: usize,
}

impl Expected {
    /// Returns the body of an operation that takes JSON or raw bytes.
    #[inline]
    pub(super) fn of(spec: &OperationSpec) -> Self {
        let media_type = spec.raw_body().map_or(Some(JSON_MEDIA_TYPE), |raw| raw.media_type);
        Self { media_type, bytes_max: spec.buffered_bytes_max() }
    }
}

/// Returns the whole body; empty if there is none.
///
/// # Errors
/// `unsupported_media_type`, `too_large`, `request_timeout`, or `malformed` if the transfer failed.
/// The operation did not run.
pub(super) async fn read(
    headers: &HeaderMap,
    mut body: Body,
    expected: Expected,
    deadline: Instant,
) -> Result<Bytes, OperationError> {
    if body.is_end_stream() {
        return Ok(Bytes::new());
    }
    let until = deadline.min(Instant::now() + BODY_READ_MAX);
    let Some(read) = within(until, read_checked(headers, &mut body, expected)).await else {
        return Err(OperationError::new(
            Code::RequestTimeout,
            "timed out reading the body; the operation did not run",
        ));
    };
    if read.is_err() {
        drain_body(headers, body, until).await;
    }
    read
}

/// Checks the body of an operation that has no arguments in its body: it must be empty or an object
/// without fields.
pub(super) fn check_none(body: &[u8]) -> Result<(), InvalidInput> {
    let significant = body.iter().copied().filter(|byte| !byte.is_ascii_whitespace());
    if body.trim_ascii().is_empty() || significant.eq(*b"{}") {
        return Ok(());
    }
    Err(InvalidInput::new(vec![Violation::of(ViolationPlace::Body, "", TAKES_NO_BODY)]))
}

/// Rewords an error of [`read`] for an operation that takes no body: another media type would not help its client.
#[cold]
pub(super) fn as_unwanted(error: OperationError) -> OperationError {
    if *error.code() != Code::UnsupportedMediaType {
        return error;
    }
    OperationError::new(Code::UnsupportedMediaType, TAKES_NO_BODY)
        .suggest("send the request without a body")
}

async fn read_checked(
    headers: &HeaderMap,
    body: &mut Body,
    Expected { media_type, bytes_max }: Expected,
) -> Result<Bytes, OperationError> {
    if body.size_hint().lower() > bytes_max as u64 {
        return Err(too_large(bytes_max));
    }
    let bytes = read_all(body, bytes_max).await?;
    let Some(wanted) = media_type.filter(|_| !bytes.is_empty()) else { return Ok(bytes) };
    if !is_of(wanted, headers) {
        return Err(unsupported(&[wanted], headers));
    }
    check_coding(headers)?;
    if wanted == JSON_MEDIA_TYPE { in_utf8(bytes, headers) } else { Ok(bytes) }
}

/// Refuses a compressed body.
#[inline]
pub(super) fn check_coding(headers: &HeaderMap) -> Result<(), OperationError> {
    match headers.get_all(CONTENT_ENCODING).iter().find(|coding| !is_identity(coding)) {
        Some(coding) => Err(encoded(coding)),
        None => Ok(()),
    }
}

/// Reads and drops a body that is not needed, within the limits of a refused body.
pub(super) async fn discard(headers: &HeaderMap, body: Body) {
    drain_body(headers, body, Instant::now() + BODY_READ_MAX).await;
}

/// Converts JSON to UTF-8. Some editors and programs write it with a byte order mark, or in UTF-16.
fn in_utf8(bytes: Bytes, headers: &HeaderMap) -> Result<Bytes, OperationError> {
    let is_plain = matches!(*bytes, [first, ..] if first.is_ascii() && bytes.get(1) != Some(&0));
    if is_plain && !names_charset(headers) {
        return Ok(bytes);
    }
    let text = plain_text(&bytes).map_err(|not_text| {
        let detail = format!("the body cannot be read: {not_text}");
        OperationError::new(Code::UnsupportedMediaType, detail)
    })?;
    let is_as_it_came = matches!(text, Cow::Borrowed(_)) && text.len() == bytes.len();
    Ok(if is_as_it_came { bytes } else { Bytes::copy_from_slice(text.as_bytes()) })
}

/// True if the sender names the encoding of the text.
fn names_charset(headers: &HeaderMap) -> bool {
    let value = headers.get(CONTENT_TYPE).map_or(&b""[..], HeaderValue::as_bytes);
    value.len() > JSON_MEDIA_TYPE.len()
        && value.to_ascii_lowercase().windows(8).any(|at| at == b"charset=")
}

/// Reads the whole body. A body that arrives in one piece, as small ones do, is passed on without a
/// copy.
async fn read_all(body: &mut Body, bytes_max: usize) -> Result<Bytes, OperationError> {
    let mut first = Bytes::new();
    let mut joined = Vec::new();
    while let Some(frame) = body.frame().await {
        let frame = frame.map_err(incomplete)?;
        let Ok(data) = frame.into_data() else { continue };
        if data.len() > bytes_max.saturating_sub(first.len().max(joined.len())) {
            return Err(too_large(bytes_max));
        }
        if first.is_empty() {
            first = data;
            continue;
        }
        if joined.is_empty() {
            joined.extend_from_slice(&first);
        }
        joined.extend_from_slice(&data);
    }
    Ok(if joined.is_empty() { first } else { joined.into() })
}

/// As [`timeout_at`], but with a timer only if the second poll does not complete, because the timer
/// costs more than reading a small body. hyper starts to read a body at the first poll, and then
/// finds the data that arrived together with the head.
async fn within<T>(until: Instant, reading: impl Future<Output = T>) -> Option<T> {
    let mut reading = pin!(reading);
    let mut is_asked = false;
    let read = poll_fn(|context| match reading.as_mut().poll(context) {
        Poll::Ready(read) => Poll::Ready(Some(read)),
        Poll::Pending if is_asked => Poll::Ready(None),
        Poll::Pending => {
            is_asked = true;
            context.waker().wake_by_ref();
            Poll::Pending
        }
    });
    match read.await {
        Some(read) => Some(read),
        None => timeout_at(until, reading).await.ok(),
    }
}

/// True if the body is JSON.
pub(super) fn is_json(headers: &HeaderMap) -> bool {
    is_of(JSON_MEDIA_TYPE, headers)
}

/// True if the body has this media type, with or without parameters. Types are compared as bytes,
/// because this runs for every request.
pub(super) fn is_of(media_type: &str, headers: &HeaderMap) -> bool {
    headers.get(CONTENT_TYPE).is_some_and(|value| {
        let value = value.as_bytes();
        let kind = value.split(|byte| *byte == b';').next().unwrap_or_default().trim_ascii();
        kind.eq_ignore_ascii_case(media_type.as_bytes())
            || (media_type == JSON_MEDIA_TYPE && is_kind_of_json(kind))
    })
}

/// True for `application/problem+json` and similar types (RFC 6839).
fn is_kind_of_json(kind: &[u8]) -> bool {
    const SUFFIX: &[u8] = b"+json";
    let start = kind.len().checked_sub(SUFFIX.len());
    start.and_then(|start| kind.get(start..)).is_some_and(|end| end.eq_ignore_ascii_case(SUFFIX))
}

fn is_identity(coding: &HeaderValue) -> bool {
    coding.as_bytes().trim_ascii().eq_ignore_ascii_case(b"identity")
}

pub(super) fn too_large(bytes_max: usize) -> OperationError {
    let detail = format!("the body is larger than {bytes_max} bytes; the operation did not run");
    OperationError::new(Code::TooLarge, detail)
}

pub(super) fn incomplete(error: axum::Error) -> OperationError {
    OperationError::new(Code::Malformed, "the body was not received completely").because(error)
}

pub(super) fn unsupported(accepted: &[&str], headers: &HeaderMap) -> OperationError {
    let found = match headers.get(CONTENT_TYPE) {
        Some(value) => format!("is of type `{}`", String::from_utf8_lossy(value.as_bytes())),
        None => String::from("has no `Content-Type`"),
    };
    let detail = format!("the body {found}; this operation accepts `{}`", accepted.join("` or `"));
    let wanted = accepted.first().unwrap_or(&JSON_MEDIA_TYPE);
    OperationError::new(Code::UnsupportedMediaType, detail)
        .suggest(format!("send the header `Content-Type: {wanted}`"))
}

fn encoded(coding: &HeaderValue) -> OperationError {
    let coding = String::from_utf8_lossy(coding.as_bytes());
    let detail = format!("the body is encoded as `{coding}`; this operation needs it unencoded");
    OperationError::new(Code::UnsupportedMediaType, detail)
        .suggest("send the body unencoded, without the header `Content-Encoding`")
}
