//! An encoded answer that is more than JSON: it has a status, headers or another body.

use std::{
    fmt, io,
    ops::Range,
    time::{Duration, UNIX_EPOCH},
};

use bytes::Bytes;
use futures_util::stream::BoxStream;
use http::{
    HeaderMap, HeaderName, HeaderValue,
    header::{CONTENT_LOCATION, ETAG, EXPIRES, LAST_MODIFIED, LOCATION, SET_COOKIE},
};
use percent_encoding::{AsciiSet, CONTROLS, utf8_percent_encode};
use schemars::{JsonSchema, SchemaGenerator};
use serde::Serialize;
use serde_json::Value;

use super::{Cookie, Reply, SchemaFn};
use crate::{error::OperationError, time_text::parse_time};

/// The characters that no address may contain (RFC 3986). Browsers read a backslash as a slash, so it is among them.
const NOT_IN_ADDRESSES: &AsciiSet = &CONTROLS
    .add(b' ')
    .add(b'"')
    .add(b'<')
    .add(b'>')
    .add(b'\\')
    .add(b'^')
    .add(b'`')
    .add(b'{')
    .add(b'|')
    .add(b'}');

/// An answer with the parts of an HTTP response.
#[derive(Debug)]
pub struct HttpReply {
    /// The status; `None` for that of the operation.
    pub(crate) status: Option<u16>,
    pub(crate) headers: HeaderMap,
    pub(crate) payload: Payload,
    /// True if this is the answer to an earlier request with the same idempotency key.
    pub(crate) is_replayed: bool,
}

/// The bytes of a stream.
pub(crate) type ByteStream = BoxStream<'static, io::Result<Bytes>>;

/// The body of an [`HttpReply`].
pub(crate) enum Payload {
    /// No body.
    Empty,
    /// One JSON value.
    Json(Bytes),
    /// Bytes in memory, whose media type is among the headers.
    Bytes(Bytes),
    /// Bytes that can be read from any position. Nothing is read before the response is sent.
    Seekable {
        /// The positions that are to be sent.
        range: Range<u64>,
        /// Starts to read these positions.
        open: Box<dyn FnOnce(Range<u64>) -> ByteStream + Send>,
    },
    /// Bytes that can be read only from their beginning.
    Stream(ByteStream),
}

impl HttpReply {
    pub(crate) const fn new(headers: HeaderMap, payload: Payload) -> Self {
        Self { status: None, headers, payload, is_replayed: false }
    }

    /// Returns the JSON of the body, which is `null` if there is no body.
    pub(crate) fn into_json(self) -> Result<Bytes, OperationError> {
        match self.payload {
            Payload::Json(json) => Ok(json),
            Payload::Empty => Ok(Bytes::from_static(b"null")),
            Payload::Bytes(_) | Payload::Seekable { .. } | Payload::Stream(_) => {
                Err(OperationError::internal().because("expected JSON, got text or a file"))
            }
        }
    }
}

/// The steps by which the expansion of `#[derive(Answer)]` builds a reply.
#[doc(hidden)]
impl HttpReply {
    /// Begins with the encoded body.
    pub fn of(body: Reply) -> Result<Self, OperationError> {
        match body {
            Reply::Http(reply) => Ok(*reply),
            Reply::Json(_) | Reply::Replayed(_) | Reply::DryRun(_) | Reply::Stream(_) => {
                Ok(Self::new(HeaderMap::new(), Payload::Json(body.into_json()?)))
            }
        }
    }

    /// Sets the status.
    pub const fn set_status(&mut self, status: u16) {
        self.status = Some(status);
    }

    /// Sets a header, in place of any that the body has brought. `null` changes nothing, and a list gives one line for each
    /// item.
    pub fn set_header<T: Serialize>(
        &mut self,
        name: &str,
        value: &T,
    ) -> Result<(), OperationError> {
        let internal = |reason: String| {
            OperationError::internal().because(format!("header `{name}`: {reason}"))
        };
        let name = HeaderName::try_from(name).map_err(|error| internal(error.to_string()))?;
        let items = match serde_json::to_value(value)
            .map_err(|error| internal(error.to_string()))?
        {
            Value::Null => return Ok(()),
            Value::Array(items) => items,
            single @ (Value::Bool(_) | Value::Number(_) | Value::String(_) | Value::Object(_)) => {
                vec![single]
            }
        };
        self.headers.remove(&name);
        for item in items {
            let text = item.as_str().map_or_else(|| item.to_string(), str::to_owned);
            self.headers.append(&name, value_of(&name, &text));
        }
        Ok(())
    }

    /// Adds a cookie, unless the field is `None`.
    pub fn set_cookie<T: CookieField>(&mut self, name: &str, field: T) {
        if let Some(cookie) = field.into_cookie() {
            self.headers.append(SET_COOKIE, text_value(&cookie.header_line(name)));
        }
    }
}

