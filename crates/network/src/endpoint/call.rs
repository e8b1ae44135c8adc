//! The client side of calls.

use std::{
    sync::{Arc, atomic::Ordering},
    time::Duration,
};

use arsenal_core::{envelope::WIRE_VERSION, membership::CallError};
use bytes::Bytes;
use tokio::time::{Instant, timeout as within};

use super::{
    Endpoint,
    frame::Frame,
    path::{Path, Waiting},
    served::Priority,
};
use crate::{PeerId, SendError};

/// The treatment of a call.
#[derive(Clone, Copy)]
struct CallKind {
    priority: Priority,
    /// True if the program makes the call, and not the cluster itself.
    is_work: bool,
}

impl Endpoint {
    /// Sends a request to a peer and waits for its reply, at most `timeout`.
    ///
    /// The error says whether the request may have run; see [`CallError::ran`]. A caller that stops
    /// waiting leaves nothing behind: the peer cancels the request at its next await point.
    ///
    /// On a new path, the call first waits for the answer to the first ping. This wait counts
    /// towards `timeout`. A peer learns the offset of our clock from the first frame that it reads.
    /// If that frame were a request that the peer reads after a freeze, the request would count as
    /// on time and run too late.
    pub async fn call(
        &self,
        to: &PeerId,
        body: Bytes,
        timeout: Duration,
    ) -> Result<Bytes, CallError> {
        self.call_with(Priority::Usual, to, body, timeout).await
    }

    /// Like [`call`](Self::call), with a priority. Urgent requests that are sent one after the other
    /// also reach the handler of the peer in this order.
    pub async fn call_with(
        &self,
        priority: Priority,
        to: &PeerId,
        body: Bytes,
        timeout: Duration,
    ) -> Result<Bytes, CallError> {
        let is_work = priority == Priority::Usual;
        self.call_as(CallKind { priority, is_work }, to, body, timeout).await
    }

    /// Like an urgent [`call_with`](Self::call_with), for a request that the peer takes in
    /// [`Handler::message`](super::Handler::message).
    #[doc(hidden)]
    pub fn send_message(
        &self,
        to: &PeerId,
        body: Bytes,
        timeout: Duration,
    ) -> impl Future<Output = Result<Bytes, CallError>> {
        self.call_as(CallKind { priority: Priority::Urgent, is_work: true }, to, body, timeout)
    }

    async fn call_as(
        &self,
        CallKind { priority, is_work }: CallKind,
        to: &PeerId,
        body: Bytes,
        timeout: Duration,
    ) -> Result<Bytes, CallError> {
        let path = self.path(to).ok_or(CallError::Unavailable)?;
        let id = self.next_id();
        let mut waiting = Arc::clone(&path).enlist(id, priority)?;
        let timeout = greeted(&path, &mut waiting.outcome, timeout).await?;
        let clock = self.clock();
        if is_work {
            self.note_work(&path, clock);
        }
        let request = Frame::Request { id, clock, timeout_ms: millis(timeout), body };
        let request = request.encode();
        path.ask(id, request.len())?;
        self.network.send(to, request)?;
        self.frames_sent.fetch_add(1, Ordering::Relaxed);
        let mut asked = Asked { endpoint: self, waiting, is_over: false };
        let outcome = within(timeout, &mut asked.waiting.outcome).await;
        // The peer ends the request at its deadline by itself, so no `Cancel` is needed.
        asked.is_over = true;
        match outcome {
            Ok(Ok(outcome)) => outcome,
            // Happens only if the path is dropped without a `down` event.
            Ok(Err(_gone)) => Err(CallError::Lost),
            Err(_elapsed) => Err(CallError::TimedOut),
        }
    }

    /// Returns the newest wire version of requests that a peer reads, as far as it is known.
    pub fn wire_version(&self, to: &PeerId) -> u8 {
        self.path(to).map_or(WIRE_VERSION, |path| path.wire_version())
    }

    pub(super) fn path(&self, to: &PeerId) -> Option<Arc<Path>> {
        self.paths().get(to).map(Arc::clone)
    }

    /// Returns the id of the next request. Ids are never reused.
    pub(super) fn next_id(&self) -> u64 {
        self.next_request.fetch_add(1, Ordering::Relaxed)
    }
}

/// A request that was sent. If this is dropped before the request is over, the peer gets a
/// `Cancel`.
struct Asked<'a> {
    endpoint: &'a Endpoint,
    waiting: Waiting,
    is_over: bool,
}

impl Drop for Asked<'_> {
    fn drop(&mut self) {
        if !self.is_over {
            let Waiting { path, id, .. } = &self.waiting;
            self.endpoint.send(&path.peer().id, &Frame::Cancel { id: *id });
        }
    }
}

/// Waits until the peer knows our clock, or until the path is gone. Returns the remaining time.
pub(super) async fn greeted(
    path: &Path,
    gone: impl Future,
    timeout: Duration,
) -> Result<Duration, CallError> {
    if path.is_greeted() {
        return Ok(timeout);
    }
    let begun = Instant::now();
    within(timeout, path.greeted(gone)).await.unwrap_or(Err(CallError::Unavailable))?;
    Ok(timeout.saturating_sub(begun.elapsed()))
}

/// Returns a timeout in milliseconds, as carried in frames.
pub(super) fn millis(timeout: Duration) -> u32 {
    u32::try_from(timeout.as_millis()).unwrap_or(u32::MAX)
}

impl From<SendError> for CallError {
    fn from(error: SendError) -> Self {
        match error {
            SendError::NoPath => Self::Unavailable,
            SendError::TooLarge => Self::TooLarge,
        }
    }
}
