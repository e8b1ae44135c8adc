//! Decides how a choice of voters would take effect, and whether anything stands against it. Pure.

use std::collections::BTreeSet;

use arsenal_core::{lean::CollectInserting as _, membership::NodeStatus, name::NodeName};

use super::Plan;
use crate::partitions::looks;

/// The way by which a choice takes effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[doc(hidden)]
pub enum Way {
    /// The chosen nodes are already the voters.
    Unchanged,
    /// The present voters record the choice, and the list follows their log.
    ByLog,
    /// The list is published first, and a new log follows it.
    Recovery,
}

impl Plan<'_> {
    /// Returns the way by which the choice would take effect.
    pub fn way(&self) -> Way {
        let is_new = self.known.own.electorate.voters != *self.voters
            || !self.known.evidence.is_empty()
            || self.pending.is_some();
        // A chosen voter that uses a disputing list takes no part in this log before it has the new
        // list, so the list has to be published first.
        let has_foreign_voter = !self.disputing().is_disjoint(self.voters);
        if self.is_stuck || has_foreign_voter || (is_new && self.is_recovering) {
            Way::Recovery
        } else if is_new {
            Way::ByLog
        } else {
            Way::Unchanged
        }
    }

    /// Returns the reason why the choice cannot take effect now, together with what the operator
    /// can do.
    pub fn obstacle(&self) -> Option<String> {
        let way = self.way();
        if way == Way::Unchanged {
            return None;
        }
        if !self.earlier_releases.is_empty() {
            return Some(format!(
                "an earlier release, which can lose changes while the voters change, runs on {}: upgrade or stop \
                 these nodes first",
                NodeName::listed(self.earlier_releases)
            ));
        }
        let present: BTreeSet<NodeName> =
            self.voters.intersection(&self.reached()).cloned().collect_inserting();
        let absent: BTreeSet<NodeName> =
            self.voters.difference(&present).cloned().collect_inserting();
        let way_out =
            format!("start {}, or choose voters that are running", NodeName::listed(&absent));
        if self.may_need_new_log() && !absent.is_empty() {
            return Some(format!("a new log needs all of the chosen voters: {way_out}"));
        }
        let is_majority = present.len() * 2 > self.voters.len();
        if !is_majority {
            return Some(format!("most of the chosen voters do not answer: {way_out}"));
        }
        let has_leader = present.iter().any(|voter| self.could_lead(voter, &present));
        (!has_leader).then(|| {
            String::from(
                "none of the chosen voters reaches most of the others: repair the links that \
                 `cluster.partitions` shows as cut, or choose other voters",
            )
        })
    }

    /// Returns true if a voter could be elected: it reaches enough of the `present` voters for a
    /// majority.
    fn could_lead(&self, voter: &NodeName, present: &BTreeSet<NodeName>) -> bool {
        let looks = looks(self.known.own, self.known.others);
        let among_voters =
            looks.pairs().filter(|pair| present.contains(pair.one) && present.contains(pair.other));
        let cut =
            among_voters.filter(|pair| pair.is_broken() && [pair.one, pair.other].contains(&voter));
        (present.len() - cut.count()) * 2 > self.voters.len()
    }

    /// Returns true if the voters have no log that can decide, or nodes with another list may have a second one.
    pub(super) fn may_need_new_log(&self) -> bool {
        self.way() == Way::Recovery || !self.disputing().is_empty()
    }

    /// Returns this node and all nodes that are alive. A live node without a path counts, because
    /// it gets the list from other nodes.
    pub(super) fn reached(&self) -> BTreeSet<NodeName> {
        let others = self.known.others.iter();
        let alive = others
            .filter(|(_, state)| !matches!(state.status, NodeStatus::Down | NodeStatus::Left));
        alive.map(|(name, _)| name).chain([&self.known.own.name]).cloned().collect_inserting()
    }

    /// Returns the live nodes whose voter list disputes the list of this node.
    fn disputing(&self) -> BTreeSet<NodeName> {
        let disputes = |name: &NodeName| {
            let published = self.known.others.get(name).and_then(|state| state.facts.as_ref());
            published
                .is_some_and(|(facts, _)| facts.electorate.disputes(&self.known.own.electorate))
        };
        self.reached().into_iter().filter(disputes).collect_inserting()
    }
}
