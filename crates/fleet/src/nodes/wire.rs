//! The messages that nodes send through the tunnel, which carries HTTP requests on the connection between two nodes.
//!
//! A frame is the byte [`TUNNEL`], a head as one line of JSON, and a body. A request is one frame. Its answer is a
//! stream: a frame with the head of an HTTP response, and then the body of that response in chunks. An empty
//! chunk says that the body has broken off.
//!
//! Nodes of different releases read these messages, so fields are only ever added.

use std::{collections::BTreeSet, net::IpAddr, time::Duration};

use arsenal_core::{
    context::NodeParts,
    error::{Code, Failure, OperationError},
    membership::CallError,
    name::NodeName,
    offers::TUNNEL,
    principal::{Grant, Principal},
};
use axum::response::Response;
use bytes::Bytes;
use futures_util::{
    StreamExt as _, TryStreamExt as _,
    stream::{self, BoxStream},
};
use http::{HeaderMap, HeaderName, HeaderValue, StatusCode};
use serde::{Deserialize, Serialize, de::DeserializeOwned};
use tokio::time::timeout;

use crate::remote::ANSWER_BYTES_MAX;

/// Maximum size of a chunk of a body. An event of a stream is smaller, and so is never split.
const CHUNK_BYTES_MAX: usize = 512 << 10;

/// The time limit of a query about the program of a node.
const QUERY_TIMEOUT: Duration = Duration::from_secs(5);

/// The head of a request through the tunnel.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum TunnelRequest {
    /// A query for the [`ProgramFingerprint`] of the node.
    #[serde(rename = "card")]
    Fingerprint,
    /// A query for the OpenAPI document of the node's own operations.
    Document,
    /// A query for the description of the node, for a comparison.
    Description {
        /// True if the description includes the operations of Arsenal itself.
        built_in: bool,
    },
    /// The HTTP request of a client. The frame has its body.
    #[serde(rename = "request")]
    Http(Box<RequestHead>),
}

/// A short summary of a node's program. It tells whether the much larger document has to be fetched.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct ProgramFingerprint {
    /// A hash that is equal for programs with the same operations.
    pub(super) digest: u64,
    /// The names of the program's own operations, including the internal operations that its document lacks.
    pub(super) operations: BTreeSet<String>,
    /// The id of the sandbox, a separate tree of processes for tests, if the node runs one.
    pub(super) sandbox: Option<String>,
}

/// The head of a forwarded HTTP request, with its caller.
#[derive(Serialize, Deserialize)]
pub(super) struct RequestHead {
    pub(super) method: String,
    pub(super) uri: String,
    pub(super) headers: HeaderList,
    /// The caller, whom the forwarding node has authenticated.
    pub(super) caller: Principal,
    pub(super) credential: Option<CredentialSummary>,
    /// The address of the client.
    pub(super) address: Option<IpAddr>,
}

/// The id and the rights of a credential, without its secret. It travels as a list of these two values.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct CredentialSummary(pub(super) String, pub(super) Option<Grant>);

/// The head of the answer to any request.
#[derive(Serialize, Deserialize)]
struct ResponseHead {
    status: u16,
    headers: HeaderList,
}

/// HTTP headers as pairs of name and value.
#[derive(Serialize, Deserialize)]
pub(super) struct HeaderList(Vec<(String, String)>);

impl HeaderList {
    /// Copies headers. Bytes that are not UTF-8 are replaced.
    pub(super) fn of(headers: &HeaderMap) -> Self {
        let pairs = headers.iter().map(|(name, value)| {
            (name.to_string(), String::from_utf8_lossy(value.as_bytes()).into_owned())
        });
        Self(pairs.collect())
    }

    /// Returns the headers, without any that HTTP does not allow.
    pub(super) fn into_map(self) -> HeaderMap {
        let mut headers = HeaderMap::new();
        for (name, value) in self.0 {
            if let Ok(name) = HeaderName::try_from(name)
                && let Ok(value) = HeaderValue::try_from(value)
            {
                headers.append(name, value);
            }
        }
        headers
    }
}

/// The body of an answer, as it arrives.
pub(super) type BodyChunks = BoxStream<'static, Result<Bytes, OperationError>>;

/// A decoded frame.
pub(super) struct TunnelFrame<Head> {
    pub(super) head: Head,
    pub(super) body: Bytes,
}

impl<Head: DeserializeOwned> TunnelFrame<Head> {
    /// Decodes a frame; `None` if the bytes are no frame, or if this release does not know the head.
    pub(super) fn decode(frame: &Bytes) -> Option<Self> {
        let mut parts = frame.strip_prefix(&[TUNNEL])?.splitn(2, |byte| *byte == b'\n');
        let head = serde_json::from_slice(parts.next()?).ok()?;
        let body = frame.slice_ref(parts.next()?);
        Some(Self { head, body })
    }
}

