//! A chitchat socket over the datagrams of the network.
//!
//! The first message of each exchange is followed by the name of the cluster, and is not answered
//! if the names differ. chitchat's own `cluster_id` cannot carry the name: it must be equal on both
//! sides, so nodes without a name would be refused. Earlier releases ignore what follows a message.

use std::{
    collections::BTreeMap,
    net::SocketAddr,
    sync::{Arc, Mutex},
};

use arsenal_core::locks::IgnorePoison as _;
use arsenal_network::{
    ClusterName, Network,
    log_throttle::LogThrottle,
    ticks::{TICK, Ticks},
};
use async_trait::async_trait;
use bytes::Bytes;
use chitchat::{
    ChitchatMessage, Deserializable as _, Serializable as _,
    transport::{Socket, Transport},
};
use tokio::{sync::mpsc, time::Instant};

use super::naming::Naming;

/// The maximum number of datagrams that wait to be read. Further ones are dropped, as by a full
/// socket buffer.
const WAITING_MAX: usize = 1_024;

/// The length of a delta without entries: the mark of its end.
const EMPTY_DELTA_BYTES: usize = 1;

/// The sender that passes datagrams to the socket.
pub(super) type Inbox = mpsc::Sender<(SocketAddr, Bytes)>;

/// A transport that opens one socket, once.
pub(super) struct OnNetwork(Mutex<Option<OnNetworkSocket>>);

pub(super) struct OnNetworkSocket {
    network: Arc<dyn Network>,
    arrived: mpsc::Receiver<(SocketAddr, Bytes)>,
    naming: Arc<Mutex<Naming>>,
    logged: LogThrottle,
    /// The ticks of the node, until they are moved to the rounds of this gossip.
    unmoved_ticks: Option<Ticks>,
    /// The nodes with a lower address that have begun an exchange lately, and when.
    begun_by: BTreeMap<SocketAddr, Instant>,
}

impl OnNetwork {
    pub(super) fn new(
        network: Arc<dyn Network>,
        naming: Arc<Mutex<Naming>>,
        ticks: Ticks,
    ) -> (Self, Inbox) {
        let (inbox, arrived) = mpsc::channel(WAITING_MAX);
        let logged = LogThrottle::default();
        let socket = OnNetworkSocket {
            network,
            arrived,
            naming,
            logged,
            unmoved_ticks: Some(ticks),
            begun_by: BTreeMap::new(),
        };
        (Self(Mutex::new(Some(socket))), inbox)
    }
}

impl OnNetworkSocket {
    /// Returns true if a message would wake its receiver for nothing.
    fn is_needless(&self, to: SocketAddr, message: &ChitchatMessage) -> bool {
        match message {
            // An exchange informs both sides, so two nodes need only one in a round. If that of the lower address fails to
            // come, the other node begins them again.
            ChitchatMessage::Syn { .. } => {
                self.begun_by.get(&to).is_some_and(|begun_at| begun_at.elapsed() <= TICK)
            }
            // chitchat does not wait for this last message of an exchange.
            ChitchatMessage::Ack { delta } => delta.serialized_len() <= EMPTY_DELTA_BYTES,
            ChitchatMessage::SynAck { .. } | ChitchatMessage::BadCluster => false,
        }
    }

    fn note_exchange(&mut self, begun_by: SocketAddr) {
        if begun_by < self.network.me().address {
            self.begun_by.retain(|_, begun_at| begun_at.elapsed() <= TICK);
            self.begun_by.insert(begun_by, Instant::now());
        }
    }

    /// Returns true, and logs it, if the bytes after a message name another cluster.
    fn is_foreign(&mut self, from: SocketAddr, rest: &[u8]) -> bool {
        let theirs = str::from_utf8(rest).ok().and_then(|name| name.parse().ok());
        let naming = self.naming.lock().ignore_poison();
        let Some((ours, theirs)) = ClusterName::conflict(naming.name(), theirs.as_ref()) else {
            return false;
        };
        if self.logged.is_news(theirs.as_str(), Instant::now()) {
            tracing::warn!(
                %from,
                "dropped gossip of the cluster `{theirs}`: this node belongs to `{ours}` (--cluster-name)"
            );
        }
        true
    }
}

#[async_trait]
impl Transport for OnNetwork {
    async fn open(&self, _: SocketAddr) -> anyhow::Result<Box<dyn Socket>> {
        let socket = self.0.lock().ignore_poison().take();
        match socket {
            Some(socket) => Ok(Box::new(socket)),
            None => anyhow::bail!("the socket was already opened"),
        }
    }
}

#[async_trait]
impl Socket for OnNetworkSocket {
    async fn send(&mut self, to: SocketAddr, message: ChitchatMessage) -> anyhow::Result<()> {
        if self.is_needless(to, &message) {
            return Ok(());
        }
        let mut bytes = message.serialize_to_vec();
        // Only this message has room: the others are filled up to the size of a datagram.
        if matches!(message, ChitchatMessage::Syn { .. })
            && let Some(name) = self.naming.lock().ignore_poison().name()
        {
            bytes.extend(name.as_str().as_bytes());
        }
        self.network.datagram(to, &bytes);
        Ok(())
    }

    async fn recv(&mut self) -> anyhow::Result<(SocketAddr, ChitchatMessage)> {
        // chitchat reads for the first time right after it has started the interval of its rounds.
        if let Some(ticks) = self.unmoved_ticks.take() {
            ticks.restart();
        }
        while let Some((from, bytes)) = self.arrived.recv().await {
            let mut rest = &bytes[..];
            match ChitchatMessage::deserialize(&mut rest) {
                Ok(ChitchatMessage::Syn { .. }) if self.is_foreign(from, rest) => {}
                Ok(message) => {
                    if matches!(message, ChitchatMessage::Syn { .. }) {
                        self.note_exchange(from);
                    }
                    return Ok((from, message));
                }
                Err(error) => tracing::warn!(%from, "cannot decode a gossip datagram: {error}"),
            }
        }
        anyhow::bail!("the network was closed")
    }
}
