//! Calls, streams and heartbeats over frames, for every implementation of the network.
//!
//! [`Endpoint::call`] sends a request to a peer and waits for the reply, with limits on time and
//! number. [`Endpoint::open`] reads a stream from a peer, with flow control: the peer sends no more
//! than there is room for. Incoming requests go to the node's [`Handler`]. Heartbeats at a fixed
//! interval detect silent peers, which a network never does.

mod call;
mod deferred;
mod deliver;
mod frame;
#[cfg(any(test, fuzzing))]
mod fuzz;
mod handler;
mod heartbeats;
mod in_flight_bytes;
mod incoming;
mod lateness;
mod open;
mod path;
mod recv_streams;
mod send_stream;
mod send_streams;
mod served;
mod traffic;
mod window;

use std::{
    collections::BTreeMap,
    fmt,
    sync::{
        Arc, Mutex, MutexGuard,
        atomic::{AtomicBool, AtomicU64, Ordering},
    },
    time::Duration,
};

use arsenal_core::{defect::Defect, envelope::READS_UP_TO, locks::IgnorePoison as _};
use tokio::{
    runtime::Handle,
    task::JoinSet,
    time::{sleep, sleep_until},
};

pub(crate) use self::frame::body_of_call;
pub use self::{
    deliver::BODY_BYTES_MAX,
    handler::Handler,
    in_flight_bytes::UNREAD_BYTES_MAX,
    incoming::Incoming,
    path::{CALLS_IN_FLIGHT_MAX, PeerState},
    recv_streams::STREAMS_OPENED_MAX,
    send_streams::STREAMS_SERVED_MAX,
    served::{Priority, SERVED_MAX, URGENT_MAX},
    window::{STREAM_BYTES_MAX, STREAM_ITEMS_MAX},
};
use self::{
    deliver::Deliver,
    frame::Frame,
    path::Path,
    served::{Served, UsualRequests},
};
use crate::{Network, PeerId, ticks::TICK, uptime::Uptime};

/// The time without requests, on top of a round trip, after which a node that has left may end.
const QUIET_FOR: Duration = Duration::from_millis(50);

/// The heartbeat interval: each peer is pinged this often, whether or not the last ping was
/// answered.
pub const PING_EVERY: Duration = TICK.saturating_mul(2);

/// The number of unanswered pings above which a peer is suspect. A peer with exactly this number is
/// not, because one ping is always in flight.
pub const SUSPECT_AFTER: u32 = 2;

/// The number of unanswered pings after which the path is reset, a quarter of a second after the last of them: 1.75 to
/// 2.25 s after the peer fell silent.
pub const MISSED_MAX: u32 = 4;

/// The calls and streams of one node, in both directions.
///
/// Its tasks end with [`close`](Self::close), or when the endpoint is dropped.
pub struct Endpoint {
    network: Arc<dyn Network>,
    handler: Arc<dyn Handler>,
    paths: Mutex<BTreeMap<PeerId, Arc<Path>>>,
    served: Served,
    next_request: AtomicU64,
    late_refused: AtomicU64,
    malformed: AtomicU64,
    frames_sent: AtomicU64,
    /// The zero point of the clock that frames carry.
    born: Duration,
    uptime: Uptime,
    beating: Mutex<JoinSet<()>>,
    is_closed: AtomicBool,
}

impl Endpoint {
    /// Starts the heartbeat and the delivery of the network. Must be called inside the node's
    /// runtime.
    ///
    /// The endpoint owns the handler, so a handler must not own the endpoint.
    pub fn start(
        network: Arc<dyn Network>,
        handler: Arc<dyn Handler>,
        uptime: Uptime,
    ) -> Arc<Self> {
        Self::start_with(network, handler, uptime, None)
    }

    /// Like [`start`](Self::start), but requests of peers run on the runtime `work`, apart from the
    /// tasks that keep the paths alive.
    pub fn start_apart(
        network: Arc<dyn Network>,
        handler: Arc<dyn Handler>,
        uptime: Uptime,
        work: Handle,
    ) -> Arc<Self> {
        Self::start_with(network, handler, uptime, Some(work))
    }

    fn start_with(
        network: Arc<dyn Network>,
        handler: Arc<dyn Handler>,
        uptime: Uptime,
        work: Option<Handle>,
    ) -> Arc<Self> {
        let endpoint = Arc::new(Self {
            network,
            handler,
            paths: Mutex::default(),
            served: Served::new(work),
            next_request: AtomicU64::new(1),
            late_refused: AtomicU64::new(0),
            malformed: AtomicU64::new(0),
            frames_sent: AtomicU64::new(0),
            born: uptime.now(),
            uptime,
            beating: Mutex::default(),
            is_closed: AtomicBool::new(false),
        });
        // Weak, because the network owns its sink and the endpoint owns the network.
        let weak = Arc::downgrade(&endpoint);
        endpoint.network.start(Arc::new(Deliver(weak.clone())));
        let ticks = endpoint.uptime.ticks().clone();
        endpoint.beating.lock().ignore_poison().spawn(async move {
            let mut ping_at = ticks.next_within(PING_EVERY);
            loop {
                sleep_until(ping_at).await;
                if let Some(endpoint) = weak.upgrade() {
                    endpoint.ping_all();
                }
                // Planned before the next wait, which would cost a heartbeat if it ended late.
                ping_at = ticks.next_within(PING_EVERY);
                ticks.wait(TICK).await;
                let Some(endpoint) = weak.upgrade() else { return };
                endpoint.reset_silent_paths();
            }
        });
        endpoint
    }

