//! The distribution of processes over the nodes, by type. Pure.

use std::collections::BTreeMap;

use arsenal_core::{
    answer::columns,
    lean::{CollectInserting as _, SharedSort as _},
    membership::NodeStatus,
    name::NodeName,
    process::ProcessCounts,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    Role,
    topology::{NodeInfo, Topology},
};

/// The distribution of a cluster's actors over its nodes.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct Distribution {
    /// All members, including those that run no actors or are gone.
    pub nodes: Vec<NodeLoad>,
    /// All reported types, the most frequent first.
    pub types: Vec<TypeSpread>,
    /// Number of actors on all nodes that answer. Arsenal's internal actors count here, in shares,
    /// in skew and among the types only if they are requested.
    pub total: usize,
    /// The largest number of actors on one node, divided by the mean of the nodes that answer: 1 if
    /// all nodes run the same number. Absent if there are no actors.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub skew: Option<f64>,
    /// The load of the busiest node, divided by the mean of the nodes that report their load: 1 if
    /// all nodes are equally busy. Absent if no node is busy.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub busy_skew: Option<f64>,
    /// The time of this snapshot (RFC 3339).
    pub updated_at: String,
}

/// The actors of one node.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns([
    "node", "status", "role", "Processes=processes.total", "share", "Busy=processes.busy_share",
]))]
pub struct NodeLoad {
    /// The node.
    pub node: NodeName,
    /// The status of the node, as the node that answered sees it. Only nodes that answer (`up`,
    /// `suspect`) count in totals, shares and skew.
    pub status: NodeStatus,
    /// The role of the node in quorum decisions. An observer runs actors like any other node.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub role: Option<Role>,
    /// The number of the node's actors, their types, and the thread time that they use. Arsenal's
    /// internal actors count only if they are requested. Absent if the node does not answer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub processes: Option<ProcessCounts>,
    /// The node's share of all actors, from 0 to 1; absent if the node does not answer or there are
    /// no actors.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub share: Option<f64>,
    /// Age of the counts in ms.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub facts_age_ms: Option<u64>,
}

/// The distribution of the actors of one type.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["type", "total", "skew", "nodes"]))]
pub struct TypeSpread {
    /// The type.
    #[serde(rename = "type")]
    pub kind: String,
    /// Number of actors of the type. A node reports at most 50 types, so rare ones may be missing.
    pub total: usize,
    /// Number of actors on each node that answers; zero if a node reports none.
    pub nodes: BTreeMap<NodeName, usize>,
    /// The largest number on one node, divided by the mean of the nodes that answer.
    pub skew: f64,
    /// The thread time that the actors used recently, divided by wall time, for each node that
    /// reports it: 1 means that they keep one thread fully busy.
    pub busy: BTreeMap<NodeName, f64>,
    /// The largest of these values, divided by their mean; absent if all are zero.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub busy_skew: Option<f64>,
}

/// Computes the distribution from a topology.
pub fn distribution(topology: Topology, include_internal: bool) -> Distribution {
    let counts = |counts: ProcessCounts| if include_internal { counts } else { of_users(counts) };
    let counted: BTreeMap<NodeName, ProcessCounts> = topology
        .nodes
        .iter()
        .filter(|node| node.status.is_callable())
        .filter_map(|node| Some((node.name.clone(), counts(node.processes.clone()?))))
        .collect_inserting();
    let total = counted.values().map(|counts| counts.total).sum();
    Distribution {
        nodes: topology.nodes.into_iter().map(|node| load(node, &counted, total)).collect(),
        types: types(&counted),
        total,
        skew: skew(counted.values().map(|counts| as_f64(counts.total))),
        busy_skew: skew(counted.values().filter_map(|counts| counts.busy_share)),
        updated_at: topology.updated_at,
    }
}

/// Removes Arsenal's internal processes from the counts.
fn of_users(mut counts: ProcessCounts) -> ProcessCounts {
    counts.total = counts.total.saturating_sub(counts.internal);
    let started: usize = counts.internal_by_type.values().sum();
    counts.started_by_arsenal = counts.started_by_arsenal.saturating_sub(started);
    for (kind, internal) in &counts.internal_by_type {
        let types = counts.by_type.as_mut();
        let Some(count) = types.and_then(|types| types.get_mut(kind)) else { continue };
        *count = count.saturating_sub(*internal);
    }
    if let Some(types) = &mut counts.by_type {
        types.retain(|_, count| *count > 0);
    }
    counts
}

fn load(node: NodeInfo, counted: &BTreeMap<NodeName, ProcessCounts>, total: usize) -> NodeLoad {
    let counts = counted.get(&node.name);
    NodeLoad {
        status: node.status,
        role: node.role,
        share: counts.and_then(|counts| ratio(counts.total, total)),
        facts_age_ms: node.facts_age_ms.filter(|_| counts.is_some()),
        processes: counts.cloned(),
        node: node.name,
    }
}

fn types(counted: &BTreeMap<NodeName, ProcessCounts>) -> Vec<TypeSpread> {
    let nothing: BTreeMap<NodeName, usize> =
        counted.keys().map(|node| (node.clone(), 0)).collect_inserting();
    let mut by_type = BTreeMap::<&String, BTreeMap<NodeName, usize>>::new();
    for (node, counts) in counted {
        for (kind, count) in counts.by_type.iter().flatten() {
            by_type.entry(kind).or_insert_with(|| nothing.clone()).insert(node.clone(), *count);
        }
    }
    let spread = |(kind, nodes): (&String, BTreeMap<NodeName, usize>)| {
        let busy = busy(kind, counted);
        Some(TypeSpread {
            kind: kind.clone(),
            total: nodes.values().sum(),
            skew: skew(nodes.values().map(|count| as_f64(*count)))?,
            busy_skew: skew(busy.values().copied()),
            nodes,
            busy,
        })
    };
    let mut types: Vec<TypeSpread> = by_type.into_iter().filter_map(spread).collect();
    types.shared_sort_by(|one, other| (other.total, &one.kind).cmp(&(one.total, &other.kind)));
    types
}

