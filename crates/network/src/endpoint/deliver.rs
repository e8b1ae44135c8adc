//! The server side of the endpoint: handles everything that the network delivers.

use std::{
    net::SocketAddr,
    panic::{AssertUnwindSafe, catch_unwind},
    sync::{Arc, Weak, atomic::Ordering},
    time::Duration,
};

use arsenal_core::membership::CallError;
use bytes::Bytes;
use futures_util::{FutureExt as _, future::BoxFuture};
use tokio::time::{Instant, timeout_at};

use super::{
    Endpoint,
    frame::{Frame, HEAD_BYTES, Refusal},
    handler::Handler,
    path::Path,
    recv_streams::BeyondWindow,
    send_stream::{self, Asked},
    served::{Permit, Priority, Served},
};
use crate::{Down, FRAME_BYTES_MAX, Peer, PeerId, Sink};

/// The maximum length of the body of a request or a reply.
#[doc(hidden)]
pub const BODY_BYTES_MAX: usize = FRAME_BYTES_MAX - HEAD_BYTES;

/// The sink of an endpoint. Its reference is weak, so it does not keep the endpoint alive.
pub(super) struct Deliver(pub(super) Weak<Endpoint>);

impl Deliver {
    /// Returns the endpoint; `None` if it is closed or dropped.
    fn endpoint(&self) -> Option<Arc<Endpoint>> {
        self.0.upgrade().filter(|endpoint| !endpoint.is_closed.load(Ordering::Acquire))
    }
}

impl Sink for Deliver {
    fn up(&self, peer: &Peer) {
        let Some(endpoint) = self.endpoint() else { return };
        let path = Arc::new(Path::new(peer.clone(), endpoint.served.of(&peer.id)));
        endpoint.paths().insert(peer.id.clone(), Arc::clone(&path));
        // Ping at once, not with the next heartbeat: calls wait until this ping is answered.
        endpoint.ping(&path);
        endpoint.handler.up(peer);
    }

    fn frame(&self, from: &PeerId, frame: Bytes) {
        let Some(endpoint) = self.endpoint() else { return };
        let Some(path) = endpoint.paths().get(from).map(Arc::clone) else { return };
        match Frame::decode(frame) {
            Ok(frame) => read(&endpoint, &path, frame),
            Err(_malformed) => {
                endpoint.malformed.fetch_add(1, Ordering::Relaxed);
                tracing::warn!(peer = %from, "dropped a malformed frame");
            }
        }
    }

    fn down(&self, peer: &PeerId, why: Down) {
        let Some(endpoint) = self.endpoint() else { return };
        let path = endpoint.paths().remove(peer);
        if let Some(path) = path {
            path.lose_all();
            endpoint.handler.down(peer, why);
        }
    }

    fn datagram(&self, from: SocketAddr, bytes: Bytes) {
        if let Some(endpoint) = self.endpoint() {
            endpoint.handler.datagram(from, bytes);
        }
    }

    fn holder(&self, newcomer: &PeerId) -> Option<PeerId> {
        self.endpoint()?.handler.holder(newcomer)
    }

    fn refused(&self, newcomer: &PeerId, holder: &PeerId) {
        if let Some(endpoint) = self.endpoint() {
            endpoint.handler.refused(newcomer, holder);
        }
    }

    fn name_held(&self, holder: &PeerId) {
        if let Some(endpoint) = self.endpoint() {
            endpoint.handler.name_held(holder);
        }
    }
}

fn read(endpoint: &Arc<Endpoint>, path: &Arc<Path>, frame: Frame) {
    let from = &path.peer().id;
    match frame {
        Frame::Request { id, clock, timeout_ms, body } => {
            let now = endpoint.clock();
            match time_left(path, now, clock, timeout_ms) {
                Some(_) if path.is_full() => endpoint.refuse(from, id, Refusal::Overloaded),
                Some(time_left) => {
                    serve(endpoint, path, Request { id, body, time_left, read_at: now });
                }
                None => endpoint.refuse(from, id, Refusal::Late),
            }
        }
        Frame::Reply { id, body } => path.complete(id, Ok(body)),
        Frame::Refusal { id, why } => {
            // Calls and streams share one range of ids, so only one of the two has this id.
            path.complete(id, Err(why.into()));
            path.inlets().fail(id, why.into());
        }
        Frame::Ping { beat, clock, reads } => {
            path.reads_up_to(reads);
            path.lateness(endpoint.clock(), clock);
            endpoint.send(from, &Frame::Pong { beat, clock });
        }
        Frame::Pong { beat, clock } => {
            let micros = endpoint.clock().saturating_sub(clock);
            path.answered(beat, Duration::from_micros(micros));
        }
        Frame::Open { id, clock, timeout_ms, window, body } => {
            match time_left(path, endpoint.clock(), clock, timeout_ms) {
                Some(_) if path.is_full() => endpoint.refuse(from, id, Refusal::Overloaded),
                Some(time_left) => {
                    let asked = Asked { id, window, body, time_left };
                    send_stream::serve(endpoint, path, asked);
                }
                None => endpoint.refuse(from, id, Refusal::Late),
            }
        }
        Frame::Opened { id } => path.inlets().opened(id),
        Frame::Item { id, body } => {
            if path.inlets().item(id, body) == Err(BeyondWindow) {
                tracing::error!(peer = %from, "peer violated flow control: stream cancelled");
                endpoint.send(from, &Frame::Cancel { id });
            }
        }
        Frame::End { id } => path.inlets().end(id),
        Frame::Credit { id, taken } => path.outlets().credit(id, taken),
        Frame::Cancel { id } => {
            path.outlets().cancel(id);
            path.served().cancel(id);
        }
    }
}

