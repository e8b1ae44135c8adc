//! Plans a choice of voters. Pure: takes the known state and the new list, returns the plan.

use std::collections::{BTreeMap, BTreeSet};

use arsenal_core::{lean::CollectInserting as _, membership::NodeStatus, name::NodeName};

use super::{
    Resolution, VoterList,
    warnings::{effects, warnings},
};
use crate::{
    Evidence,
    partitions::{Known, PartitionSide, looks, sides},
};

/// The input of a plan.
#[derive(Clone, Copy, Debug)]
#[doc(hidden)]
pub struct Plan<'a> {
    /// The knowledge of the node.
    pub known: Known<'a>,
    /// The names that more than one live process uses.
    pub duplicates: &'a BTreeMap<NodeName, BTreeSet<u64>>,
    /// The new voters.
    pub voters: &'a BTreeSet<NodeName>,
    /// The version of the new list.
    pub version: u64,
    /// True if the voters have decided on nothing for a while.
    pub is_stuck: bool,
}

/// The reason why a name cannot be a voter.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum VotersRefused {
    /// No member or known voter has this name.
    #[error("`{0}` is neither a known member nor a known voter")]
    Unknown(NodeName),
    /// The node was started as an observer, which cannot vote.
    #[error("`{0}` runs as an observer, which cannot vote")]
    Observer(NodeName),
}

/// Returns the plan. Nothing is changed yet.
#[doc(hidden)]
pub fn plan(plan: Plan<'_>) -> Resolution {
    let Known { own, others, quorum, .. } = plan.known;
    // A node that is alive to other nodes receives the list from them.
    let with_status = |is_meant: fn(NodeStatus) -> bool| {
        let meant = others.iter().filter(move |(_, state)| is_meant(state.status));
        meant.map(|(name, _)| name.clone())
    };
    let reached = with_status(|status| !matches!(status, NodeStatus::Down | NodeStatus::Left));
    let asked: BTreeSet<NodeName> = reached.chain([own.name.clone()]).collect_inserting();
    let deciding_side = deciding_side(plan);
    let before = VoterList::from(own.electorate.clone());
    // Undisputed voters that decide already need no new version.
    let is_change =
        before.voters != *plan.voters || !plan.known.evidence.is_empty() || plan.is_stuck;
    let version = if is_change { plan.version } else { before.version };
    Resolution {
        is_done: false,
        node: own.name.clone(),
        verdict_before: quorum.verdict,
        after: VoterList { version, voters: plan.voters.clone() },
        decides_here: deciding_side.as_ref().is_some_and(|side| side.contains(&own.name)),
        effects: effects(plan, &asked, deciding_side.as_ref(), is_change),
        warnings: warnings(plan, &asked, deciding_side.as_ref()),
        deciding_side: deciding_side
            .map(|side| PartitionSide { members: side.into_iter().collect() }),
        before,
        asked,
        unreached: with_status(|status| status == NodeStatus::Down).collect_inserting(),
        adopted: None,
        pending: None,
        is_kept: None,
    }
}

/// Returns the names that cannot be voters.
pub fn refused(known: Known<'_>, voters: &BTreeSet<NodeName>) -> Vec<VotersRefused> {
    let Known { own, others, evidence, .. } = known;
    let disputed = |name: &NodeName| {
        evidence.iter().any(|one| match one {
            Evidence::VoterLists { theirs, .. } => theirs.contains(name),
            Evidence::DuplicateName { .. } | Evidence::SeenBy { .. } => false,
        })
    };
    let is_observer = |name: &NodeName| {
        let told = others.get(name).and_then(|state| state.facts.as_ref());
        let told = told.map(|(facts, _)| facts).or_else(|| (own.name == *name).then_some(own));
        told.is_some_and(|facts| facts.node.is_observer)
    };
    let refused = |name: &NodeName| {
        let is_known = own.name == *name || others.contains_key(name) || disputed(name);
        match (is_known, is_observer(name)) {
            (false, _) => Some(VotersRefused::Unknown(name.clone())),
            (true, true) => Some(VotersRefused::Observer(name.clone())),
            (true, false) => None,
        }
    };
    voters.iter().filter_map(refused).collect()
}

/// Returns the side with more than half of the new voters, if one is known.
fn deciding_side(plan: Plan<'_>) -> Option<BTreeSet<NodeName>> {
    let looks = looks(plan.known.own, plan.known.others);
    let connected: Vec<(&NodeName, &NodeName)> = looks.connected().collect();
    let sides = sides(&looks.alive, &connected);
    sides.into_iter().find(|side| side.intersection(plan.voters).count() * 2 > plan.voters.len())
}

#[cfg(test)]
#[path = "plan_tests.rs"]
mod tests;