/// Returns the load of a type's processes on each node that reports its load.
fn busy(kind: &str, counted: &BTreeMap<NodeName, ProcessCounts>) -> BTreeMap<NodeName, f64> {
    let telling = counted.iter().filter(|(_, counts)| counts.busy_share.is_some());
    let share = |counts: &ProcessCounts| counts.busy_by_type.get(kind).copied().unwrap_or_default();
    telling.map(|(node, counts)| (node.clone(), share(counts))).collect_inserting()
}

/// Returns the largest value divided by the mean; `None` if all values are zero.
fn skew(loads: impl Iterator<Item = f64> + Clone) -> Option<f64> {
    let largest = loads.clone().reduce(f64::max)?;
    let count = loads.clone().count();
    let total = loads.sum::<f64>();
    (total > 0.0).then(|| largest * as_f64(count) / total)
}

fn ratio(part: usize, whole: usize) -> Option<f64> {
    (whole > 0).then(|| as_f64(part) / as_f64(whole))
}

#[expect(clippy::cast_precision_loss, reason = "counts of processes are far below 2^52")]
fn as_f64(count: usize) -> f64 {
    count as f64
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        Electorate, NodeFacts,
        samples::{facts, name, names, reached, stranger},
        topology::topology,
    };
    use tokio::time::Instant;

    /// Creates a node that runs this number of counters, one process without a type, and three
    /// internal processes.
    fn runs(node: &str, counters: usize) -> NodeFacts {
        let root = (String::from("Root"), 1);
        let by_type = Some([(String::from("Counter"), counters), root.clone()].into());
        let processes = ProcessCounts {
            total: counters + 4,
            started_by_arsenal: counters + 1,
            internal: 3,
            by_type,
            internal_by_type: [root].into(),
            ..ProcessCounts::default()
        };
        let electorate = Electorate::new(1, names("a b"));
        NodeFacts { processes, ..facts(node, electorate) }
    }

    #[test]
    fn shares_and_skew_are_those_of_the_nodes_that_answer() {
        let now = Instant::now();
        let mut gone = stranger(now);
        gone.facts = Some((runs("c", 50), now));
        let others = [
            (name("b"), reached(runs("b", 5), now)),
            (name("c"), gone),
            (name("d"), stranger(now)),
        ];
        let picture = topology(&runs("a", 1), &others.into(), now, |_| String::new());
        let shown = distribution(picture.clone(), false);
        assert_eq!((shown.total, shown.skew), (8, Some(1.5)), "6 of 8, over a mean of 4");
        let shares: Vec<(&str, Option<f64>)> =
            shown.nodes.iter().map(|node| (node.node.as_str(), node.share)).collect();
        assert_eq!(shares, [("a", Some(0.25)), ("b", Some(0.75)), ("c", None), ("d", None)]);
        assert_eq!(shown.nodes[2].status, NodeStatus::Down);
        assert_eq!(shown.nodes[2].role, Some(Role::Observer));
        let counters = &shown.types[0];
        assert_eq!((counters.kind.as_str(), counters.total), ("Counter", 6));
        assert_eq!(counters.nodes, [(name("a"), 1), (name("b"), 5)].into());
        assert!((counters.skew - 5.0 / 3.0).abs() < 1e-9);
        assert_eq!(shown.types.len(), 1, "nothing of the nodes' own");
        let whole = distribution(picture, true);
        assert_eq!((whole.total, whole.types.len()), (14, 2));
        assert!(whole.skew < shown.skew, "what all have alike hides who has more");
        let counts = |shown: &Distribution| {
            let counts = shown.nodes[0].processes.clone().unwrap();
            (counts.total, counts.started_by_arsenal)
        };
        assert_eq!((counts(&whole), counts(&shown)), ((5, 2), (2, 1)), "as in shares and types");
    }

    /// Creates a node on which counters kept one thread busy for this share of the time.
    fn busies(node: &str, share: f64) -> NodeFacts {
        let mut facts = runs(node, 1);
        facts.processes.busy_share = Some(share * 2.0);
        facts.processes.busy_by_type = [(String::from("Counter"), share)].into();
        facts
    }

    #[test]
    fn how_busy_types_are_is_told_of_the_nodes_that_say_it() {
        let now = Instant::now();
        let others =
            [(name("b"), reached(busies("b", 0.6), now)), (name("c"), reached(runs("c", 9), now))];
        let picture = topology(&busies("a", 0.2), &others.into(), now, |_| String::new());
        let shown = distribution(picture, false);
        let counters = &shown.types[0];
        assert_eq!(counters.busy, [(name("a"), 0.2), (name("b"), 0.6)].into());
        for skew in [shown.busy_skew, counters.busy_skew] {
            assert!((skew.unwrap() - 1.5).abs() < 1e-9, "0.6 over a mean of 0.4: {skew:?}");
        }
        let idle = topology(&busies("a", 0.0), &BTreeMap::new(), now, |_| String::new());
        assert_eq!(distribution(idle, false).busy_skew, None);
    }
}
