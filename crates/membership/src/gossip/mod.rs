//! Gossip: every node publishes facts about itself to all other nodes, through other nodes if
//! necessary.
//!
//! [`Gossip`] spreads a node's own facts and knows which nodes are alive anywhere in the cluster.
//! It does not show whether this node can reach them: paths show that.

mod chitchat;
#[cfg(any(test, fuzzing))]
mod fuzz;
mod naming;
mod parsed;
mod socket;

use std::{collections::BTreeMap, net::SocketAddr};

use arsenal_network::PeerId;
use bytes::Bytes;
use futures_util::future::BoxFuture;

pub use self::chitchat::Chitchat;
use super::facts::NodeFacts;

/// Another node, as gossip knows it.
#[derive(Clone, Debug, PartialEq)]
pub struct Heard {
    /// The name and generation of the node.
    pub id: PeerId,
    /// The address at which the node listens.
    pub address: SocketAddr,
    /// True if its heartbeats show that the node is alive.
    pub is_live: bool,
    /// The heartbeat counter, which grows while the node is alive.
    pub heartbeat: u64,
    /// The facts that the node published; `None` until they arrive.
    pub facts: Option<NodeFacts>,
}

/// Spreads the facts of this node and collects those of the other nodes.
pub trait Gossip: Send + Sync {
    /// Publishes these entries instead of the previous ones, and returns the state of all other
    /// nodes. Waits for a lock, never for the network.
    fn exchange(&self, own: BTreeMap<&'static str, String>) -> BoxFuture<'_, Vec<Heard>>;

    /// Starts gossip with the node at this address.
    fn introduce(&self, to: SocketAddr);

    /// Delivers a gossip datagram that arrived from the network.
    fn datagram(&self, from: SocketAddr, bytes: Bytes);

    /// Stops gossip for good: it sends and receives nothing more, and is not restarted.
    fn end(&self);

    /// Returns the number of restarts after failures.
    fn restarts(&self) -> u32;
}
