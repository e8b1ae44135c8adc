//! The connections of one node to the other nodes, and the reasons for missing ones. Pure.

use std::{collections::BTreeMap, net::SocketAddr};

use arsenal_core::{
    answer::{Unit, columns},
    duration::milliseconds,
    lean::SharedSort as _,
    membership::NodeStatus,
    name::NodeName,
};
use arsenal_network::{Attempt, Peer, Refusals, endpoint::PeerState};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use tokio::time::Instant;

use crate::{MemberState, discovery::Discovery};

/// The connections of one node.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct Connections {
    /// The node that answered.
    pub node: NodeName,
    /// The address at which the node serves other nodes.
    pub address: SocketAddr,
    /// The node's paths (two-way connections) to other nodes, sorted by name.
    pub paths: Vec<PathInfo>,
    /// The addresses that the node tries to reach without success, with the reasons.
    pub failures: Vec<DialFailure>,
    /// The members that the node has no path to, with the reasons.
    pub unreached: Vec<Unreached>,
    /// The sources in which the node looks for other nodes, and their results.
    pub discoveries: Vec<Discovery>,
    /// Number of requests from other nodes that were refused because their deadline had passed
    /// before they ran.
    pub late_refused: u64,
    /// Number of frames from other nodes that could not be decoded.
    pub malformed: u64,
    /// Number of rejected connections and datagrams since the node started, by reason.
    #[serde(default)]
    pub refused: Refusals,
    /// The time of this snapshot (RFC 3339).
    pub updated_at: String,
}

/// A working path: the connection to another node, in both directions.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns([
    "node", "status", "address", "round_trip_ms", "missed", "Age=up_since",
]))]
pub struct PathInfo {
    /// The node at the other end.
    pub node: NodeName,
    /// The generation of that node, which identifies one run of it.
    pub generation: u64,
    /// The address at which that node serves other nodes.
    pub address: SocketAddr,
    /// `up`, or `suspect` while pings are not answered.
    pub status: NodeStatus,
    /// The time at which the path came up (RFC 3339).
    #[schemars(transform = Unit::Time)]
    pub up_since: String,
    /// Round-trip time of the last answered ping in ms; absent before the first answer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub round_trip_ms: Option<f64>,
    /// Number of pings since the last answered one. One is normal: it is in flight.
    pub missed: u32,
    /// The time at which the last answered ping was sent (RFC 3339).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub confirmed_at: Option<String>,
    /// Number of calls from this node that wait for an answer of the other node.
    pub calls_in_flight: usize,
    /// Number of streams from the other node that this node reads.
    pub streams_opened: usize,
    /// Number of streams from this node that the other node reads.
    pub streams_served: usize,
}

/// A member that this node has no path to.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Unreached {
    /// The member.
    pub node: NodeName,
    /// The status of the member, as this node sees it.
    pub status: NodeStatus,
    /// The time since which the status holds (RFC 3339).
    #[schemars(transform = Unit::Time)]
    pub since: String,
    /// The reason for the status, as text.
    pub reason: String,
    /// True if this node dials the member.
    pub is_dialled: bool,
}

/// An address that cannot be reached.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["address", "node", "count", "Since=failed_since", "reason"]))]
pub struct DialFailure {
    /// The address.
    pub address: SocketAddr,
    /// The last known node at this address.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub node: Option<NodeName>,
    /// The error code: `connect`, `connect_timed_out`, `handshake_timed_out`, `handshake_closed`,
    /// `other_secret`, `other_cluster`, `no_agent`, `own_name`, `outdated`, …
    pub code: String,
    /// The reason of the last failure, as text.
    pub reason: String,
    /// Number of failed dials in a row.
    pub count: u32,
    /// The time of the first of these failures (RFC 3339).
    #[schemars(transform = Unit::Time)]
    pub failed_since: String,
    /// Time until the next dial in ms; zero while a dial is in progress.
    pub next_try_in_ms: u64,
}

/// The state of a node's connections.
#[derive(Clone, Copy, Debug)]
pub struct Wires<'a> {
    /// The local node.
    pub me: &'a Peer,
    /// The connected peers.
    pub peers: &'a [PeerState],
    /// The addresses that are being dialled.
    pub attempts: &'a [Attempt],
    /// The other members.
    pub others: &'a BTreeMap<NodeName, MemberState>,
    /// Number of requests that were refused because they came too late.
    pub late_refused: u64,
    /// Number of frames that could not be decoded.
    pub malformed: u64,
    /// Connections and datagrams that were refused.
    pub refused: Refusals,
}

