//! Encoding of envelopes and answers.
//!
//! * Envelope: version (1 byte), length of the header (4 bytes, little endian), header, body (the rest:
//!   the body of the HTTP request or the JSON object of the arguments). The header is JSON in version
//!   1, and binary in version 2 (`binary.rs`). A field of version 2 never changes; a new one
//!   needs a new version.
//! * Answer: version (1 byte), kind (1 byte: 0 = JSON, 1 = problem, 128 = JSON from an earlier run
//!   with the same idempotency key), JSON (the rest). Kind 2 is an answer with a status or headers: these as one line of
//!   JSON, and then the body.
//!
//! The binary header has no place for the callers that a program identifies itself. Their envelopes have version 1, whose
//! header older nodes read without the field that they do not know.

use std::{fmt, net::IpAddr};

use bytes::{Buf as _, BufMut as _, Bytes, BytesMut};
use http::{HeaderMap, HeaderName, HeaderValue};
use serde::{Deserialize, Serialize};

use super::{Envelope, READS_UP_TO, WIRE_VERSION, binary};
use crate::{
    answer::{Reply, WholeReply},
    arguments::{HttpArguments, OwnedArguments},
    error::{OperationError, SentProblem},
    identified::{Identified, SentIdentity},
    membership::Mode,
    principal::{Principal, Role},
    request_id::RequestId,
};

/// The wire version whose envelopes have a binary header.
const BINARY_VERSION: u8 = 2;

/// The length of the version and of the length of the header.
const PREFIX_BYTES: usize = 1 + 4;

/// The room for a header before it has to grow.
const HEADER_BYTES_USUAL: usize = 256;

const ANSWER_JSON: u8 = 0;
const ANSWER_PROBLEM: u8 = 1;
const ANSWER_HTTP: u8 = 2;
const ANSWER_REPLAYED: u8 = 128;

/// Maximum number of headers of one request: as many as fit into a head of 16 KiB, the largest that
/// a server accepts. Far more headers would make the header map panic.
const HEADERS_MAX: usize = 4096;

/// Bytes that are not an envelope or an answer in a version that this node reads. The operation did
/// not run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EnvelopeError {
    /// Unsupported wire version.
    Version(u8),
    /// Truncated or malformed data.
    Malformed(String),
}

impl fmt::Display for EnvelopeError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Version(version) => write!(
                formatter,
                "wire version {version}; this node reads versions up to {READS_UP_TO}"
            ),
            Self::Malformed(reason) => write!(formatter, "malformed: {reason}"),
        }
    }
}

impl std::error::Error for EnvelopeError {}

/// The header of an envelope.
#[derive(Serialize, Deserialize)]
pub(super) struct Header {
    pub(super) operation: String,
    pub(super) schema_digest: u64,
    pub(super) principal: Principal,
    pub(super) request_id: RequestId,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) trace_context: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) idempotency_key: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) last_event_id: Option<String>,
    pub(super) sent_at_ms: u64,
    pub(super) time_left_ms: u64,
    pub(super) mode: Mode,
    /// Absent if the body is one JSON object with all parameters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) http: Option<HttpArguments>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) headers: Vec<(String, String)>,
    /// What the program has identified the caller as.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) identities: Vec<SentIdentity>,
    /// The address of the client, by which the receiver counts a rate. Only sent for a caller without a role.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) address: Option<IpAddr>,
}

impl Envelope {
    /// Encodes the envelope for a node that reads wire version 1.
    pub fn encode(self) -> Bytes {
        self.encode_for(WIRE_VERSION)
    }

    /// Encodes the envelope for a node that reads this wire version.
    pub fn encode_for(self, version: u8) -> Bytes {
        let is_operator = self.principal.role() != Role::Nobody && !self.principal.is_identified();
        if version < BINARY_VERSION || !is_operator {
            return self.encode_as_json();
        }
        let (http, headers, body) = match &self.arguments {
            OwnedArguments::Http { request, headers, body } => {
                (Some(request), texts(headers), body)
            }
            OwnedArguments::Json(object) => (None, Vec::new(), object),
        };
        let mut out = Vec::with_capacity(HEADER_BYTES_USUAL + body.len());
        out.extend_from_slice(&[BINARY_VERSION, 0, 0, 0, 0]);
        binary::write(&mut out, &self, http, &headers);
        let length = u32::try_from(out.len() - PREFIX_BYTES).expect("a header is far below 4 GiB");
        if let Some(place) = out.get_mut(1..PREFIX_BYTES) {
            place.copy_from_slice(&length.to_le_bytes());
        }
        out.extend_from_slice(body);
        out.into()
    }