/// Encodes a frame. Compact JSON has no line break, so the first line break ends the head.
fn encode_frame(head: &impl Serialize, body: &[u8]) -> Bytes {
    let head = serde_json::to_vec(head).expect("heads have only text keys");
    [&[TUNNEL][..], &head, b"\n", body].concat().into()
}

/// Encodes a response as the stream that answers a request.
pub(super) fn encode_response(response: Response) -> BoxStream<'static, Bytes> {
    let head = ResponseHead {
        status: response.status().as_u16(),
        headers: HeaderList::of(response.headers()),
    };
    let chunks = response.into_body().into_data_stream().flat_map(|data| {
        let chunks = match data {
            Ok(data) => data.chunks(CHUNK_BYTES_MAX).map(|chunk| data.slice_ref(chunk)).collect(),
            Err(_broken) => vec![Bytes::new()],
        };
        stream::iter(chunks)
    });
    stream::iter([encode_frame(&head, &[])]).chain(chunks).boxed()
}

/// Sends a request to another node, and waits for the head of its response.
///
/// The error is `conflict` if that node has no tunnel.
pub(super) async fn send(
    node: &NodeParts,
    peer: &NodeName,
    request: &TunnelRequest,
    body: &[u8],
    limit: Duration,
) -> Result<http::Response<BodyChunks>, OperationError> {
    let opening = node.cluster.open(peer, encode_frame(request, body), limit);
    let frames = opening.await.map_err(|error| call_failed(peer, error))?;
    let peer = peer.clone();
    let mut chunks = frames.map_err(move |error| call_failed(&peer, error)).boxed();
    let first = chunks.try_next().await?;
    let Some(TunnelFrame { head, .. }) =
        first.as_ref().and_then(TunnelFrame::<ResponseHead>::decode)
    else {
        return Err(OperationError::conflict(
            "the node runs release 0.1, or lacks the feature `fleet`",
        ));
    };
    let broken_off =
        || OperationError::new(Code::Internal, "the answer of the node has broken off");
    let chunks = chunks
        .map(move |chunk| Some(chunk?).filter(|bytes| !bytes.is_empty()).ok_or_else(broken_off));
    let mut response = http::Response::new(chunks.boxed());
    *response.status_mut() =
        StatusCode::from_u16(head.status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
    *response.headers_mut() = head.headers.into_map();
    Ok(response)
}

/// Reads a body to its end, up to [`ANSWER_BYTES_MAX`].
pub(super) async fn read_to_end(mut chunks: BodyChunks) -> Result<Vec<u8>, OperationError> {
    let mut body = Vec::new();
    while let Some(chunk) = chunks.try_next().await? {
        body.extend_from_slice(&chunk);
        if body.len() > ANSWER_BYTES_MAX {
            let detail = "the response is too large to be sent to another node";
            return Err(OperationError::new(Code::Internal, detail));
        }
    }
    Ok(body)
}

/// Asks another node about its program, and decodes the answer.
///
/// The error is `conflict` if that node cannot answer such a query, so that asking again is useless.
pub(super) async fn query<T: DeserializeOwned>(
    node: &NodeParts,
    peer: &NodeName,
    request: &TunnelRequest,
) -> Result<T, OperationError> {
    let exchange = async {
        let response = send(node, peer, request, &[], QUERY_TIMEOUT).await?;
        read_to_end(response.into_body()).await
    };
    let json = timeout(QUERY_TIMEOUT, exchange)
        .await
        .map_err(|_elapsed| call_failed(peer, CallError::TimedOut))??;
    serde_json::from_slice(&json).map_err(|error| {
        OperationError::conflict("the answer of the node cannot be decoded").because(error)
    })
}

/// Returns the error for a failed call to one node, as a call on all nodes would report it.
pub(super) fn call_failed(peer: &NodeName, error: CallError) -> OperationError {
    // The first argument is the number of nodes that have answered.
    OperationError::of_failures(0, vec![Failure::of_call(peer.clone(), error)])
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn requests_have_their_released_bytes() {
        assert_eq!(encode_frame(&TunnelRequest::Fingerprint, b""), &b"\xfe\"card\"\n"[..]);
        let request = TunnelRequest::Http(Box::new(RequestHead {
            method: String::from("GET"),
            uri: String::from("/notes"),
            headers: HeaderList(vec![(String::from("accept"), String::from("*/*"))]),
            caller: Principal::nobody(),
            credential: Some(CredentialSummary(String::from("id"), None)),
            address: None,
        }));
        let head = &json!(request)["request"];
        assert_eq!(head["credential"], json!(["id", null]));
        assert_eq!(head["headers"], json!([["accept", "*/*"]]));
    }
}