/// Returns the time until the deadline of a request that was sent at `clock` of the peer's clock, and is read at `now` of the
/// own one; `None` if the deadline has passed.
fn time_left(path: &Path, now: u64, clock: u64, timeout_ms: u32) -> Option<Duration> {
    Duration::from_millis(timeout_ms.into()).checked_sub(path.lateness(now, clock))
}

/// A request that has arrived in time.
struct Request {
    id: u64,
    body: Bytes,
    time_left: Duration,
    /// By the clock of the endpoint.
    read_at: u64,
}

/// The part of the handler that has taken a request.
enum Taken {
    Message(BoxFuture<'static, Bytes>),
    Urgent(BoxFuture<'static, Bytes>),
    /// Neither: it is an operation.
    Operation,
}

/// Begins to answer a request.
///
/// An operation runs in its own task, even if it would be ready at once. The task costs about
/// a seventh of the time of the fastest operation. But the delivery of all frames, pings and pongs
/// included, waits for the code that runs here, and an operation may compute for any time before
/// its first await point. If an operation computed for two seconds here, this node would look
/// frozen to all peers. In a task, the operation blocks only one thread of the runtime.
fn serve(endpoint: &Arc<Endpoint>, path: &Arc<Path>, request: Request) {
    let Request { id, body, time_left, read_at } = request;
    let from = &path.peer().id;
    // First: an urgent request takes effect as soon as the handler sees it, and a refusal says that it did not run.
    let Some(permit) = path.served().permit(id, Priority::Urgent) else {
        return endpoint.refuse(from, id, Refusal::Overloaded);
    };
    let offer = || {
        let message = endpoint.handler.message(from, &body, time_left).map(Taken::Message);
        let urgent = || endpoint.handler.urgent(from, &body, time_left).map(Taken::Urgent);
        message.or_else(urgent).unwrap_or(Taken::Operation)
    };
    let Ok(taken) = catch_unwind(AssertUnwindSafe(offer)) else {
        return endpoint.refuse(from, id, Refusal::Crashed);
    };
    if !matches!(taken, Taken::Urgent(_)) {
        endpoint.note_work(path, read_at);
    }
    let deadline = Instant::now() + time_left;
    let replier =
        Replier { endpoint: Arc::downgrade(endpoint), path: Arc::clone(path), id, deadline };
    match taken {
        Taken::Message(answer) => {
            Served::run_at_once(permit, |permit| replier.reply(permit, guarded(answer)));
        }
        Taken::Urgent(answer) => {
            endpoint.served.run(permit, |permit| replier.reply(permit, guarded(answer)));
        }
        Taken::Operation => {
            let Some(permit) = permit.into_usual() else {
                return endpoint.refuse(from, id, Refusal::Overloaded);
            };
            let answer = run(Arc::clone(&endpoint.handler), from.clone(), body, deadline);
            endpoint.served.run(permit, |permit| replier.reply(permit, answer));
        }
    }
}

/// The way back to the sender of a request.
struct Replier {
    endpoint: Weak<Endpoint>,
    path: Arc<Path>,
    id: u64,
    deadline: Instant,
}

impl Replier {
    /// Sends the answer, unless the deadline passes first.
    async fn reply(self, permit: Permit, answer: impl Future<Output = Result<Bytes, Refusal>>) {
        let outcome = timeout_at(self.deadline, answer).await;
        // Release the permit before the reply is sent. Otherwise the peer's next request could find
        // no free permit.
        drop(permit);
        if let (Ok(outcome), Some(endpoint)) = (outcome, self.endpoint.upgrade()) {
            endpoint.reply(&self.path, self.id, outcome);
        }
    }
}

/// Reports a panic of an answer as [`Refusal::Crashed`].
fn guarded(answer: BoxFuture<'static, Bytes>) -> impl Future<Output = Result<Bytes, Refusal>> {
    AssertUnwindSafe(answer).catch_unwind().map(|answer| answer.or(Err(Refusal::Crashed)))
}

/// Runs a request and returns its outcome. A panic is reported as [`Refusal::Crashed`]. The panic
/// can leave only the operation's own state inconsistent.
async fn run(
    handler: Arc<dyn Handler>,
    from: PeerId,
    body: Bytes,
    deadline: Instant,
) -> Result<Bytes, Refusal> {
    // The task may have been scheduled late, or frozen since the request was read.
    let time_left = deadline.checked_duration_since(Instant::now()).ok_or(Refusal::Late)?;
    let operation = async move { handler.call(&from, body, time_left).await };
    AssertUnwindSafe(operation).catch_unwind().await.or(Err(Refusal::Crashed))
}

impl Endpoint {
    fn reply(&self, path: &Path, id: u64, outcome: Result<Bytes, Refusal>) {
        let frame = match outcome {
            Ok(body) if body.len() > BODY_BYTES_MAX => {
                Frame::Reply { id, body: self.handler.reply_too_large() }
            }
            Ok(body) => Frame::Reply { id, body },
            Err(why) => return self.refuse(&path.peer().id, id, why),
        };
        self.send_on(path, &frame);
    }

    pub(super) fn refuse(&self, to: &PeerId, id: u64, why: Refusal) {
        match why {
            Refusal::Crashed => tracing::error!(peer = %to, "request handler failed"),
            Refusal::Late => {
                self.late_refused.fetch_add(1, Ordering::Relaxed);
            }
            Refusal::Overloaded => {}
        }
        self.send(to, &Frame::Refusal { id, why });
    }
}

impl From<Refusal> for CallError {
    fn from(why: Refusal) -> Self {
        match why {
            Refusal::Late => Self::Late,
            Refusal::Overloaded => Self::Overloaded,
            // No reply will follow, and the request may have run: the same as for a lost path.
            Refusal::Crashed => Self::Lost,
        }
    }
}
