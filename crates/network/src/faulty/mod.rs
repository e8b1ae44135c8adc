//! A network whose links can be cut or slowed, to inject faults into a cluster.
//!
//! It sits between a node and its real network. Frames and datagrams over a cut link are dropped
//! silently, in both directions. If a path over the link opens or closes, the node is not notified.
//! So the node has to detect the fault as it would behind a broken switch. Without a fault, a
//! frame costs two relaxed loads.

mod cuts;
mod delays;
mod sink;

use std::{
    fmt,
    net::SocketAddr,
    sync::{
        Arc, Mutex, MutexGuard, OnceLock,
        atomic::{AtomicBool, Ordering},
    },
    time::Duration,
};

use arsenal_core::{locks::IgnorePoison as _, name::NodeName};
use bytes::Bytes;
use futures_util::FutureExt as _;
use ractor::ActorCell;
use tokio::{sync::broadcast, task::JoinSet, time::Instant};

pub use self::cuts::{CutChange, CutLink, Direction};
use self::{
    cuts::{Cuts, Fate},
    delays::Delays,
    sink::FaultySink,
};
use super::{
    Attempt, ClusterName, Down, FRAME_BYTES_MAX, Network, Peer, PeerId, Refusals, SendError, Sink,
    WantedPeer,
};

/// The beginning of a datagram that no fault applies to. Gossip begins otherwise.
const SIGNAL: &[u8] = b"arsenal-fault-signal:";

/// Maximum number of such datagrams that wait for their reader.
const SIGNALS_MAX: usize = 16;

/// A network with links that can be cut.
pub struct FaultyNetwork {
    below: Arc<dyn Network>,
    /// The peers to which the node wants a path.
    wanted: Mutex<Vec<WantedPeer>>,
    faults: Arc<Faults>,
    /// A task for each slow link.
    delaying: Mutex<JoinSet<()>>,
}

/// The state that both directions share.
struct Faults {
    delays: Delays,
    signals: broadcast::Sender<Bytes>,
    /// Set if any link is cut.
    is_cutting: AtomicBool,
    cuts: Mutex<Cuts>,
    /// The sink of the node.
    sink: OnceLock<Arc<dyn Sink>>,
    /// Held while the node is notified that a path behind a cut is gone, and while a cut ends. So
    /// the node is not notified of the next path before.
    ending: Mutex<()>,
}

impl FaultyNetwork {
    /// Wraps a network, so that its links can be cut.
    pub fn new(below: Arc<dyn Network>) -> Self {
        let faults = Arc::new(Faults {
            delays: Delays::default(),
            signals: broadcast::Sender::new(SIGNALS_MAX),
            is_cutting: AtomicBool::default(),
            cuts: Mutex::default(),
            sink: OnceLock::new(),
            ending: Mutex::default(),
        });
        Self { below, wanted: Mutex::default(), faults, delaying: Mutex::default() }
    }

    /// Plans to cut a link. [`beat`](Self::beat) cuts it once its time has come. A later plan for
    /// the same link replaces an earlier one.
    pub fn cut(&self, link: CutLink) {
        self.faults.cuts().plan(link, None);
    }

    /// As [`cut`](Self::cut), but one direction may stay open.
    #[doc(hidden)]
    pub fn cut_except(&self, link: CutLink, open: Option<Direction>) {
        self.faults.cuts().plan(link, open);
    }

    /// Holds back what is sent to a peer, until a time. Must be called inside a runtime.
    #[doc(hidden)]
    pub fn delay(&self, peer: &Peer, delay: Duration, until: Instant) {
        if self.faults.delays.set(peer, delay, until) {
            let faults = Arc::clone(&self.faults);
            let below = Arc::clone(&self.below);
            let mut tasks = self.delaying.lock().ignore_poison();
            let peer = peer.clone();
            while tasks.try_join_next().is_some() {}
            tasks.spawn(async move { faults.delays.pass_on(&peer, &*below).await }.boxed());
        }
    }

    /// Sends a datagram past all faults, so that they can be renewed and ended from behind a cut. The network at
    /// the address must be one of these, too.
    #[doc(hidden)]
    pub fn signal(&self, to: SocketAddr, bytes: &[u8]) {
        self.below.datagram(to, &[SIGNAL, bytes].concat());
    }

    /// Returns the signals that arrive from now on.
    #[doc(hidden)]
    pub fn signals(&self) -> broadcast::Receiver<Bytes> {
        self.faults.signals.subscribe()
    }

    /// Returns the cut links and the planned cuts.
    pub fn links(&self) -> Vec<CutLink> {
        self.faults.cuts().all()
    }

    /// Cuts and heals the links whose time has come. Returns the changes of links since the last
    /// call.
    pub fn beat(&self, now: Instant) -> Vec<CutChange> {
        let over = self.faults.cuts().over(now);
        for node in &over {
            self.heal(node, now);
        }
        let has_settled = self.faults.cuts().settle(now);
        if has_settled {
            self.dial(&self.wanted());
        }
        let mut cuts = self.faults.cuts();
        cuts.begin(now);
        self.faults.note(&cuts);
        cuts.take_changes()
    }

