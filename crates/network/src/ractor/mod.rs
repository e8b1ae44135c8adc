//! The network over real sockets: frames over `ractor_cluster` sessions.
//!
//! `ractor_cluster` authenticates connections and makes sessions of them; this module does the rest.
//! Frames use the connection of a session directly, see `shared_stream`. One remotable agent actor
//! per node receives all session events, and the frames of sessions that cannot be shared.
//! Connections are accepted by a listener of our own, which knows its port, limits
//! unauthenticated connections, and reports a clear error if the port is in use. `ractor_cluster`
//! does not redial, and does not end a session whose other side never finishes the handshake. This
//! module does both.

mod accept;
mod agent;
mod authority;
mod connection;
mod core;
mod datagrams;
mod dial;
mod ended;
mod events;
mod external_server;
mod external_sessions;
mod link;
mod message;
mod open;
mod ordered_end;
mod outbox;
mod reason;
mod rejections;
mod secret;
mod server;
mod sessions;
mod shared_stream;
mod socket;
mod tls;
mod tls_errors;
mod unverified_peers;
mod wiring;

use std::{
    fmt,
    net::SocketAddr,
    sync::{Arc, Mutex, MutexGuard},
    time::Duration,
};

use arsenal_core::locks::IgnorePoison as _;
use bytes::Bytes;
use ractor::{ActorCell, ActorRef};
use tokio::{net::TcpListener, runtime::Handle, task::JoinSet};

use self::{core::Core, datagrams::Datagrams, message::AgentMessage};
pub use self::{
    open::{OpenError, RactorConfig},
    secret::ClusterSecret,
    server::SessionServer,
    tls::ClusterTls,
    tls_errors::TlsError,
};
use super::{
    Attempt, ClusterName, FRAME_BYTES_MAX, Network, Peer, PeerId, Refusals, SendError, Sink,
    WantedPeer,
};

/// The maximum time that the actors of the network may take to end.
const CLOSE_MAX: Duration = Duration::from_secs(5);

/// The network of one node, over TCP.
///
/// A process can have at most one open network, because the registries of ractor are global to the
/// process. Everything that the network started ends with [`close`](Self::close), or when the
/// network is dropped. A node server that was passed to it continues to run.
pub struct RactorNetwork {
    core: Arc<Core>,
    agent: ActorRef<AgentMessage>,
    /// The listener, until delivery starts: no connection is accepted before.
    listener: Mutex<Option<TcpListener>>,
    /// The datagram socket; `None` once the network is closed, so that its port is free.
    datagrams: Mutex<Option<Arc<Datagrams>>>,
    /// The tasks that accept connections, read datagrams, and log rejections.
    receiving: Mutex<JoinSet<()>>,
}

impl RactorNetwork {
    /// Opens the listener and starts the actors. Delivery begins with [`Network::start`].
    pub async fn open(config: RactorConfig) -> Result<Arc<Self>, OpenError> {
        open::open(config).await.map(Arc::new)
    }

    /// Closes all paths, and ends all actors and tasks. The sink gets `down(Closed)` for each path
    /// that is up.
    ///
    /// Another network can be opened in this process afterwards.
    pub async fn close(&self) {
        self.shut();
        // The sockets are closed once the tasks have ended, not when they are aborted.
        let mut receiving = std::mem::take(&mut *self.receiving());
        receiving.shutdown().await;
        self.core.server.close(CLOSE_MAX).await;
        if self.agent.drain_and_wait(Some(CLOSE_MAX)).await.is_err() {
            tracing::warn!("the network's agent did not end in time");
        }
        self.core.forget_sink();
        open::release();
    }

    /// Stops everything that could start something new.
    fn shut(&self) {
        self.receiving().abort_all();
        drop(self.listener.lock().ignore_poison().take());
        drop(self.datagrams.lock().ignore_poison().take());
        self.core.shut();
    }

    fn receiving(&self) -> MutexGuard<'_, JoinSet<()>> {
        self.receiving.lock().ignore_poison()
    }

    fn datagrams(&self) -> Option<Arc<Datagrams>> {
        self.datagrams.lock().ignore_poison().clone()
    }
}

impl Network for RactorNetwork {
    fn me(&self) -> &Peer {
        &self.core.me
    }

    fn start(&self, sink: Arc<dyn Sink>) {
        let listener = self.listener.lock().ignore_poison().take();
        let Some(listener) = listener else {
            tracing::error!("the network was started twice, or after it was closed");
            return;
        };
        self.core.begin(Arc::clone(&sink));
        let accepting = accept::keep_accepting(listener, Arc::clone(&self.core));
        let mut receiving = self.receiving();
        receiving.spawn_on(accepting, self.core.runtime());
        let core = Arc::clone(&self.core);
        let telling = async move { core.turned_away.keep_telling().await };
        receiving.spawn_on(telling, self.core.runtime());
        if self.core.server.is_given {
            let offering = external_server::keep_offering(Arc::clone(&self.core));
            receiving.spawn_on(offering, self.core.runtime());
        }
        if let Some(datagrams) = self.datagrams() {
            receiving.spawn_on(datagrams.keep_reading(sink), self.core.runtime());
        }
    }

    fn set_cluster_name(&self, name: Option<ClusterName>) {
        let before = std::mem::replace(&mut self.core.state().cluster, name.clone());
        agent::announce_cluster(&self.agent.get_cell(), before.as_ref(), name.as_ref());
    }

    fn want(&self, peers: Vec<WantedPeer>) {
        self.core.want(peers);
    }

    fn reset(&self, peer: &PeerId) {
        self.core.reset(peer);
    }

    fn send(&self, to: &PeerId, frame: Bytes) -> Result<(), SendError> {
        if frame.len() > FRAME_BYTES_MAX {
            return Err(SendError::TooLarge);
        }
        let (link, label) = self.core.outgoing(to).ok_or(SendError::NoPath)?;
        link.send_frame(label, frame, self.core.runtime())
    }

    fn send_at_once(&self, to: &PeerId, frame: Bytes) -> Result<(), SendError> {
        if frame.len() > FRAME_BYTES_MAX {
            return Err(SendError::TooLarge);
        }
        let (link, label) = self.core.outgoing(to).ok_or(SendError::NoPath)?;
        link.send_frame_at_once(&label, frame)
    }

    fn read_on(&self, from: &PeerId, runtime: &Handle) {
        if let Some((link, _)) = self.core.outgoing(from) {
            link.lend_connection(runtime, self.core.runtime());
        }
    }

    fn attempts(&self) -> Vec<Attempt> {
        self.core.attempts()
    }

    fn refusals(&self) -> Refusals {
        self.core.turned_away.counts()
    }

    fn actors(&self) -> Vec<ActorCell> {
        vec![self.core.server.actor.get_cell(), self.agent.get_cell()]
    }

    fn datagram(&self, to: SocketAddr, bytes: &[u8]) {
        if let Some(datagrams) = self.datagrams() {
            datagrams.send(to, bytes);
        }
    }
}

impl Drop for RactorNetwork {
    fn drop(&mut self) {
        self.shut();
        self.core.server.abandon();
        // The agent closes the sessions of all paths first.
        if self.agent.drain().is_err() {
            tracing::debug!("the network's agent had already ended");
        }
    }
}

impl fmt::Debug for RactorNetwork {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("RactorNetwork").field("core", &self.core).finish_non_exhaustive()
    }
}
