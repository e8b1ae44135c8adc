//! An [`HttpReply`] whose body is in memory, as it is remembered for an idempotency key and sent to another node.

use bytes::Bytes;
use http::{HeaderMap, HeaderName, HeaderValue};
use serde::{Deserialize, Serialize};

use super::{HttpReply, Payload, Reply};
use crate::error::OperationError;

/// Maximum number of headers that are taken from another node. Far more would make the header map panic.
const HEADERS_MAX: usize = 1_024;

/// A reply as plain data. Its JSON is everything but the body, which travels behind that JSON.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct WholeReply {
    pub(crate) status: Option<u16>,
    /// The names and the values of the headers.
    pub(crate) headers: Vec<(String, String)>,
    pub(crate) body_kind: BodyKind,
    pub(crate) is_replayed: bool,
    #[serde(skip)]
    pub(crate) body: Bytes,
}

/// The variants of [`Payload`] that are in memory.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum BodyKind {
    Empty,
    Json,
    Bytes,
}

impl WholeReply {
    /// Returns the approximate size in memory.
    pub(crate) fn size(&self) -> usize {
        let headers = self.headers.iter().map(|(name, value)| name.len() + value.len());
        self.body.len() + headers.sum::<usize>()
    }
}

impl TryFrom<HttpReply> for WholeReply {
    type Error = OperationError;

    fn try_from(reply: HttpReply) -> Result<Self, OperationError> {
        let HttpReply { status, headers, payload, is_replayed } = reply;
        let (body_kind, body) = match payload {
            Payload::Empty => (BodyKind::Empty, Bytes::new()),
            Payload::Json(json) => (BodyKind::Json, json),
            Payload::Bytes(bytes) => (BodyKind::Bytes, bytes),
            // The macro refuses the keys with which a download would get here.
            Payload::Seekable { .. } | Payload::Stream(_) => {
                return Err(
                    OperationError::internal().because("a download can only be sent to its client")
                );
            }
        };
        // Each value was made from a text.
        let as_text = |value: &HeaderValue| String::from_utf8_lossy(value.as_bytes()).into_owned();
        let headers =
            headers.iter().map(|(name, value)| (name.to_string(), as_text(value))).collect();
        Ok(Self { status, headers, body_kind, is_replayed, body })
    }
}

impl From<WholeReply> for Reply {
    fn from(reply: WholeReply) -> Self {
        let mut headers = HeaderMap::new();
        for (name, value) in reply.headers.into_iter().take(HEADERS_MAX) {
            if let (Ok(name), Ok(value)) =
                (HeaderName::try_from(name), HeaderValue::try_from(value))
            {
                headers.append(name, value);
            }
        }
        let payload = match reply.body_kind {
            BodyKind::Empty => Payload::Empty,
            BodyKind::Json => Payload::Json(reply.body),
            BodyKind::Bytes => Payload::Bytes(reply.body),
        };
        HttpReply { status: reply.status, headers, payload, is_replayed: reply.is_replayed }.into()
    }
}
