//! Requests between the runtimes of two nodes that are no operations: they carry children and messages, and
//! do not wait behind requests of clients.
//!
//! A request begins with [`TAG`] and then has the format of postcard: variants and fields are only ever added
//! at the end. A node of an earlier release answers with the error of an operation.

use std::{sync::Arc, time::Duration};

use arsenal_core::{
    envelope::decode_answer, error::Code, membership::CallError, process::ProcessId,
};
use arsenal_network::{PeerId, endpoint::Priority};
use bytes::Bytes;
use futures_util::future::BoxFuture;
use serde::{Deserialize, Serialize, de::DeserializeOwned};
use tokio::{
    sync::Semaphore,
    time::{Instant, timeout},
};

use super::ClusterNode;
use crate::node::handle::{Delivered, Delivery};

/// The first byte of each request and answer.
const TAG: u8 = 0xD2;

/// The room for a message before it has to grow.
const USUAL_BYTES: usize = 256;

/// A request to the runtime of another node.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) enum DirectRequest {
    /// Holds the place of the first request of the [`Supervision`](super::Supervision), which decodes it.
    OfSupervision,
    /// Holds the place of the second request of the supervision.
    OfSupervisionToo,
    /// To put a message into the mailbox of a process, and to return the reply.
    Deliver(Delivery),
    /// Asks the node to answer when a process has ended, or after this time if the process still
    /// runs.
    AwaitEnd {
        /// The process.
        process: ProcessId,
        /// The time, in ms.
        wait_ms: u32,
    },
}

/// Limits the requests to other nodes that wait at the same time, far below the room for urgent ones.
#[derive(Debug)]
pub(crate) struct DirectRoom {
    messages: Semaphore,
    watches: Semaphore,
}

impl Default for DirectRoom {
    fn default() -> Self {
        Self { messages: Semaphore::new(2_048), watches: Semaphore::new(1_024) }
    }
}

/// The answer.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) enum DirectAnswer {
    /// Holds the place of the first answer of the supervision.
    OfSupervision,
    /// Holds the place of the second answer of the supervision.
    OfSupervisionToo,
    /// To `Deliver`.
    Delivered(Delivered),
    /// To `AwaitEnd`: the reason of the end, if the process has ended.
    End(Option<String>),
}

/// The meaning of an unexpected answer. Only `UnknownRequest` shows that the request did not run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Unread {
    /// The node does not know the request.
    UnknownRequest,
    /// The endpoint of the node has replaced an answer that was longer than a frame.
    TooLarge,
    Other,
}

impl Unread {
    pub(crate) fn of(answer: Bytes) -> Self {
        match decode_answer(answer) {
            Ok(Err(error)) if *error.code() == Code::Malformed => Self::UnknownRequest,
            Ok(Err(error)) if *error.code() == Code::Internal => Self::TooLarge,
            Ok(_) | Err(_) => Self::Other,
        }
    }
}

impl ClusterNode {
    /// Sends an encoded [`DirectRequest::Deliver`], and returns the bytes of the answer.
    pub(crate) async fn send_message_to(
        &self,
        to: &PeerId,
        body: Bytes,
        within: Duration,
    ) -> Result<Bytes, CallError> {
        let messages = &self.direct_room().messages;
        let (_room, time_left) = match messages.try_acquire() {
            Ok(room) => (room, within),
            Err(_full) => {
                let began_at = Instant::now();
                let room = timeout(within, messages.acquire()).await;
                let room = room.ok().and_then(Result::ok).ok_or(CallError::Overloaded)?;
                (room, within.saturating_sub(began_at.elapsed()))
            }
        };
        let endpoint = self.endpoint().ok_or(CallError::Unavailable)?;
        endpoint.send_message(to, body, time_left).await
    }

    /// Sends a [`DirectRequest::AwaitEnd`].
    pub(crate) async fn watch_at(
        &self,
        to: &PeerId,
        request: &DirectRequest,
        within: Duration,
    ) -> Result<DirectAnswer, CallError> {
        let room = self.direct_room().watches.acquire().await;
        let _room = room.map_err(|_closed| CallError::Unavailable)?;
        self.ask_directly(to, request, within).await
    }

    /// Sends a request of any type, without waiting for room. The two requests of the supervision are the first two
    /// variants of its own enum.
    ///
    /// # Errors
    ///
    /// There is no answer. `Unavailable` also for a node of a release that does not know the request.
    pub async fn ask_directly<A: DeserializeOwned>(
        &self,
        to: &PeerId,
        request: &(impl Serialize + Sync),
        within: Duration,
    ) -> Result<A, CallError> {
        let endpoint = self.endpoint().ok_or(CallError::Unavailable)?;
        let answer = endpoint.call_with(Priority::Urgent, to, encode(request), within).await?;
        decode(&answer).ok_or_else(|| match Unread::of(answer) {
            Unread::UnknownRequest => CallError::Unavailable,
            Unread::TooLarge | Unread::Other => CallError::Lost,
        })
    }

    /// Delivers a message of another node, and begins to answer; `None` if the request is no message. Called in the order in
    /// which the other node sent its requests.
    pub(super) fn take_message(
        self: &Arc<Self>,
        body: &Bytes,
        time_left: Duration,
    ) -> Option<BoxFuture<'static, Bytes>> {
        let (DirectRequest::Deliver(delivery), attached) = decode_both(body)? else { return None };
        Some(self.answer_delivery(delivery, attached.unwrap_or_default(), time_left))
    }

    /// Begins to answer any other request of another node; `None` if it is none of these.
    pub(super) fn answer_node(
        self: &Arc<Self>,
        body: &Bytes,
        time_left: Duration,
    ) -> Option<BoxFuture<'static, Option<Bytes>>> {
        if body.first() != Some(&TAG) {
            return None;
        }
        let Some(request) = decode(body) else {
            return Some(Box::pin(async { None }));
        };
        let runtime = Arc::clone(self);
        let body = body.clone();
        Some(Box::pin(async move {
            let answer = match request {
                DirectRequest::Deliver(_) => return None,
                DirectRequest::AwaitEnd { process, wait_ms } => {
                    let wait = Duration::from_millis(wait_ms.into());
                    DirectAnswer::End(runtime.end_of_process(&process, wait).await)
                }
                DirectRequest::OfSupervision | DirectRequest::OfSupervisionToo => {
                    return runtime.supervision()?.answer(&body, time_left).await;
                }
            };
            Some(encode(&answer))
        }))
    }
}

/// Encodes a request or an answer.
pub fn encode(message: &impl Serialize) -> Bytes {
    let mut bytes = Vec::with_capacity(USUAL_BYTES);
    bytes.push(TAG);
    postcard::to_extend(message, &mut bytes).expect("messages have no unknown lengths");
    bytes.into()
}

/// Decodes a request or an answer.
pub fn decode<T: DeserializeOwned>(bytes: &[u8]) -> Option<T> {
    let (tag, message) = bytes.split_first()?;
    (*tag == TAG).then(|| postcard::from_bytes(message).ok())?
}

/// Decodes a request or an answer, and the value that follows it, if one does.
pub fn decode_both<T: DeserializeOwned, Following: DeserializeOwned>(
    bytes: &[u8],
) -> Option<(T, Option<Following>)> {
    let (first, rest) = postcard::take_from_bytes(bytes.strip_prefix(&[TAG])?).ok()?;
    Some((first, postcard::from_bytes(rest).ok()))
}
