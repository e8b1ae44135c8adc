//! The facts that a node publishes about itself. Gossip spreads them to all other nodes.

use std::{
    collections::{BTreeMap, BTreeSet},
    net::SocketAddr,
};

use arsenal_core::{
    lean::CollectInserting as _,
    membership::Verdict,
    name::NodeName,
    process::{ProcessCounts, SandboxId},
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::zone::{Zone, lenient};

/// The facts that a node publishes about itself.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeFacts {
    /// The name of the node.
    pub name: NodeName,
    /// The generation of the node, which identifies one run of it.
    pub generation: u64,
    /// Version, addresses and other facts that do not change while the node runs.
    pub node: NodeCard,
    /// The numbers of actors on the node.
    pub processes: ProcessCounts,
    /// The resources that the node uses.
    pub resources: Resources,
    /// Number of names in the registry of the node.
    pub registered_names: usize,
    /// The voter list that the node uses.
    pub electorate: Electorate,
    /// The quorum verdict of the node.
    pub judgement: QuorumReport,
    /// The members that the node has no path to, although other nodes receive their heartbeats.
    pub unreachable: BTreeSet<NodeName>,
    /// True if the node is leaving on purpose.
    pub is_leaving: bool,
    /// Number of processes in each sandbox that failed on the node and were not replaced.
    pub failed_in: BTreeMap<SandboxId, u32>,
    /// The facts about the directory of the node, in a format of its own. Earlier releases have none.
    pub directory: Option<String>,
}

/// The facts of a node that do not change while it runs. Fields that this version does not know are
/// ignored.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NodeCard {
    /// The address at which the node serves HTTP.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub http_address: Option<SocketAddr>,
    /// The address at which the node serves other nodes.
    pub cluster_address: SocketAddr,
    /// The Arsenal version of the node.
    pub version: String,
    /// The program that the node is part of, with its version; absent if it has no name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub program: Option<String>,
    /// The operating system's process id; absent for a simulated node.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub os_process: Option<u32>,
    /// The start time of the node (RFC 3339).
    pub started_at: String,
    /// True if the node was started as a non-voting observer.
    #[serde(default)]
    pub is_observer: bool,
    /// The zone of the node.
    #[serde(default, deserialize_with = "lenient", skip_serializing_if = "Option::is_none")]
    pub zone: Option<Zone>,
    /// The labels of the node, by which children of the supervisor can be placed.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub labels: BTreeMap<String, String>,
    /// True if the node adds the offset of a restore to the epochs that it shows.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub adds_epoch_offsets: bool,
    /// True if the node follows the records of sandboxes, so that they can change.
    #[serde(default)]
    pub follows_sandboxes: bool,
    /// The sandbox that the node runs, if another node started it for that alone.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sandbox: Option<SandboxId>,
    /// The names of the blueprints of the node; absent if it does not publish them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub blueprints: Option<std::sync::Arc<BTreeSet<String>>>,
}

impl NodeCard {
    /// Returns the labels by which processes are placed. The label `zone` is the zone.
    #[doc(hidden)]
    pub fn placement_labels(&self) -> BTreeMap<String, String> {
        let zone = self.zone.iter().map(|zone| (String::from("zone"), zone.to_string()));
        self.labels.clone().into_iter().chain(zone).collect_inserting()
    }
}

/// The quorum verdict of a node, as it publishes it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct QuorumReport {
    /// The verdict.
    pub verdict: Verdict,
    /// The time since which the verdict holds (RFC 3339).
    pub since: String,
    /// The version of the voter list at which the node saw a split brain; absent if there is none
    /// or it is resolved.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub split_at: Option<u64>,
    /// For each name that more than one live process uses: the generation that the node has a path
    /// to.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub holders: BTreeMap<NodeName, u64>,
}

/// The former name of [`QuorumReport`].
#[deprecated(note = "renamed to `QuorumReport`")]
pub type Judgement = QuorumReport;

/// The resources that a node uses. An unknown number is absent.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct Resources {
    /// CPU time divided by wall time over the last sample, in percent of one core.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cpu_percent: Option<f32>,
    /// Resident memory of the node's process in bytes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub memory_bytes: Option<u64>,
    /// Load average of the machine over one minute.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub load_one_minute: Option<f64>,
}

/// The maximum number of voters in a cluster. Their names must fit into one gossip value, and with
/// more than a few voters a majority only takes longer to find.
pub const VOTERS_MAX: usize = 51;

/// The version of every configured voter list. Later versions were chosen by an operator.
pub(super) const CONFIGURED: u64 = 1;

/// The voter list that a node uses. A list that replaced another one wins over it. Version zero
/// means that the node has no list yet.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Electorate {
    /// The version of the list.
    pub version: u64,
    /// The voters.
    pub voters: BTreeSet<NodeName>,
    /// The lists that this one replaced, the newest last.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub ancestors: Vec<ListId>,
}

impl Electorate {
    /// Returns true if an operator chose the list while the cluster was running.
    pub const fn is_chosen(&self) -> bool {
        self.version > CONFIGURED
    }
}

/// The role of a node in quorum decisions.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum Role {
    /// The vote of the node counts.
    Voter,
    /// The node follows the decisions of the voters.
    Observer,
}

/// The identity of a voter list: a digest of its version and its voters. Two lists that replaced
/// the same one either have different voters, or count as the same list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(transparent)]
pub struct ListId(pub(super) u64);