/// Returns a text in the form that HTTP prescribes for a header, so that a program may use its own types of times and versions.
fn value_of(name: &HeaderName, text: &str) -> HeaderValue {
    if name == LOCATION || name == CONTENT_LOCATION {
        return address_value(text);
    }
    if name == ETAG && !text.ends_with('"') {
        return text_value(&format!("\"{text}\""));
    }
    let is_date = name == LAST_MODIFIED || name == EXPIRES;
    let date = if is_date { http_date(text) } else { None };
    text_value(date.as_deref().unwrap_or(text))
}

/// Converts a time in RFC 3339, as chrono, jiff and time write it, to a date of HTTP.
fn http_date(text: &str) -> Option<String> {
    /// The beginning of the year 10000, at which `httpdate` would panic.
    const END_MS: u64 = 253_402_300_800_000;
    // `Expires: 0` is not the beginning of 1970, but a fixed expression.
    let since_1970_ms = parse_time(text).filter(|_| text.contains('-'))?;
    let since_1970_ms = u64::try_from(since_1970_ms).ok().filter(|ms| *ms < END_MS)?;
    Some(httpdate::fmt_http_date(UNIX_EPOCH + Duration::from_millis(since_1970_ms)))
}

/// Returns a text as the value of a header. Control characters are percent-encoded, so that no text begins another header.
pub(super) fn text_value(text: &str) -> HeaderValue {
    let mut value = Vec::with_capacity(text.len());
    for byte in text.bytes() {
        if byte.is_ascii_control() {
            value.extend(percent_encoding::percent_encode_byte(byte).bytes());
        } else {
            value.push(byte);
        }
    }
    HeaderValue::from_bytes(&value).expect("only control characters are forbidden")
}

/// Returns an address as the value of a header, in ASCII. Escapes that it has already stay as they are.
pub(super) fn address_value(address: &str) -> HeaderValue {
    text_value(&utf8_percent_encode(address, NOT_IN_ADDRESSES).to_string())
}

/// The type of a field `#[answer(header)]`.
#[diagnostic::on_unimplemented(
    message = "`{Self}` cannot be the value of a header",
    label = "not a value",
    note = "a header is a text, a number, or an option or a list of them: it implements `Serialize` and `JsonSchema`"
)]
pub trait HeaderField {
    /// The schema of the header.
    const SCHEMA: SchemaFn;

    /// Sets the header of this name in a reply.
    fn set_in(&self, reply: &mut HttpReply, name: &str) -> Result<(), OperationError>;
}

#[diagnostic::do_not_recommend]
impl<T: Serialize + JsonSchema> HeaderField for T {
    const SCHEMA: SchemaFn = SchemaGenerator::subschema_for::<T>;

    fn set_in(&self, reply: &mut HttpReply, name: &str) -> Result<(), OperationError> {
        reply.set_header(name, self)
    }
}

/// The type of a field `#[answer(cookie)]`.
#[diagnostic::on_unimplemented(
    message = "`{Self}` is not a cookie",
    label = "not a `Cookie`",
    note = "use `arsenal::answer::Cookie`, or an option of it: `Cookie::new(value)`"
)]
pub trait CookieField {
    /// Returns the cookie that is to be set, if any.
    fn into_cookie(self) -> Option<Cookie>;
}

impl CookieField for Cookie {
    fn into_cookie(self) -> Option<Cookie> {
        Some(self)
    }
}

impl CookieField for Option<Cookie> {
    fn into_cookie(self) -> Self {
        self
    }
}

impl From<HttpReply> for Reply {
    fn from(reply: HttpReply) -> Self {
        Self::Http(Box::new(reply))
    }
}

impl fmt::Debug for Payload {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Empty => formatter.write_str("Empty"),
            Self::Json(json) => write!(formatter, "Json({} bytes)", json.len()),
            Self::Bytes(bytes) => write!(formatter, "Bytes({} bytes)", bytes.len()),
            Self::Seekable { range, .. } => write!(formatter, "Seekable({range:?})"),
            Self::Stream(_) => formatter.write_str("Stream"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_and_versions_get_the_form_of_their_header() {
        let date = "Tue, 14 Nov 2023 22:13:20 GMT";
        for (name, text, expected) in [
            (LAST_MODIFIED, "2023-11-14T22:13:20Z", date),
            (EXPIRES, "2023-11-14T23:13:20.5+01:00", date),
            (LAST_MODIFIED, date, date),
            (EXPIRES, "0", "0"),
            (ETAG, "7", r#""7""#),
            (ETAG, r#"W/"7""#, r#"W/"7""#),
        ] {
            assert_eq!(value_of(&name, text), expected);
        }
    }
}
