//! The data model of reachability and quorum verdicts.

use std::collections::BTreeSet;

use arsenal_core::{
    answer::{Unit, columns},
    membership::{NodeStatus, Quorum, Verdict},
    name::NodeName,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{Contradiction, Reachability};
use crate::Evidence;

/// Reachability between nodes, their quorum verdicts, and contradictions among them, as one node
/// knows it.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct Partitions {
    /// The node that answered.
    pub node: NodeName,
    /// The quorum verdict of that node, with its voters and the time since which it holds.
    pub quorum: Quorum,
    /// The version of the voter list that the node uses.
    pub voters_version: u64,
    /// The reason for the verdict, as text.
    pub reason: String,
    /// Each pair of live nodes, once, with their view of each other.
    pub pairs: Vec<Pair>,
    /// The groups of nodes that reach each other, through other nodes if necessary. There is one
    /// group while no link is cut.
    pub sides: Vec<PartitionSide>,
    /// The members that belong to no side: they are down, have left, or have not joined yet.
    pub absent: Vec<GoneMember>,
    /// The quorum verdict of each node, including this one.
    pub verdicts: Vec<NodeVerdict>,
    /// The contradictions among the verdicts. A contradiction that lasts only a few seconds means
    /// that a node has not received the latest changes yet.
    pub contradictions: Vec<Contradiction>,
    /// The evidence of a split brain; empty unless the verdict is `split_brain` or about to become
    /// it.
    pub evidence: Vec<Evidence>,
    /// The next step for the operator; absent if nothing needs to be done.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub advice: Option<String>,
    /// The time of this snapshot (RFC 3339).
    pub updated_at: String,
}

/// Two live nodes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns([
    "one", "other", "One_sees_other=one_sees_other.sight", "Other_sees_one=other_sees_one.sight",
]))]
pub struct Pair {
    /// The first node.
    pub one: NodeName,
    /// The second node.
    pub other: NodeName,
    /// The second node, as the first one sees it.
    pub one_sees_other: Look,
    /// The first node, as the second one sees it.
    pub other_sees_one: Look,
}

/// The reachability of one node from another.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Look {
    /// The reachability.
    pub sight: Reachability,
    /// The time of the last change of the reachability (RFC 3339). For the node that answered, it
    /// is measured; for other nodes, it is the time at which that node received their report.
    /// Absent if unknown.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(transform = Unit::Time)]
    pub since: Option<String>,
}

/// A member that belongs to no side.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct GoneMember {
    /// The name of the member.
    pub node: NodeName,
    /// The status of the member, as the node that answered sees it.
    pub status: NodeStatus,
    /// The time since which the status holds (RFC 3339).
    #[schemars(transform = Unit::Time)]
    pub since: String,
    /// The reason for the status, as text.
    pub reason: String,
}

/// The quorum verdict that a node reports about itself.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["node", "verdict", "since", "voters", "Current=is_current"]))]
pub struct NodeVerdict {
    /// The node.
    pub node: NodeName,
    /// The verdict.
    pub verdict: Verdict,
    /// The time since which the verdict holds, by the clock of that node (RFC 3339).
    #[schemars(transform = Unit::Time)]
    pub since: String,
    /// The voters that the node uses.
    pub voters: BTreeSet<NodeName>,
    /// The version of its voter list.
    pub voters_version: u64,
    /// True if the node is alive, so that this is its current verdict. Otherwise it is the last
    /// known one.
    pub is_current: bool,
    /// Age of the report in ms; zero for the node that answered.
    pub age_ms: u64,
}

/// A group of members that reach each other but no other member.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct PartitionSide {
    /// The members of the group.
    pub members: Vec<NodeName>,
}
