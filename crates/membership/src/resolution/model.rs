//! The data model of a choice of voters.

use std::collections::BTreeSet;

use arsenal_core::{answer::Shortfall, membership::Verdict, name::NodeName};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{Electorate, partitions::PartitionSide};

/// The plan or the result of choosing voters.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Resolution {
    /// True if the new voters have taken over. If false, this is a plan: to apply it, send the same
    /// request with `confirm`.
    pub is_done: bool,
    /// The node that answered, and that sends the list to the other nodes.
    pub node: NodeName,
    /// The quorum verdict of this node before the change.
    pub verdict_before: Verdict,
    /// The voters before the change.
    pub before: VoterList,
    /// The voters after the change.
    pub after: VoterList,
    /// The live nodes that are to adopt the new list, including this one.
    pub asked: BTreeSet<NodeName>,
    /// The members that are unreachable from here. They adopt the new list as soon as they receive
    /// it.
    pub unreached: BTreeSet<NodeName>,
    /// The side that will be able to decide; absent if no side that is visible from here has more
    /// than half of the new voters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub deciding_side: Option<PartitionSide>,
    /// True if this node is on that side.
    pub decides_here: bool,
    /// The effects of the change, as text.
    pub effects: Vec<String>,
    /// The risks to check before confirming, as text.
    pub warnings: Vec<String>,
    /// The nodes that have adopted the new list; absent in a plan.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub adopted: Option<BTreeSet<NodeName>>,
    /// The nodes that have not confirmed yet that they adopted the list; absent in a plan.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(transform = Shortfall::Unanswered)]
    pub pending: Option<BTreeSet<NodeName>>,
    /// True if this node keeps the list across restarts; absent in a plan.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub is_kept: Option<bool>,
}

/// A voter list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct VoterList {
    /// The version of the list. The highest one wins. Configured lists have version 1, and 0 means
    /// that no list is known.
    pub version: u64,
    /// The voters.
    pub voters: BTreeSet<NodeName>,
}

impl From<Electorate> for VoterList {
    fn from(electorate: Electorate) -> Self {
        Self { version: electorate.version, voters: electorate.voters }
    }
}
