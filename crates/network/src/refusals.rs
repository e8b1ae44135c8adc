//! The connections and datagrams that a node has rejected since it started, counted by reason.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Numbers of rejected connections and datagrams.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Refusals {
    /// Incoming connections that were refused.
    pub connections: RefusedConnections,
    /// Gossip packets that were dropped.
    pub datagrams: DroppedDatagrams,
}

/// Numbers of refused connections, by reason.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct RefusedConnections {
    /// All slots for unauthenticated connections were taken.
    pub too_many: u64,
    /// The other end did not speak TLS, or presented no certificate of this cluster's authority.
    pub no_tls: u64,
    /// The other end did not identify itself as a node, or sent nothing at all.
    pub not_a_node: u64,
    /// The handshake timed out: the other end froze after it had sent its name, or was silent
    /// during the TLS handshake.
    #[serde(default)]
    pub handshake_timed_out: u64,
    /// The other end sent its name, and the connection ended before the other end proved that it
    /// knows the secret. Nodes of this cluster cause this, too: if two nodes dial each other, one
    /// of the connections is ended.
    #[serde(default)]
    pub unproved: u64,
    /// The other end disconnected without proving that it knows the secret of this cluster, and no
    /// node with its name has proved it since.
    pub other_secret: u64,
    /// The other end knows the secret, but its certificate names another node.
    pub misnamed: u64,
    /// The other end knows the secret, but is not an Arsenal node.
    #[serde(default)]
    pub no_agent: u64,
    /// Another incarnation of the node is alive and holds its name, or the name is that of this
    /// node.
    #[serde(default)]
    pub name_held: u64,
    /// A newer incarnation of the node is connected. This is usual when a node restarts.
    #[serde(default)]
    pub outdated: u64,
    /// This node could not accept the connection, for instance because it had no file descriptor
    /// left.
    pub not_accepted: u64,
    /// The other end knows the secret, but belongs to a cluster with another name.
    #[serde(default)]
    pub other_cluster: u64,
}

/// Numbers of dropped gossip packets, by reason.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct DroppedDatagrams {
    /// No node of this cluster sealed the packet: the sender has another secret, or none.
    pub foreign: u64,
    /// The packet was replayed, or the clocks of the sender and of this node differ too much.
    pub skewed: u64,
}
