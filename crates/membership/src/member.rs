//! The state of one other node, and the status that follows from it. Pure.

use std::{collections::BTreeMap, net::SocketAddr, time::Duration};

use arsenal_core::{lean::CollectInserting as _, membership::NodeStatus, name::NodeName};
use arsenal_network::{
    Down,
    endpoint::{PeerState, SUSPECT_AFTER},
};
use tokio::time::Instant;

use super::facts::NodeFacts;

/// The time after which a member that is gone is forgotten, together with its gossip state: each
/// costs a place in every digest. A voter stays, and may then come back with any generation: its
/// clock may be slower now, or its disk lost.
pub(super) const FORGET_AFTER: Duration = Duration::from_mins(15);

/// The time after which a node is forgotten that was started for a sandbox. It is short, because no
/// node with that name comes again.
const FORGET_SANDBOX_AFTER: Duration = Duration::from_secs(10);

/// The reason for which a node is down whose process has probably ended.
pub const REASON_CLOSED: &str = "its connection was closed";

/// The time for which a received heartbeat counts as current: gossip takes a few rounds. It is well
/// below the time after which a silent path is reset, so by then the last heartbeats of a frozen
/// node are no longer current.
pub(super) const FRESH: Duration = Duration::from_millis(1_200);

/// The longest time for which a node stays partitioned without a new heartbeat. Gossip usually gives
/// it up sooner, but after a long cut it takes the cut for an interval between heartbeats.
const UNHEARD_MAX: Duration = Duration::from_secs(5);

/// The time for which gossip may still repeat new heartbeats of a dead node.
pub(super) const ECHO: Duration = Duration::from_secs(2);

/// The time that the first path to a newly discovered node may take. After that, the node counts as
/// partitioned if other nodes receive its heartbeats.
const JOINING: Duration = Duration::from_secs(5);

/// The state of one generation of another node.
#[derive(Clone, Debug)]
pub struct MemberState {
    /// The generation; zero if the node is expected but was never seen.
    pub generation: u64,
    /// The address at which the node serves other nodes, if known.
    pub address: Option<SocketAddr>,
    /// The path to the node, if one is up.
    pub path: Option<PathState>,
    /// The time at which the last path ended, and the reason.
    pub lost: Option<(Instant, Down)>,
    /// The heartbeats of the node, if gossip knows it.
    pub sighting: Option<Sighting>,
    /// The facts that the node published last, and the time at which they were received.
    pub facts: Option<(NodeFacts, Instant)>,
    /// True if the node announced that it leaves. Gossip may still repeat older facts.
    pub said_goodbye: bool,
    /// True if the previous generation left, and this one has not connected yet.
    pub comes_back: bool,
    /// The nodes that the member reports as unreachable, each with the time at which this was first
    /// received.
    pub cut_since: BTreeMap<NodeName, Instant>,
    /// The time at which this generation was discovered.
    pub met_at: Instant,
    /// The status, as it was last determined.
    pub status: NodeStatus,
    /// The time since which the status holds.
    pub since: Instant,
    /// The status that was reported last; `None` before the first report.
    pub(super) told: Option<NodeStatus>,
}

/// A path that is up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PathState {
    /// The time at which the path came up.
    pub up_since: Instant,
    /// Number of heartbeat pings without an answer.
    pub missed: u32,
    /// The round-trip time of the last answered ping.
    pub round_trip: Option<Duration>,
    /// The time at which the last answered ping was sent.
    pub confirmed_at: Instant,
}

/// The heartbeats of a node, as gossip knows them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sighting {
    /// True if gossip counts the node as alive.
    pub is_live: bool,
    /// The last heartbeat.
    pub heartbeat: u64,
    /// The time at which that heartbeat was first received.
    pub advanced_at: Instant,
}

impl MemberState {
    /// Creates the state of a node that is expected, or was just discovered.
    pub(super) const fn never_met(generation: u64, now: Instant) -> Self {
        Self {
            generation,
            address: None,
            path: None,
            lost: None,
            sighting: None,
            facts: None,
            said_goodbye: false,
            comes_back: false,
            cut_since: BTreeMap::new(),
            met_at: now,
            status: NodeStatus::Down,
            since: now,
            told: None,
        }
    }

    /// Returns true if the node has been gone for so long that any generation of it is accepted.
    pub(super) fn is_long_gone(&self, now: Instant) -> bool {
        let after = if self.is_for_sandbox() { FORGET_SANDBOX_AFTER } else { FORGET_AFTER };
        matches!(self.status, NodeStatus::Down | NodeStatus::Left)
            && now.saturating_duration_since(self.since) >= after
    }

    /// True if another node has started this one for a sandbox.
    pub fn is_for_sandbox(&self) -> bool {
        self.facts.as_ref().is_some_and(|(facts, _)| facts.node.sandbox.is_some())
    }

    /// Returns true if the node has left permanently, so that no node needs to look for it.
    pub fn is_over(&self) -> bool {
        self.status == NodeStatus::Left && self.is_for_sandbox()
    }

    /// Resets the state of a node that left and did not come back: it counts as missing from now
    /// on. Its address is kept, so that it is still looked for there.
    pub(super) fn forget_start(&mut self) {
        let address = self.address;
        *self = Self { address, told: self.told, ..Self::never_met(0, self.since) };
    }