    fn encode_as_json(self) -> Bytes {
        let (http, headers, body) = match self.arguments {
            OwnedArguments::Http { request, headers, body } => {
                (Some(request), texts(&headers), body)
            }
            OwnedArguments::Json(object) => (None, Vec::new(), object),
        };
        let identities = self.principal.identities().iter().map(Identified::to_sent).collect();
        let address =
            self.principal.origin().address.filter(|_| self.principal.role() == Role::Nobody);
        let header = Header {
            operation: self.operation,
            schema_digest: self.schema_digest,
            principal: self.principal,
            request_id: self.request_id,
            trace_context: self.trace_context,
            idempotency_key: self.idempotency_key,
            last_event_id: self.last_event_id,
            sent_at_ms: self.sent_at_ms,
            time_left_ms: self.time_left_ms,
            mode: self.mode,
            http,
            headers,
            identities,
            address,
        };
        let header = serde_json::to_vec(&header).expect("a header has only text keys");
        let length = u32::try_from(header.len()).expect("a header is far below 4 GiB");
        let mut out = BytesMut::with_capacity(PREFIX_BYTES + header.len() + body.len());
        out.put_u8(WIRE_VERSION);
        out.put_u32_le(length);
        out.put_slice(&header);
        out.put_slice(&body);
        out.freeze()
    }

    /// Decodes an envelope from another node.
    // Inline, so that only nodes compile the reader of serde for the header.
    #[inline]
    pub fn decode(mut bytes: Bytes) -> Result<Self, EnvelopeError> {
        let version = match bytes.try_get_u8() {
            Ok(version @ (WIRE_VERSION | BINARY_VERSION)) => version,
            Ok(version) => return Err(EnvelopeError::Version(version)),
            Err(_short) => return Err(EnvelopeError::Malformed(String::from("empty"))),
        };
        let cut = || EnvelopeError::Malformed(String::from("cut off"));
        let length = bytes.try_get_u32_le().map_err(|_short| cut())?;
        let length = usize::try_from(length).map_err(|_large| cut())?;
        if length > bytes.len() {
            return Err(cut());
        }
        let header = bytes.split_to(length);
        let header = if version == BINARY_VERSION {
            binary::read(&header)?
        } else {
            serde_json::from_slice(&header)
                .map_err(|error| EnvelopeError::Malformed(error.to_string()))?
        };
        Self::of_header(header, bytes)
    }

    fn of_header(header: Header, body: Bytes) -> Result<Self, EnvelopeError> {
        let mut principal = header.principal;
        if !header.identities.is_empty() {
            principal = principal
                .with_identities(header.identities.into_iter().map(Identified::from).collect());
        }
        if let Some(address) = header.address {
            principal = principal.with_address(address);
        }
        Ok(Self {
            operation: header.operation,
            schema_digest: header.schema_digest,
            principal,
            request_id: header.request_id,
            trace_context: header.trace_context,
            idempotency_key: header.idempotency_key,
            last_event_id: header.last_event_id,
            sent_at_ms: header.sent_at_ms,
            time_left_ms: header.time_left_ms,
            mode: header.mode,
            arguments: arguments(header.http, header.headers, body)?,
        })
    }
}

fn arguments(
    request: Option<HttpArguments>,
    headers: Vec<(String, String)>,
    body: Bytes,
) -> Result<OwnedArguments, EnvelopeError> {
    let Some(request) = request else { return Ok(OwnedArguments::Json(body)) };
    Ok(OwnedArguments::Http { request, headers: header_map(headers)?, body })
}

