//! The state that the agent, the diallers, the listener and the node's own threads share.

use std::{
    fmt,
    net::SocketAddr,
    sync::{Arc, Mutex, MutexGuard, OnceLock},
};

use arsenal_core::locks::IgnorePoison as _;
use ractor::ActorRef;
use ractor_cluster::{ClusterBidiStream, NodeServerMessage};
use tokio::{runtime::Handle, sync::watch, time::Instant};

use super::{
    connection::RactorConnection, dial::Dialling, external_sessions::Lent, link::RactorLink,
    message::AgentMessage, ordered_end::OrderedEnd, rejections::Rejections, server::Server,
    sessions::RactorSessions, shared_stream::shared, tls::ClusterTls,
};
use crate::{
    Attempt, ClusterName, Down, Peer, PeerId, Sink, WantedPeer, dial_targets::DialTargets,
    paths::Paths,
};

pub(super) struct Core {
    pub(super) me: Peer,
    /// The certificates for encrypted connections; `None` if connections are plain.
    pub(super) tls: Option<ClusterTls>,
    /// The counts of rejected connections and datagrams.
    pub(super) turned_away: Arc<Rejections>,
    runtime: Handle,
    pub(super) server: Server,
    /// Set once, right after the agent was spawned.
    agent: OnceLock<ActorRef<AgentMessage>>,
    state: Mutex<State>,
    /// Signals that a path came up or went down.
    changed: watch::Sender<()>,
    /// Signals that nothing new may begin.
    shut: watch::Sender<bool>,
}

pub(super) struct State {
    pub(super) paths: Paths<Arc<RactorLink>>,
    pub(super) sessions: RactorSessions,
    pub(super) lent: Lent<Arc<RactorLink>>,
    pub(super) wanted: DialTargets<Dialling>,
    pub(super) sink: Option<Arc<dyn Sink>>,
    pub(super) cluster: Option<ClusterName>,
    pub(super) is_shut: bool,
}

impl Core {
    pub(super) fn new(
        me: Peer,
        tls: Option<ClusterTls>,
        turned_away: Arc<Rejections>,
        server: Server,
    ) -> Self {
        let state = State {
            paths: Paths::new(me.clone()),
            sessions: RactorSessions::default(),
            lent: Lent::default(),
            wanted: DialTargets::default(),
            sink: None,
            cluster: None,
            is_shut: false,
        };
        Self {
            me,
            tls,
            turned_away,
            runtime: Handle::current(),
            server,
            agent: OnceLock::new(),
            state: Mutex::new(state),
            changed: watch::Sender::new(()),
            shut: watch::Sender::new(false),
        }
    }

    /// Locks the state. Under this lock, no sink is called and nothing is awaited.
    pub(super) fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().ignore_poison()
    }

    pub(super) const fn runtime(&self) -> &Handle {
        &self.runtime
    }

    pub(super) fn set_agent(&self, agent: ActorRef<AgentMessage>) {
        self.agent.get_or_init(|| agent);
    }

    pub(super) fn begin(&self, sink: Arc<dyn Sink>) {
        self.state().sink = Some(sink);
    }

    pub(super) fn forget_sink(&self) {
        drop(self.state().sink.take());
    }

    /// Ends all paths, pending sessions and diallers. After that, nothing new begins.
    pub(super) fn shut(&self) {
        let wanted = {
            let mut state = self.state();
            state.is_shut = true;
            state.paths.end_all();
            state.sessions.let_go();
            std::mem::take(&mut state.wanted)
        };
        drop(wanted);
        self.shut.send_replace(true);
        self.wake();
    }

    pub(super) fn reset(&self, peer: &PeerId) {
        self.state().paths.end(peer, Down::Reset);
        self.wake();
    }

    pub(super) fn outgoing(&self, to: &PeerId) -> Option<(Arc<RactorLink>, Arc<str>)> {
        let state = self.state();
        state.paths.outgoing(to).map(|(link, label)| (Arc::clone(link), Arc::clone(label)))
    }

    /// Replaces the set of wanted peers. Paths to other peers are closed.
    pub(super) fn want(self: &Arc<Self>, peers: Vec<WantedPeer>) {
        {
            let mut state = self.state();
            if state.is_shut {
                return;
            }
            for peer in state.wanted.unwanted(&peers, &state.paths.up()) {
                state.paths.end(&peer, Down::Unwanted);
                state.lent.unwant(&peer);
            }
            state.lent.want(&peers);
            state.wanted.replace(self.me.address, peers, |address| Dialling::begin(self, address));
        }
        self.wake();
    }

    pub(super) fn attempts(&self) -> Vec<Attempt> {
        self.state().wanted.attempts(Instant::now())
    }

    /// Wakes the agent to carry out the remaining steps, and the diallers to check their paths.
    pub(super) fn wake(&self) {
        if self.agent.get().is_some_and(|agent| agent.cast(AgentMessage::Wake).is_err()) {
            tracing::debug!("the network's agent has already ended");
        }
        self.announce();
    }

    pub(super) fn announce(&self) {
        self.changed.send_replace(());
    }

    pub(super) fn subscribe(&self) -> watch::Receiver<()> {
        self.changed.subscribe()
    }

    pub(super) fn when_shut(&self) -> watch::Receiver<bool> {
        self.shut.subscribe()
    }

    /// Hands a connection over to the node server, which turns it into a session.
    pub(super) fn hand_over(
        &self,
        connection: RactorConnection,
        peer_addr: SocketAddr,
        is_server: bool,
    ) -> std::io::Result<()> {
        let (stream, frames) = shared(peer_addr, connection.into_halves(), &self.runtime);
        let stream: Box<dyn ClusterBidiStream> = if is_server {
            self.state().sessions.accepted(peer_addr, frames);
            Box::new(stream)
        } else {
            let gate = Arc::clone(&frames.gate);
            self.state().sessions.dialling(peer_addr, frames, Instant::now());
            Box::new(OrderedEnd { stream, gate, server: self.server.clone() })
        };
        let message = NodeServerMessage::ConnectionOpenedExternal { stream, is_server };
        self.server.actor.cast(message).map_err(|_ended| {
            if !is_server {
                self.state().sessions.not_dialled(peer_addr);
            }
            std::io::ErrorKind::NotConnected.into()
        })
    }
}

impl fmt::Debug for Core {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Core").field("me", &self.me).finish_non_exhaustive()
    }
}