    /// Records the facts that the node published.
    pub(crate) fn told(&mut self, facts: NodeFacts, heard_at: Instant) {
        let known = std::mem::take(&mut self.cut_since);
        let since = |node: &NodeName| known.get(node).copied().unwrap_or(heard_at);
        self.cut_since =
            facts.unreachable.iter().map(|node| (node.clone(), since(node))).collect_inserting();
        self.facts = Some((facts, heard_at));
    }

    /// Returns true if gossip counts the node as alive.
    pub fn is_heard(&self) -> bool {
        self.sighting.is_some_and(|sighting| sighting.is_live)
    }

    /// Returns true if the node holds its name: it has a path, or its heartbeats are current.
    /// Heartbeats that gossip repeats after the connection was closed are not current.
    pub(super) fn holds_its_name(&self, now: Instant) -> bool {
        let is_fresh = |sighting: &Sighting| {
            let is_echo = matches!(self.lost, Some((at, Down::Closed))
                if sighting.advanced_at < at + ECHO);
            let age = now.saturating_duration_since(sighting.advanced_at);
            sighting.is_live && age < FRESH && !is_echo
        };
        self.path.is_some() || (self.sighting.as_ref().is_some_and(is_fresh) && !self.is_leaving())
    }

    /// Returns the status that follows from the current state.
    pub(super) fn judged(&self, now: Instant) -> NodeStatus {
        if self.is_leaving() {
            // A leaving node no longer takes part, even if it still answers.
            return NodeStatus::Left;
        }
        match self.path {
            // One ping is always in flight.
            Some(path) if path.missed <= SUSPECT_AFTER => NodeStatus::Up,
            Some(_) => NodeStatus::Suspect,
            None => self.judged_without_path(now),
        }
    }

    /// Returns the status of a node without a path: it is down, unless other nodes currently
    /// receive its heartbeats.
    fn judged_without_path(&self, now: Instant) -> NodeStatus {
        let Some(sighting) = self.sighting.filter(|sighting| sighting.is_live) else {
            return NodeStatus::Down;
        };
        let unheard_for = now.saturating_duration_since(sighting.advanced_at);
        let stays_partitioned = self.status == NodeStatus::Partitioned && unheard_for < UNHEARD_MAX;
        let is_fresh = unheard_for < FRESH;
        match self.lost {
            None if now.saturating_duration_since(self.met_at) < JOINING => NodeStatus::Suspect,
            // The closed connection suggests that the process ended. Only a later heartbeat proves
            // that it still runs.
            Some((at, Down::Closed)) if sighting.advanced_at < at + ECHO => NodeStatus::Down,
            None | Some(_) if is_fresh || stays_partitioned => NodeStatus::Partitioned,
            None | Some(_) => NodeStatus::Down,
        }
    }

    /// Returns true if the status must be reported. `Down` is not reported before the node was ever
    /// there, nor while the first path to it may still come up.
    pub(super) fn is_news(&self, now: Instant) -> bool {
        let is_unreached = self.told == Some(NodeStatus::Suspect) && self.lost.is_none();
        let is_joining = is_unreached && now.saturating_duration_since(self.met_at) < JOINING;
        let is_news_of_death = self.told.is_some() && !is_joining;
        self.told != Some(self.status) && (self.status != NodeStatus::Down || is_news_of_death)
    }

    fn is_leaving(&self) -> bool {
        self.said_goodbye || self.facts.as_ref().is_some_and(|(facts, _)| facts.is_leaving)
    }

    /// Returns true if the node takes no part because it announced that it leaves, and not because
    /// it is unreachable.
    pub(super) fn is_away(&self) -> bool {
        self.status == NodeStatus::Left || (self.comes_back && self.path.is_none())
    }

    /// Returns the reason for the status, for display.
    pub fn reason(&self) -> &'static str {
        match (self.status, self.lost) {
            (NodeStatus::Up, _) => "it answers",
            (NodeStatus::Suspect, _) if self.path.is_some() => "its last pings were not answered",
            (NodeStatus::Suspect, _) => "it was just discovered, and no path to it is up yet",
            (NodeStatus::Partitioned, _) => "other nodes reach it, but there is no path from here",
            (NodeStatus::Left, _) => "it left the cluster",
            (NodeStatus::Down, None) if self.generation == 0 => "it has not joined yet",
            (NodeStatus::Down, None) => "it never answered, and no other node reaches it",
            (NodeStatus::Down, Some((_, Down::Closed))) => REASON_CLOSED,
            (NodeStatus::Down, Some(_)) => "it stopped answering, and no other node reaches it",
        }
    }
}

impl PathState {
    /// Creates the state of a path from the counters of the endpoint.
    pub(super) fn of(state: &PeerState) -> Self {
        Self {
            up_since: state.up_since,
            missed: state.missed,
            round_trip: state.rtt,
            confirmed_at: state.confirmed_at.unwrap_or(state.up_since),
        }
    }

    /// Returns the state of a path that has just been opened.
    pub const fn new(now: Instant) -> Self {
        Self { up_since: now, missed: 0, round_trip: None, confirmed_at: now }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_partitioned_node_that_nobody_hears_is_down_although_gossip_counts_it_as_alive() {
        let met_at = Instant::now();
        let heard_at = met_at + JOINING;
        let member = MemberState {
            sighting: Some(Sighting { is_live: true, heartbeat: 7, advanced_at: heard_at }),
            status: NodeStatus::Partitioned,
            ..MemberState::never_met(1, met_at)
        };
        assert_eq!(member.judged(heard_at + FRESH), NodeStatus::Partitioned);
        assert_eq!(member.judged(heard_at + UNHEARD_MAX), NodeStatus::Down);
    }
}
