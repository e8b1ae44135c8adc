//! The failed dials of a wanted address.

use std::{io, net::SocketAddr, time::Duration};

use tokio::time::Instant;

use super::{ClusterName, PeerId};

/// The failed dials of a wanted address since the last path to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Attempt {
    /// The address.
    pub address: SocketAddr,
    /// The reason why the last dial failed.
    pub reason: DialError,
    /// The number of dials that failed in a row.
    pub count: u32,
    /// The time at which the first of them failed.
    pub failed_since: Instant,
    /// The time until the next dial; zero while a dial is in flight.
    pub next_try_in: Duration,
}

/// The reason why a dial failed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum DialError {
    /// The connection was not established.
    #[error("cannot connect: {0}")]
    Connect(io::ErrorKind),
    /// The connection attempt got no answer in time.
    #[error("connection attempt timed out")]
    ConnectTimedOut,
    /// The connection was established, but the other side did not finish the handshake: it is
    /// frozen, or not a node.
    #[error("connected, but the handshake timed out")]
    HandshakeTimedOut,
    /// The other side closed the connection during the handshake without a reason: it refused this
    /// node, or it is this node itself.
    #[error(
        "closed before the handshake was over: the other side requires certificates \
         (--cluster-cert), has too many unauthenticated connections, is not a node, or is this \
         node itself"
    )]
    HandshakeClosed,
    /// The other side sent its name, and closed the connection when the secrets were compared,
    /// twice in a row.
    #[error(
        "{0} closed the connection when the secrets were compared: both nodes need the same secret \
         (--secret-file, else <data-dir>/secret)"
    )]
    OtherSecret(PeerId),
    /// The other side knows the secret, but is not an Arsenal node.
    #[error("the peer knows the secret, but is not an Arsenal node")]
    NoAgent,
    /// The operating system of this node provided no random numbers. Without them, other nodes
    /// could send on the path.
    #[error("the operating system of this node provided no random numbers")]
    NoRandomness,
    /// The other side has the name of this node.
    #[error("{0} has the name of this node")]
    OwnName(PeerId),
    /// The other side is an older incarnation of a node whose newer incarnation is connected.
    #[error("a newer incarnation of `{name}` than {0} is connected", name = .0.name)]
    Outdated(PeerId),
    /// This incarnation of the node holds the name, and is alive. Another process must not use the
    /// name.
    #[error("the name `{name}` is held by {0}, which is alive or newer", name = .0.name)]
    NameHeld(PeerId),
    /// This node encrypts its connections. The other side does not, or is not a node.
    #[error(
        "closed during the TLS handshake: the other side runs without certificates \
         (--cluster-cert), or is not a node"
    )]
    NoTls,
    /// This node rejected the certificate of the other side: for instance, the authority of this
    /// cluster did not sign it, or it has expired.
    #[error("rejected the peer's certificate: {0}")]
    CertificateInvalid(String),
    /// The other side rejected the certificate of this node.
    #[error("the peer rejected the certificate of this node: {0}")]
    CertificateRefused(String),
    /// The certificate of the other side names another node.
    #[error("the certificate of {0} names another node")]
    CertificateName(PeerId),
    /// An operator cut the link to inject a fault, so the address is not dialled.
    #[error("the link is cut on purpose: `fault.list` shows the fault")]
    Cut,
    /// The other side knows the secret, but belongs to a cluster with another name.
    #[error(
        "{peer} belongs to the cluster `{theirs}`, and this node to `{ours}`: correct \
         --cluster-name, or the addresses in --join and --discover"
    )]
    OtherCluster {
        /// The other side.
        peer: PeerId,
        /// The name of its cluster.
        theirs: ClusterName,
        /// The name of the cluster of this node.
        ours: ClusterName,
    },
}

impl DialError {
    /// Returns the code of the reason, for programs.
    pub const fn code(&self) -> &'static str {
        match self {
            Self::Connect(_) => "connect",
            Self::ConnectTimedOut => "connect_timed_out",
            Self::HandshakeTimedOut => "handshake_timed_out",
            Self::HandshakeClosed => "handshake_closed",
            Self::OtherSecret(_) => "other_secret",
            Self::NoAgent => "no_agent",
            Self::NoRandomness => "no_randomness",
            Self::OwnName(_) => "own_name",
            Self::Outdated(_) => "outdated",
            Self::NameHeld(_) => "name_held",
            Self::NoTls => "no_tls",
            Self::CertificateInvalid(_) => "certificate_invalid",
            Self::CertificateRefused(_) => "certificate_refused",
            Self::CertificateName(_) => "certificate_name",
            Self::Cut => "cut",
            Self::OtherCluster { .. } => "other_cluster",
        }
    }
}

/// Refuses a peer of another cluster. This check comes before all others: two clusters often have
/// the same node names, and a node that learns that its name is held stops deciding.
pub(super) fn admit(
    peer: &PeerId,
    ours: Option<&ClusterName>,
    theirs: Option<&ClusterName>,
) -> Result<(), DialError> {
    ClusterName::conflict(ours, theirs).map_or(Ok(()), |(ours, theirs)| {
        let peer = peer.clone();
        let ours = ours.clone();
        let theirs = theirs.clone();
        Err(DialError::OtherCluster { peer, theirs, ours })
    })
}
