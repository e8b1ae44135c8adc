//! The interface between a node and its network.

use std::{net::SocketAddr, sync::Arc};

use bytes::Bytes;
use ractor::ActorCell;
use tokio::runtime::Handle;

use super::{Attempt, ClusterName, Peer, PeerId, Refusals, WantedPeer};

/// The maximum length of a frame: a page of 1 MiB, and room for the headers around it.
pub const FRAME_BYTES_MAX: usize = (1 << 20) + (64 << 10);

/// The maximum length of a datagram: what chitchat may create from a large digest and a full delta.
pub const DATAGRAM_BYTES_MAX: usize = 65_507;

/// The network, as used by a node.
///
/// No method blocks or waits. Everything that arrives goes to one [`Sink`].
pub trait Network: Send + Sync + 'static {
    /// Returns the local peer.
    fn me(&self) -> &Peer;

    /// Begins delivery. Must be called once, and before [`want`](Self::want).
    fn start(&self, sink: Arc<dyn Sink>);

    /// Sets the name of the node's cluster. No new path comes up between two networks with
    /// different names. By default the name is ignored, so a wrapper has to pass it on.
    fn set_cluster_name(&self, _name: Option<ClusterName>) {}

    /// Replaces the whole set of peers to which a path is wanted.
    ///
    /// A missing path is dialled until it is up. One side dials first, with one dial in flight.
    /// Current paths to other peers are closed. Paths that such peers open later stay until the
    /// next call, so a node must add each peer that came up to the wanted set.
    fn want(&self, peers: Vec<WantedPeer>);

    /// Ends a path. From now on, nothing can be sent on it. `down(Reset)` follows at once here; the
    /// other end gets its `down` soon if the link works. Nothing that was sent on the path arrives
    /// on a later one.
    fn reset(&self, peer: &PeerId);

    /// Sends one frame. The frame arrives at most once, complete, and after the frames sent before
    /// it.
    ///
    /// `Ok` means accepted, not delivered. This method never detects a dead peer: frames to a
    /// frozen peer, or over a cut link, are lost silently. The node has to ping the peer, and to
    /// reset the path.
    fn send(&self, to: &PeerId, frame: Bytes) -> Result<(), SendError>;

    /// Sends one frame like [`send`](Self::send), but never lets it wait for others that could be sent together with
    /// it.
    fn send_at_once(&self, to: &PeerId, frame: Bytes) -> Result<(), SendError> {
        self.send(to, frame)
    }

    /// Suggests that the next frames of a peer be read on this runtime, because its tasks wait for them. The sink is then
    /// called there, which spares a second thread its wake-up. The suggestion lasts for about a tenth of a second.
    ///
    /// A network may ignore it, as it does by default. One that follows it must not delay frames while that runtime is busy.
    fn read_on(&self, _from: &PeerId, _runtime: &Handle) {}

    /// Returns the wanted addresses that could not be reached, and the reasons. Each address has at
    /// most one entry.
    fn attempts(&self) -> Vec<Attempt>;

    /// Returns the numbers of connections and datagrams that were rejected since the start. They
    /// stay zero if only nodes of the cluster can reach the network.
    fn refusals(&self) -> Refusals {
        Refusals::default()
    }

    /// Returns the actors of this process that belong to the network. They are not part of the
    /// program, and ending one would cut the node off.
    fn actors(&self) -> Vec<ActorCell> {
        Vec::new()
    }

    /// Sends a datagram to the node at an address. The datagram may get lost, or arrive twice or
    /// late. A datagram that arrives is unchanged, and comes from a node of the same cluster. A
    /// datagram longer than [`DATAGRAM_BYTES_MAX`] is dropped.
    fn datagram(&self, to: SocketAddr, bytes: &[u8]);
}

/// The receiver of a network's events. Calls about one peer never overlap; their order is
/// `up frame* down`, repeatedly.
pub trait Sink: Send + Sync + 'static {
    /// Called when a path is open in both directions: frames sent from now on reach a peer that can
    /// answer.
    fn up(&self, peer: &Peer);

    /// Called when a frame arrives on a path that is up.
    fn frame(&self, from: &PeerId, frame: Bytes);

    /// Called when a path is gone, once per `up`. This includes a killed peer, but never a silent
    /// one.
    fn down(&self, peer: &PeerId, why: Down);

    /// Called when a datagram from a node of this cluster arrives. A datagram belongs to no path.
    fn datagram(&self, from: SocketAddr, bytes: Bytes);

    /// Called when a peer has proved that it belongs to the cluster. Returns the incarnation that
    /// holds the name of the peer, if it is another one that is alive but has no path to this node.
    /// The peer is then refused.
    fn holder(&self, _newcomer: &PeerId) -> Option<PeerId> {
        None
    }

    /// Called when a new peer was refused because another incarnation of its node is alive.
    fn refused(&self, _newcomer: &PeerId, _holder: &PeerId) {}

    /// Called when a peer refused this node because another incarnation of this node is alive.
    fn name_held(&self, _holder: &PeerId) {}
}

/// The reason why a frame was not accepted. In either case, the frame was not sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SendError {
    /// No path to the peer is up.
    #[error("no path to the peer is up")]
    NoPath,
    /// The frame is longer than [`FRAME_BYTES_MAX`].
    #[error("the frame is too large")]
    TooLarge,
}

/// The reason why a path is gone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Down {
    /// The other end closed the path, died, or connected again; or this network was closed.
    Closed,
    /// This node reset the path.
    Reset,
    /// This node no longer wants the path.
    Unwanted,
}
