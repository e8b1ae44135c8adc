//! Builds the reachability report from the knowledge of a node. Pure.

use std::collections::{BTreeMap, BTreeSet};

use arsenal_core::{
    lean::SharedSort as _,
    membership::{NodeStatus, Quorum, Verdict},
    name::NodeName,
};
use tokio::time::Instant;

use super::{
    GoneMember, LinkSelection, Look, Looks, NodeVerdict, Pair, PartitionSide, Partitions, advice,
    contradictions::contradictions, looks, sides, sight::Seen,
};
use crate::{Evidence, MemberState, NodeFacts};

/// The knowledge of a node at one moment.
#[derive(Clone, Copy, Debug)]
#[doc(hidden)]
pub struct Known<'a> {
    /// The facts of the node itself.
    pub own: &'a NodeFacts,
    /// The other members.
    pub others: &'a BTreeMap<NodeName, MemberState>,
    /// The quorum verdict of the node.
    pub quorum: &'a Quorum,
    /// The evidence of a split brain.
    pub evidence: &'a [Evidence],
    /// The name of the node, if another live process holds it.
    pub held: Option<&'a NodeName>,
    /// The current time.
    pub now: Instant,
}

/// Builds the report of a node, with the selected pairs. `time` formats an instant as RFC 3339.
pub fn partitions(
    known: Known<'_>,
    shown: LinkSelection,
    time: impl Fn(Instant) -> String,
) -> Partitions {
    let looks = looks(known.own, known.others);
    let connected: Vec<(&NodeName, &NodeName)> = looks.connected().collect();
    let sides = sides(&looks.alive, &connected);
    let verdicts = verdicts(known);
    let members = known.others.len() + 1;
    Partitions {
        node: known.own.name.clone(),
        quorum: known.quorum.clone(),
        voters_version: known.own.electorate.version,
        reason: known.held.map_or_else(|| reason(known.quorum), held),
        pairs: pairs(&looks, shown, &time),
        absent: absent(known.others, &looks, &time),
        contradictions: contradictions(&known.own.name, &verdicts, &sides),
        verdicts,
        sides: sides.into_iter().map(|side| PartitionSide { members: listed(side) }).collect(),
        evidence: known.evidence.to_vec(),
        advice: advice(known.quorum, known.evidence, members, known.held),
        updated_at: time(known.now),
    }
}

fn pairs(looks: &Looks<'_>, shown: LinkSelection, time: &impl Fn(Instant) -> String) -> Vec<Pair> {
    let look = |(sight, since): Seen| Look { sight, since: since.map(time) };
    looks
        .pairs()
        .filter(|pair| shown.has(pair))
        .map(|pair| Pair {
            one: pair.one.clone(),
            other: pair.other.clone(),
            one_sees_other: look(pair.one_sees_other),
            other_sees_one: look(pair.other_sees_one),
        })
        .collect()
}

fn absent(
    others: &BTreeMap<NodeName, MemberState>,
    looks: &Looks<'_>,
    time: &impl Fn(Instant) -> String,
) -> Vec<GoneMember> {
    let is_gone = |(name, state): &(&NodeName, &MemberState)| {
        !looks.alive.contains(*name) && !state.is_for_sandbox()
    };
    let gone = others.iter().filter(is_gone);
    gone.map(|(name, state)| GoneMember {
        node: name.clone(),
        status: state.status,
        since: time(state.since),
        reason: state.reason().to_owned(),
    })
    .collect()
}

fn verdicts(known: Known<'_>) -> Vec<NodeVerdict> {
    let says = |facts: &NodeFacts, is_current, age_ms| NodeVerdict {
        node: facts.name.clone(),
        verdict: facts.judgement.verdict,
        since: facts.judgement.since.clone(),
        voters: facts.electorate.voters.clone(),
        voters_version: facts.electorate.version,
        is_current,
        age_ms,
    };
    let is_there = |status| !matches!(status, NodeStatus::Down | NodeStatus::Left);
    let told = known.others.values().filter_map(|state| {
        let (facts, heard_at) = state.facts.as_ref()?;
        let age = known.now.saturating_duration_since(*heard_at).as_millis();
        let age = u64::try_from(age).unwrap_or(u64::MAX);
        Some(says(facts, is_there(state.status), age))
    });
    let mut all: Vec<NodeVerdict> = told.chain([says(known.own, true, 0)]).collect();
    all.shared_sort_by(|one, other| one.node.cmp(&other.node));
    all
}

/// Returns the reason why a node whose name is held decides nothing, as text.
fn held(name: &NodeName) -> String {
    format!("another live node holds the name {name}, so the other nodes refuse this one")
}

/// Returns the reason for the quorum verdict, as text.
fn reason(quorum: &Quorum) -> String {
    let live = quorum.live.len();
    let expected = quorum.expected.len();
    let of_voters = format!("{live} of {expected} voters answer");
    match quorum.verdict {
        Verdict::SplitBrain => {
            String::from("a split brain was seen, and no operator has resolved it")
        }
        Verdict::Forming if expected == 0 => String::from("no voters are known"),
        Verdict::Forming => {
            format!("{of_voters}, and this node has had no stable majority since it started")
        }
        Verdict::Unstable => format!("{of_voters}, but not for long enough yet"),
        Verdict::Solo | Verdict::Whole | Verdict::Majority | Verdict::Minority => of_voters,
    }
}

fn listed(side: BTreeSet<NodeName>) -> Vec<NodeName> {
    side.into_iter().collect()
}

#[cfg(test)]
#[path = "build_tests.rs"]
mod tests;
