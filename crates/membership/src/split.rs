//! Evidence of a split brain: two parts of a cluster that can decide independently. Pure.
//!
//! A split brain blocks every mutating request until an operator chooses the voters. That creates a
//! voter list with a higher version, which replaces all known lists and which every node adopts.

use std::collections::{BTreeMap, BTreeSet};

use arsenal_core::{lean::CollectInserting as _, name::NodeName};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::facts::{Electorate, NodeFacts};

/// The evidence of a split brain.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum Evidence {
    /// Two live nodes use different voter lists, and neither list replaced the other.
    VoterLists {
        /// The voters of this node.
        ours: BTreeSet<NodeName>,
        /// The other node.
        node: NodeName,
        /// The voters of the other node.
        theirs: BTreeSet<NodeName>,
    },
    /// Two running nodes have the same name. Each of them has a path to a part of the cluster, or
    /// decides alone.
    DuplicateName {
        /// The name.
        node: NodeName,
        /// The generations that are alive and not refused by all other nodes.
        generations: BTreeSet<u64>,
    },
    /// Another node has seen a split brain.
    SeenBy {
        /// That node.
        node: NodeName,
    },
}

/// A split brain that is not resolved yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Split {
    /// The evidence that was seen first.
    pub evidence: Evidence,
    /// The version of the voter list at that time. A higher version resolves the split brain.
    pub at_version: u64,
    /// The voter list of the other side, if it is known.
    pub theirs: Option<Electorate>,
}

/// Returns all evidence in the facts of live nodes. Duplicate names come first, because nothing
/// else can be resolved before them.
pub(super) fn evidence(
    ours: &Electorate,
    live: &[&NodeFacts],
    rivals: &BTreeMap<NodeName, BTreeSet<u64>>,
) -> Vec<Split> {
    let rivals = rivals.iter().map(|(node, generations)| {
        let node = node.clone();
        let generations = generations.clone();
        let evidence = Evidence::DuplicateName { node, generations };
        Split { evidence, at_version: ours.version, theirs: None }
    });
    let told = live.iter().filter_map(|facts| {
        let theirs = &facts.electorate;
        let node = facts.name.clone();
        if theirs.disputes(ours) {
            let at_version = ours.version.max(theirs.version);
            let lists = (ours.voters.clone(), theirs.voters.clone());
            let evidence = Evidence::VoterLists { ours: lists.0, node, theirs: lists.1 };
            return Some(Split { evidence, at_version, theirs: Some(theirs.clone()) });
        }
        let seen_at = facts.judgement.split_at.filter(|version| *version >= ours.version)?;
        Some(Split { evidence: Evidence::SeenBy { node }, at_version: seen_at, theirs: None })
    });
    rivals.chain(told).collect()
}

/// Of the live processes that share a name, returns those that belong to a part of the cluster:
/// live nodes, including this one, report a path to them. A process that all nodes refuse is not a
/// rival.
pub(super) fn rivals(
    duplicates: &BTreeMap<NodeName, BTreeSet<u64>>,
    ours: &BTreeMap<NodeName, u64>,
    live: &[&NodeFacts],
) -> BTreeMap<NodeName, BTreeSet<u64>> {
    let theirs = live.iter().map(|facts| &facts.judgement.holders);
    let said: Vec<&BTreeMap<NodeName, u64>> = theirs.chain([ours]).collect();
    let with_company = |name: &NodeName, alive: &BTreeSet<u64>| {
        let held = said.iter().filter_map(|holders| holders.get(name)).copied();
        held.filter(|generation| alive.contains(generation)).collect_inserting::<BTreeSet<u64>>()
    };
    let names = duplicates.iter().map(|(name, alive)| (name.clone(), with_company(name, alive)));
    names.filter(|(_, generations)| generations.len() > 1).collect_inserting()
}

impl Split {
    /// Returns true if these voters were chosen after the split brain was seen.
    pub(super) const fn is_resolved_by(&self, electorate: &Electorate) -> bool {
        electorate.version > self.at_version
    }
}