    /// Returns the peers that have a path, ordered by name and generation.
    pub fn peers(&self) -> Vec<PeerState> {
        self.paths().values().map(|path| path.state()).collect()
    }

    /// Returns the number of requests that were refused because their deadline had passed before
    /// they ran.
    pub fn late_refused(&self) -> u64 {
        self.late_refused.load(Ordering::Relaxed)
    }

    /// Returns the number of malformed frames that were received.
    pub fn malformed(&self) -> u64 {
        self.malformed.load(Ordering::Relaxed)
    }

    /// Returns the number of frames that were sent to peers, without the items of streams.
    pub fn frames_sent(&self) -> u64 {
        self.frames_sent.load(Ordering::Relaxed)
    }

    /// Stops the heartbeat, fails all pending calls and streams with `Lost`, and ends everything
    /// that runs for peers.
    ///
    /// The network stays open, but everything that it delivers is ignored.
    pub fn close(&self) {
        self.is_closed.store(true, Ordering::Release);
        self.beating.lock().ignore_poison().abort_all();
        self.served.close();
        let paths = std::mem::take(&mut *self.paths());
        for path in paths.values() {
            path.lose_all();
        }
    }

    /// Waits until no operation has run for a peer for a moment. In that moment, the last replies are written, and
    /// requests that were already on their way arrive.
    #[doc(hidden)]
    pub async fn finish_requests(&self) {
        let mut last = None;
        loop {
            let UsualRequests { begun, running } = self.served.usual_requests();
            if running == 0 && last == Some(begun) {
                return;
            }
            last = (running == 0).then_some(begun);
            let round_trips = self.peers().into_iter().filter_map(|peer| peer.rtt);
            sleep(QUIET_FOR + round_trips.max().unwrap_or_default()).await;
        }
    }

    fn ping_all(&self) {
        for path in self.all_paths() {
            self.ping(&path);
        }
    }

    fn reset_silent_paths(&self) {
        for path in self.all_paths() {
            if path.missed() >= MISSED_MAX && !Defect::NoReaper.is_present() {
                tracing::warn!(peer = %path.peer().id, "{MISSED_MAX} unanswered pings: path reset");
                self.network.reset(&path.peer().id);
            }
        }
    }

    fn all_paths(&self) -> Vec<Arc<Path>> {
        self.paths().values().cloned().collect()
    }

    fn ping(&self, path: &Path) {
        let beat = path.next_beat();
        self.send_on(path, &Frame::Ping { beat, clock: self.clock(), reads: READS_UP_TO });
    }

    /// Counts a call of the program on a path, in either direction. If there are many, its threads read the path.
    fn note_work(&self, path: &Path, now: u64) {
        if let Some(work) = self.served.runtime_apart()
            && path.count_call(now)
        {
            self.network.read_on(&path.peer().id, work);
        }
    }

    /// Sends a frame that may get lost: if the path is gone, no caller waits for the frame.
    fn send(&self, to: &PeerId, frame: &Frame) {
        if let Some(path) = self.path(to) {
            self.send_on(&path, frame);
        }
    }

    /// Works like [`send`](Self::send), on a known path.
    fn send_on(&self, path: &Path, frame: &Frame) {
        if path.is_gone() {
            return;
        }
        let to = &path.peer().id;
        let encoded = frame.encode();
        self.frames_sent.fetch_add(1, Ordering::Relaxed);
        path.sent(encoded.len());
        // The life of a path depends on its pings.
        let sent = if matches!(frame, Frame::Ping { .. } | Frame::Pong { .. }) {
            self.network.send_at_once(to, encoded)
        } else {
            self.network.send(to, encoded)
        };
        if let Err(error) = sent {
            tracing::debug!(peer = %to, "frame not sent: {error}");
        }
    }

    /// Returns the microseconds since the start of this endpoint. The clock continues while the
    /// process is frozen. It continues while the machine sleeps if [`Uptime`] does.
    pub fn clock(&self) -> u64 {
        u64::try_from(self.uptime.now().saturating_sub(self.born).as_micros()).unwrap_or(u64::MAX)
    }

    fn paths(&self) -> MutexGuard<'_, BTreeMap<PeerId, Arc<Path>>> {
        self.paths.lock().ignore_poison()
    }
}

impl fmt::Debug for Endpoint {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Endpoint").field("me", self.network.me()).finish_non_exhaustive()
    }
}

#[cfg(test)]
mod tests;
