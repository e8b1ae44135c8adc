//! The facts from which findings are made.

use std::collections::BTreeMap;

use arsenal_core::name::NodeName;
use serde::{Deserialize, Serialize};

use super::NodeShare;
use crate::{
    faults::Fault,
    health::ThresholdName,
    node::NodeRuntime,
    partitions::{LinkSelection, Partitions},
    process::Threshold,
    supervisor::ChildRow,
    topology::NodeInfo,
};

/// The knowledge of one node about its cluster at one moment, including the reports of the other
/// nodes.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ClusterFacts {
    /// All members.
    pub nodes: Vec<NodeInfo>,
    /// Reachability between the nodes, and the quorum.
    pub partitions: Partitions,
    /// Report of each node that answered.
    pub shares: BTreeMap<NodeName, NodeShare>,
    /// Faults that operators have requested.
    #[serde(default)]
    pub faults: Vec<Fault>,
    /// The children that have not run for a while, and the times since which.
    #[serde(default)]
    pub missing_children: Vec<(String, ChildRow)>,
    /// True if the voters have had no leader for a while.
    #[serde(default)]
    pub has_no_leader: bool,
    /// The times on the clock of this node before and after it asked the others, in ms since 1970.
    #[serde(default)]
    pub asked_between_ms: Option<(i64, i64)>,
    /// The differences between clocks from which on they are a problem, in ms.
    #[serde(default = "clock_skew")]
    pub clock_skew_ms: Threshold,
}

const fn clock_skew() -> Threshold {
    ThresholdName::ClockSkewMs.default_values()
}

impl NodeRuntime {
    /// Returns what this node knows about the cluster, without the reports of the nodes and the requested faults.
    pub fn own_cluster_facts(&self) -> ClusterFacts {
        let mut nodes = self.topology_with(LinkSelection::Broken).nodes;
        // Whoever started them for a sandbox looks after them.
        nodes.retain(|node| node.sandbox.is_none());
        ClusterFacts {
            nodes,
            partitions: self.partitions_with(LinkSelection::Broken),
            shares: BTreeMap::new(),
            faults: Vec::new(),
            missing_children: self.missing_children(),
            has_no_leader: self.has_no_leader(),
            asked_between_ms: None,
            clock_skew_ms: self.thresholds().get(ThresholdName::ClockSkewMs),
        }
    }
}
