//! The state that the endpoint keeps for one path while it is up.

use std::{
    collections::BTreeMap,
    sync::{
        Arc, Mutex,
        atomic::{AtomicBool, AtomicU8, Ordering},
    },
    time::Duration,
};

use arsenal_core::{envelope::WIRE_VERSION, locks::IgnorePoison as _, membership::CallError};
use bytes::Bytes;
use tokio::{
    sync::{oneshot, watch},
    time::Instant,
};

use super::{
    heartbeats::Heartbeats,
    in_flight_bytes::InFlightBytes,
    lateness::Lateness,
    recv_streams::RecvStreams,
    send_streams::SendStreams,
    served::{Priority, ServedPeer},
    traffic::Traffic,
};
use crate::Peer;

/// The maximum number of calls that may wait for one peer.
pub const CALLS_IN_FLIGHT_MAX: usize = 256;

/// The current state of a peer that has a path.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PeerState {
    /// The peer.
    pub peer: Peer,
    /// The round-trip time of the last answered ping; `None` until a ping was answered.
    pub rtt: Option<Duration>,
    /// The number of pings sent since the last answered ping. One is usual: the newest ping is
    /// still in flight.
    pub missed: u32,
    /// The time at which the path came up.
    pub up_since: Instant,
    /// The time at which the last answered ping was sent.
    pub confirmed_at: Option<Instant>,
    /// The number of calls of this node that wait for the peer, at most [`CALLS_IN_FLIGHT_MAX`].
    pub calls_in_flight: usize,
    /// The number of streams that this node reads from the peer.
    pub streams_opened: usize,
    /// The number of streams that the peer reads from this node.
    pub streams_served: usize,
    /// The number of bytes that were sent and that the peer may not have read.
    pub unread_bytes: u64,
}

type Outcome = Result<Bytes, CallError>;

/// A pending call: the position of its request among the sent bytes, and the channel to its caller.
struct Call {
    place: u64,
    waiting: oneshot::Sender<Outcome>,
}

pub(super) struct Path {
    peer: Peer,
    /// The requests of the peer that run here.
    served: Arc<ServedPeer>,
    up_since: Instant,
    /// The pending calls by id; `None` once the path is gone.
    calls: Mutex<Option<BTreeMap<u64, Call>>>,
    unread: Mutex<InFlightBytes>,
    inlets: RecvStreams,
    outlets: SendStreams,
    beats: Mutex<Heartbeats>,
    /// Set once a ping was answered.
    is_greeted: watch::Sender<bool>,
    lateness: Mutex<Lateness>,
    traffic: Mutex<Traffic>,
    /// The newest wire version of requests that the peer reads.
    wire_version: AtomicU8,
    is_gone: AtomicBool,
}

/// A pending call. Dropping it removes the entry of the call.
pub(super) struct Waiting {
    pub(super) path: Arc<Path>,
    pub(super) id: u64,
    pub(super) outcome: oneshot::Receiver<Outcome>,
}

impl Path {
    pub(super) fn new(peer: Peer, served: Arc<ServedPeer>) -> Self {
        Self {
            peer,
            served,
            up_since: Instant::now(),
            calls: Mutex::new(Some(BTreeMap::new())),
            unread: Mutex::default(),
            inlets: RecvStreams::default(),
            outlets: SendStreams::default(),
            beats: Mutex::default(),
            is_greeted: watch::Sender::new(false),
            lateness: Mutex::default(),
            traffic: Mutex::default(),
            wire_version: AtomicU8::new(WIRE_VERSION),
            is_gone: AtomicBool::new(false),
        }
    }

    pub(super) const fn peer(&self) -> &Peer {
        &self.peer
    }

    /// Returns true if the path is gone. The peer may have another one.
    pub(super) fn is_gone(&self) -> bool {
        self.is_gone.load(Ordering::Relaxed)
    }

    pub(super) fn reads_up_to(&self, version: u8) {
        self.wire_version.store(version, Ordering::Relaxed);
    }

    pub(super) fn wire_version(&self) -> u8 {
        self.wire_version.load(Ordering::Relaxed)
    }

    /// Returns the requests of the peer that run here.
    pub(super) const fn served(&self) -> &Arc<ServedPeer> {
        &self.served
    }

    /// Returns the streams that this node reads from the peer.
    pub(super) const fn inlets(&self) -> &RecvStreams {
        &self.inlets
    }

    /// Returns the streams that the peer reads from this node.
    pub(super) const fn outlets(&self) -> &SendStreams {
        &self.outlets
    }

    /// Registers a call, if there is room.
    pub(super) fn enlist(
        self: Arc<Self>,
        id: u64,
        priority: Priority,
    ) -> Result<Waiting, CallError> {
        let (sender, outcome) = oneshot::channel();
        {
            let mut calls = self.calls.lock().ignore_poison();
            let calls = calls.as_mut().ok_or(CallError::Unavailable)?;
            if calls.len() >= priority.room(CALLS_IN_FLIGHT_MAX) {
                return Err(CallError::Overloaded);
            }
            calls.insert(id, Call { place: 0, waiting: sender });
        }
        Ok(Waiting { path: self, id, outcome })
    }