    /// Heals the link to a node, or cancels its planned cut. A later [`beat`](Self::beat) dials the
    /// link.
    pub fn heal(&self, node: &NodeName, now: Instant) {
        let Some(peer) = self.faults.cuts().other_end(node) else { return };
        self.faults.heal(&peer, now);
        if self.faults.cuts().is_hidden(&peer) {
            // That path has lost frames, so a new one must replace it.
            self.below.reset(&peer);
        }
        self.dial(&self.wanted());
    }

    /// Dials the wanted peers, except those behind a cut that the node knows of.
    fn dial(&self, wanted: &[WantedPeer]) {
        let dialled = self.faults.cuts().dialled(wanted.to_vec());
        self.below.want(dialled);
    }

    /// Locks the wanted peers. The lock is held while the network below is updated, so that the
    /// last update wins.
    fn wanted(&self) -> MutexGuard<'_, Vec<WantedPeer>> {
        self.wanted.lock().ignore_poison()
    }
}

impl Faults {
    fn is_cutting(&self) -> bool {
        self.is_cutting.load(Ordering::Relaxed)
    }

    fn cuts(&self) -> MutexGuard<'_, Cuts> {
        self.cuts.lock().ignore_poison()
    }

    fn note(&self, cuts: &Cuts) {
        self.is_cutting.store(cuts.has_begun(), Ordering::Relaxed);
    }

    /// Ends a cut, after the node was notified that the path behind it is gone.
    fn heal(&self, peer: &PeerId, now: Instant) {
        let _ending = self.ending.lock().ignore_poison();
        if self.cuts().is_cut(peer) {
            self.give_up(peer);
        }
        let mut cuts = self.cuts();
        cuts.heal(&peer.name, now);
        self.note(&cuts);
    }

    /// Resets a path behind a cut. Returns false if the link is not cut: then the network must
    /// reset the path.
    fn reset(&self, peer: &PeerId) -> bool {
        let _ending = self.ending.lock().ignore_poison();
        let is_cut = self.cuts().is_cut(peer);
        if is_cut {
            self.give_up(peer);
        }
        is_cut
    }

    fn give_up(&self, peer: &PeerId) {
        let was_told = self.cuts().given_up(peer);
        if let Some(sink) = self.sink.get().filter(|_| was_told) {
            sink.down(peer, Down::Reset);
        }
    }
}

impl FaultyNetwork {
    /// Returns the result for a frame that does not pass; `None` if it does.
    fn fate(&self, to: &PeerId, frame: &Bytes) -> Option<Result<(), SendError>> {
        let cut = self.faults.is_cutting().then(|| self.faults.cuts().fate(to, Direction::Out));
        match cut.unwrap_or(Fate::Passes) {
            Fate::Passes => self.faults.delays.holds_frame(to, frame).then_some(Ok(())),
            Fate::NoPath => Some(Err(SendError::NoPath)),
            Fate::Lost if frame.len() > FRAME_BYTES_MAX => Some(Err(SendError::TooLarge)),
            Fate::Lost => Some(Ok(())),
        }
    }
}

impl Network for FaultyNetwork {
    fn me(&self) -> &Peer {
        self.below.me()
    }

    fn start(&self, sink: Arc<dyn Sink>) {
        let above = Arc::clone(self.faults.sink.get_or_init(|| sink));
        self.below.start(Arc::new(FaultySink { above, faults: Arc::clone(&self.faults) }));
    }

    fn set_cluster_name(&self, name: Option<ClusterName>) {
        self.below.set_cluster_name(name);
    }

    fn want(&self, peers: Vec<WantedPeer>) {
        let mut wanted = self.wanted();
        *wanted = peers;
        self.dial(&wanted);
    }

    fn reset(&self, peer: &PeerId) {
        if !self.faults.is_cutting() || !self.faults.reset(peer) {
            return self.below.reset(peer);
        }
        self.below.reset(peer);
        self.dial(&self.wanted());
    }

    fn send(&self, to: &PeerId, frame: Bytes) -> Result<(), SendError> {
        match self.fate(to, &frame) {
            Some(fate) => fate,
            None => self.below.send(to, frame),
        }
    }

    fn send_at_once(&self, to: &PeerId, frame: Bytes) -> Result<(), SendError> {
        match self.fate(to, &frame) {
            Some(fate) => fate,
            None => self.below.send_at_once(to, frame),
        }
    }

    fn read_on(&self, from: &PeerId, runtime: &tokio::runtime::Handle) {
        self.below.read_on(from, runtime);
    }

    fn attempts(&self) -> Vec<Attempt> {
        let attempts = self.below.attempts();
        if !self.faults.is_cutting() {
            return attempts;
        }
        self.faults.cuts().attempts(attempts, Instant::now())
    }

    fn refusals(&self) -> Refusals {
        self.below.refusals()
    }

    fn actors(&self) -> Vec<ActorCell> {
        self.below.actors()
    }

    fn datagram(&self, to: SocketAddr, bytes: &[u8]) {
        let is_lost = self.faults.is_cutting() && self.faults.cuts().drops(to, Direction::Out);
        if !is_lost && !self.faults.delays.holds_datagram(to, bytes) {
            self.below.datagram(to, bytes);
        }
    }
}

impl fmt::Debug for FaultyNetwork {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter
            .debug_struct("FaultyNetwork")
            .field("links", &self.links())
            .finish_non_exhaustive()
    }
}