/// Encodes an answer.
pub fn encode_answer(outcome: Result<Reply, OperationError>) -> Bytes {
    let encoded = outcome.and_then(|reply| match reply {
        Reply::Replayed(json) => Ok((ANSWER_REPLAYED, json)),
        Reply::Http(reply) => Ok((ANSWER_HTTP, encode_http(&WholeReply::try_from(*reply)?))),
        reply @ (Reply::Json(_) | Reply::DryRun(_) | Reply::Stream(_)) => {
            Ok((ANSWER_JSON, reply.into_json()?))
        }
    });
    let (kind, json) = match encoded {
        Ok(encoded) => encoded,
        Err(error) => {
            let problem = serde_json::to_vec(&SentProblem::from(&error));
            (ANSWER_PROBLEM, problem.expect("a problem has only text keys").into())
        }
    };
    let mut out = BytesMut::with_capacity(2 + json.len());
    out.put_u8(WIRE_VERSION);
    out.put_u8(kind);
    out.put_slice(&json);
    out.freeze()
}

/// Returns the head of a reply as one line of JSON, followed by the body.
fn encode_http(reply: &WholeReply) -> Bytes {
    let mut encoded = serde_json::to_vec(reply).expect("a head has only texts and numbers");
    encoded.push(b'\n');
    encoded.extend_from_slice(&reply.body);
    encoded.into()
}

/// Reads what [`encode_http`] has written.
fn decode_http(mut bytes: Bytes) -> serde_json::Result<Reply> {
    let head_length = bytes.iter().position(|byte| *byte == b'\n').map_or(0, |end| end + 1);
    let head: WholeReply = serde_json::from_slice(&bytes.split_to(head_length))?;
    Ok(WholeReply { body: bytes, ..head }.into())
}

/// Decodes the answer of another node.
pub fn decode_answer(mut bytes: Bytes) -> Result<Result<Reply, OperationError>, EnvelopeError> {
    read_version(&mut bytes)?;
    let malformed = |reason: String| EnvelopeError::Malformed(reason);
    match bytes.try_get_u8().map_err(|short| malformed(short.to_string()))? {
        ANSWER_JSON => Ok(Ok(Reply::Json(bytes))),
        ANSWER_REPLAYED => Ok(Ok(Reply::Replayed(bytes))),
        ANSWER_HTTP => decode_http(bytes).map(Ok).map_err(|error| malformed(error.to_string())),
        ANSWER_PROBLEM => {
            let problem: SentProblem =
                serde_json::from_slice(&bytes).map_err(|error| malformed(error.to_string()))?;
            Ok(Err(problem.into_error()))
        }
        kind => Err(malformed(format!("kind {kind}"))),
    }
}

pub(super) fn read_version(bytes: &mut Bytes) -> Result<(), EnvelopeError> {
    match bytes.try_get_u8() {
        Ok(WIRE_VERSION) => Ok(()),
        Ok(version) => Err(EnvelopeError::Version(version)),
        Err(_short) => Err(EnvelopeError::Malformed(String::from("empty"))),
    }
}

fn texts(headers: &HeaderMap) -> Vec<(String, String)> {
    // A value that is not UTF-8 matches no parameter; the entry node has already refused it.
    let text = |value: &HeaderValue| Some(str::from_utf8(value.as_bytes()).ok()?.to_owned());
    headers.iter().filter_map(|(name, value)| Some((name.to_string(), text(value)?))).collect()
}

fn header_map(texts: Vec<(String, String)>) -> Result<HeaderMap, EnvelopeError> {
    let malformed = |text: &str| EnvelopeError::Malformed(format!("header `{text}`"));
    if texts.len() > HEADERS_MAX {
        let count = texts.len();
        let reason = format!("{count} headers; a request has at most {HEADERS_MAX}");
        return Err(EnvelopeError::Malformed(reason));
    }
    let mut headers = HeaderMap::with_capacity(texts.len());
    for (name, value) in texts {
        let key = HeaderName::try_from(&name).map_err(|_bad| malformed(&name))?;
        // Read as bytes, because clients may send more than ASCII.
        let value = HeaderValue::from_bytes(value.as_bytes());
        headers.append(key, value.map_err(|_bad| malformed(&name))?);
    }
    Ok(headers)
}

#[cfg(test)]
mod tests;