    /// Completes a pending call. If no caller waits for the reply, it is dropped.
    pub(super) fn complete(&self, id: u64, outcome: Outcome) {
        let call = self.calls.lock().ignore_poison().as_mut().and_then(|calls| calls.remove(&id));
        let Some(Call { place, waiting }) = call else { return };
        self.unread.lock().ignore_poison().read_to(place);
        // The receiver is gone if its caller has just given up.
        waiting.send(outcome).ok();
    }

    /// Counts a request of this length as sent, if there is room for it.
    pub(super) fn ask(&self, id: u64, bytes: usize) -> Result<(), CallError> {
        let place = {
            let mut unread = self.unread.lock().ignore_poison();
            if unread.is_full(bytes) {
                return Err(CallError::Overloaded);
            }
            unread.sent(bytes)
        };
        // The request of a stream is not in this table.
        if let Some(call) =
            self.calls.lock().ignore_poison().as_mut().and_then(|calls| calls.get_mut(&id))
        {
            call.place = place;
        }
        Ok(())
    }

    /// Counts a frame as sent that is never refused for lack of room.
    pub(super) fn sent(&self, bytes: usize) {
        self.unread.lock().ignore_poison().sent(bytes);
    }

    /// Returns true if so many bytes to the peer are in flight that its requests are refused.
    pub(super) fn is_full(&self) -> bool {
        self.unread.lock().ignore_poison().is_full(0)
    }

    /// Fails all pending calls and ends all streams, because the path is gone. New ones are
    /// refused.
    pub(super) fn lose_all(&self) {
        self.is_gone.store(true, Ordering::Relaxed);
        self.inlets.lose_all();
        self.outlets.cancel_all();
        let calls = self.calls.lock().ignore_poison().take();
        for call in calls.into_iter().flat_map(BTreeMap::into_values) {
            call.waiting.send(Err(CallError::Lost)).ok();
        }
    }

    pub(super) fn next_beat(&self) -> u64 {
        let beat = self.beats.lock().ignore_poison().next();
        self.unread.lock().ignore_poison().pinged(beat);
        beat
    }

    pub(super) fn answered(&self, beat: u64, round_trip: Duration) {
        self.unread.lock().ignore_poison().ponged(beat);
        let is_greeted = {
            let mut beats = self.beats.lock().ignore_poison();
            beats.answered(beat, round_trip, Instant::now());
            beats.round_trip().is_some()
        };
        self.is_greeted.send_if_modified(|greeted| is_greeted && !std::mem::replace(greeted, true));
    }

    /// Returns true if the peer has answered a ping.
    pub(super) fn is_greeted(&self) -> bool {
        *self.is_greeted.borrow()
    }

    /// Waits until the peer has answered a ping, so that it knows the offset of our clock. Fails if
    /// `gone` resolves first: without a path the answer never arrives, and nothing else ends a
    /// request that was not sent.
    pub(super) async fn greeted(&self, gone: impl Future) -> Result<(), CallError> {
        let mut is_greeted = self.is_greeted.subscribe();
        tokio::select! {
            biased;
            // The sender lives as long as the path.
            _ = is_greeted.wait_for(|greeted| *greeted) => Ok(()),
            _ = gone => Err(CallError::Unavailable),
        }
    }

    pub(super) fn missed(&self) -> u32 {
        self.beats.lock().ignore_poison().missed()
    }

    /// Returns how late a frame is that was sent at this time of its sender's clock.
    pub(super) fn lateness(&self, now: u64, sent: u64) -> Duration {
        Duration::from_micros(self.lateness.lock().ignore_poison().of(now, sent))
    }

    /// Counts a call of the program: see [`Traffic::count`].
    pub(super) fn count_call(&self, now: u64) -> bool {
        self.traffic.lock().ignore_poison().count(now)
    }

    pub(super) fn state(&self) -> PeerState {
        let beats = self.beats.lock().ignore_poison();
        PeerState {
            peer: self.peer.clone(),
            rtt: beats.round_trip(),
            missed: beats.missed(),
            up_since: self.up_since,
            confirmed_at: beats.confirmed_at(),
            calls_in_flight: self.calls.lock().ignore_poison().as_ref().map_or(0, BTreeMap::len),
            streams_opened: self.inlets.len(),
            streams_served: self.outlets.len(),
            unread_bytes: self.unread.lock().ignore_poison().unread(),
        }
    }
}

impl Drop for Waiting {
    fn drop(&mut self) {
        if let Some(calls) = self.path.calls.lock().ignore_poison().as_mut() {
            drop(calls.remove(&self.id));
        }
    }
}