/// Builds the report. `time` formats an instant as RFC 3339.
pub fn connections(
    wires: Wires<'_>,
    discoveries: Vec<Discovery>,
    now: Instant,
    time: impl Fn(Instant) -> String,
) -> Connections {
    let mut failures: Vec<DialFailure> =
        wires.attempts.iter().map(|attempt| failure(attempt, wires.others, &time)).collect();
    failures.shared_sort_by_key(|failure| failure.address);
    Connections {
        node: wires.me.id.name.clone(),
        address: wires.me.address,
        paths: wires.peers.iter().map(|peer| path(peer, wires.others, &time)).collect(),
        unreached: unreached(wires.others, &failures, &time),
        failures,
        discoveries,
        late_refused: wires.late_refused,
        malformed: wires.malformed,
        refused: wires.refused,
        updated_at: time(now),
    }
}

fn unreached(
    others: &BTreeMap<NodeName, MemberState>,
    failures: &[DialFailure],
    time: &impl Fn(Instant) -> String,
) -> Vec<Unreached> {
    let is_failing = |node| failures.iter().any(|failure| failure.node.as_ref() == Some(node));
    let without_path = others.iter().filter(|(_, state)| state.path.is_none());
    let unreached = without_path.map(|(node, state)| Unreached {
        node: node.clone(),
        status: state.status,
        since: time(state.since),
        reason: state.reason().to_owned(),
        is_dialled: state.is_heard() || is_failing(node),
    });
    unreached.collect()
}

fn path(
    peer: &PeerState,
    others: &BTreeMap<NodeName, MemberState>,
    time: &impl Fn(Instant) -> String,
) -> PathInfo {
    let id = &peer.peer.id;
    PathInfo {
        node: id.name.clone(),
        generation: id.generation,
        address: peer.peer.address,
        status: others.get(&id.name).map_or(NodeStatus::Up, |state| state.status),
        up_since: time(peer.up_since),
        round_trip_ms: peer.rtt.map(|round_trip| round_trip.as_secs_f64() * 1_000.0),
        missed: peer.missed,
        confirmed_at: peer.confirmed_at.map(time),
        calls_in_flight: peer.calls_in_flight,
        streams_opened: peer.streams_opened,
        streams_served: peer.streams_served,
    }
}

fn failure(
    attempt: &Attempt,
    others: &BTreeMap<NodeName, MemberState>,
    time: &impl Fn(Instant) -> String,
) -> DialFailure {
    let there = others.iter().find(|(_, state)| state.address == Some(attempt.address));
    DialFailure {
        address: attempt.address,
        node: there.map(|(name, _)| name.clone()),
        code: attempt.reason.code().to_owned(),
        reason: attempt.reason.to_string(),
        count: attempt.count,
        failed_since: time(attempt.failed_since),
        next_try_in_ms: milliseconds(attempt.next_try_in),
    }
}

#[cfg(test)]
mod tests {
    use std::{io::ErrorKind, time::Duration};

    use super::*;
    use arsenal_network::{DialError, PeerId};

    use crate::samples::{name, stranger};

    #[test]
    fn a_failed_dial_names_the_node_that_was_there() {
        let now = Instant::now();
        let at = |port: u16| SocketAddr::from(([127, 0, 0, 1], port));
        let mut b = stranger(now);
        b.address = Some(at(7001));
        let attempt = |port, reason| Attempt {
            address: at(port),
            reason,
            count: 3,
            failed_since: now,
            next_try_in: Duration::from_millis(250),
        };
        let attempts = [
            attempt(7002, DialError::HandshakeClosed),
            attempt(7001, DialError::Connect(ErrorKind::ConnectionRefused)),
        ];
        let me = Peer { id: PeerId { name: name("a"), generation: 1 }, address: at(7000) };
        let others = [(name("b"), b)].into();
        let wires = Wires {
            me: &me,
            peers: &[],
            attempts: &attempts,
            others: &others,
            late_refused: 0,
            malformed: 0,
            refused: Refusals::default(),
        };
        let shown = connections(wires, Vec::new(), now, |_| String::from("now"));
        let told: Vec<(Option<&str>, &str)> = shown
            .failures
            .iter()
            .map(|one| (one.node.as_ref().map(NodeName::as_str), one.code.as_str()))
            .collect();
        assert_eq!(told, [(Some("b"), "connect"), (None, "handshake_closed")]);
        assert_eq!(shown.failures[0].next_try_in_ms, 250);
        assert!(shown.failures[0].reason.contains("connection refused"), "{shown:?}");
    }
}
