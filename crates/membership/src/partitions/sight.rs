//! Reachability between live nodes. Pure.
//!
//! A node knows its own paths. Other nodes report only the nodes that they cannot reach, and all
//! others count as reachable.

use std::collections::{BTreeMap, BTreeSet};

use arsenal_core::{
    lean::{CollectInserting as _, SharedSort as _},
    membership::NodeStatus,
    name::NodeName,
};
use arsenal_network::endpoint::SUSPECT_AFTER;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use tokio::time::Instant;

use crate::{MemberState, NodeFacts};

/// The reachability of one node from another.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
// Generated clients name this type.
#[schemars(rename = "Sight")]
pub enum Reachability {
    /// The node has a working path to the other one.
    Sees,
    /// There is a path, but the last pings were not answered.
    Silent,
    /// There is no path, although the other node is alive.
    Cut,
    /// The node has not reported anything yet.
    Unknown,
}

/// A selection of the links between live nodes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum LinkSelection {
    /// All links. A cluster of 1,000 nodes has half a million.
    #[default]
    All,
    /// Only links on which a node does not reach the other one, or gets no answer.
    Broken,
}

/// The reachability in one direction, and the time since which it holds.
pub(crate) type Seen = (Reachability, Option<Instant>);

/// The reachability between all live nodes.
#[derive(Debug)]
pub(crate) struct Looks<'a> {
    pub(crate) alive: BTreeSet<NodeName>,
    /// Sorted by name. The local node has no state.
    nodes: Vec<Node<'a>>,
}

type Node<'a> = (&'a NodeName, Option<&'a MemberState>);

/// Two live nodes, and their view of each other.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Mutual<'a> {
    pub(crate) one: &'a NodeName,
    pub(crate) other: &'a NodeName,
    pub(crate) one_sees_other: Seen,
    pub(crate) other_sees_one: Seen,
}

/// Returns the reachability between nodes, as known to the node with these facts.
pub(crate) fn looks<'a>(
    own: &'a NodeFacts,
    others: &'a BTreeMap<NodeName, MemberState>,
) -> Looks<'a> {
    let living = others.iter().filter(|(_, state)| is_alive(state));
    let living = living.map(|(name, state)| (name, Some(state)));
    let mut nodes: Vec<_> = living.chain([(&own.name, None)]).collect();
    nodes.shared_sort_by_key(|(name, _)| *name);
    // A node that runs a sandbox is no side of a partition: it ends with its host.
    let counts = |(_, state): &&Node<'_>| !state.is_some_and(MemberState::is_for_sandbox);
    Looks {
        alive: nodes.iter().filter(counts).map(|(name, _)| (*name).clone()).collect_inserting(),
        nodes,
    }
}

/// Returns true if the member has a path, or is alive to other nodes. A member that was just
/// discovered is new, not cut off.
fn is_alive(state: &MemberState) -> bool {
    state.path.is_some() || state.status == NodeStatus::Partitioned
}

fn own_look(state: &MemberState) -> Seen {
    match state.path {
        Some(path) if path.missed <= SUSPECT_AFTER => (Reachability::Sees, Some(path.up_since)),
        Some(_) => (Reachability::Silent, Some(state.since)),
        None => (Reachability::Cut, Some(state.lost.map_or(state.since, |(at, _)| at))),
    }
}

fn told_look(from: &MemberState, to: &NodeName) -> Seen {
    match (&from.facts, from.cut_since.get(to)) {
        (None, _) => (Reachability::Unknown, None),
        (Some(_), Some(since)) => (Reachability::Cut, Some(*since)),
        (Some(_), None) => (Reachability::Sees, None),
    }
}

fn look((_, from): Node<'_>, (to, to_state): Node<'_>) -> Seen {
    match (from, to_state) {
        (Some(from), _) => told_look(from, to),
        (None, Some(to)) => own_look(to),
        (None, None) => (Reachability::Unknown, None),
    }
}

impl LinkSelection {
    /// Returns true if the selection includes the link between two nodes.
    pub(crate) fn has(self, pair: &Mutual<'_>) -> bool {
        self == Self::All || pair.is_broken()
    }
}

impl<'a> Looks<'a> {
    /// Returns each pair of live nodes once, the lower name first.
    pub(crate) fn pairs(&self) -> impl Iterator<Item = Mutual<'a>> {
        self.nodes.iter().enumerate().flat_map(|(index, one)| {
            self.nodes.iter().skip(index + 1).map(|other| Mutual::of(*one, *other))
        })
    }

    /// Returns the connected pairs.
    pub(crate) fn connected(&self) -> impl Iterator<Item = (&'a NodeName, &'a NodeName)> {
        self.pairs().filter(Mutual::is_connected).map(|pair| (pair.one, pair.other))
    }

    /// Returns the nodes that a node is connected with; none if the node is not alive.
    pub(crate) fn neighbours(&self, node: &NodeName) -> impl Iterator<Item = &'a NodeName> {
        let here = self.nodes.iter().find(|(name, _)| *name == node);
        here.into_iter().flat_map(|here| {
            let others = self.nodes.iter().filter(move |(name, _)| *name != here.0);
            let pairs = others.map(move |other| Mutual::of(*here, *other));
            pairs.filter(Mutual::is_connected).map(|pair| pair.other)
        })
    }
}

impl<'a> Mutual<'a> {
    fn of(one: Node<'a>, other: Node<'a>) -> Self {
        Self {
            one: one.0,
            other: other.0,
            one_sees_other: look(one, other),
            other_sees_one: look(other, one),
        }
    }

    /// Returns true if one node does not reach the other, or gets no answer. An unknown state is
    /// not broken.
    pub(crate) fn is_broken(&self) -> bool {
        let sights = [self.one_sees_other.0, self.other_sees_one.0];
        sights.iter().any(|sight| matches!(sight, Reachability::Silent | Reachability::Cut))
    }

    /// Returns true if at least one node reaches the other, and neither reports a cut.
    pub(crate) fn is_connected(&self) -> bool {
        let both = [self.one_sees_other.0, self.other_sees_one.0];
        both.iter().any(|sight| matches!(sight, Reachability::Sees | Reachability::Silent))
            && !both.contains(&Reachability::Cut)
    }
}
