//! The data model of the topology.

use std::net::SocketAddr;

use arsenal_core::{
    answer::{Unit, columns},
    membership::NodeStatus,
    name::NodeName,
    process::{ProcessCounts, SandboxId},
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{Resources, Role, Zone, partitions::PartitionSide};

/// The topology of the cluster, as one node sees it.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct Topology {
    /// All members.
    pub nodes: Vec<NodeInfo>,
    /// The paths between members, each once.
    pub connections: Vec<Connection>,
    /// The groups of members that cannot reach each other; empty if there is only one group.
    /// Members that are down belong to no group.
    pub partitions: Vec<PartitionSide>,
    /// The time of this snapshot (RFC 3339).
    pub updated_at: String,
}

/// A node. Unknown values are absent.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns([
    "name", "status", "role", "Processes=processes.total", "Age=started_at", "program", "version", "Address=http_address", "reason",
]))]
pub struct NodeInfo {
    /// The name of the node.
    pub name: NodeName,
    /// The generation of the node, which identifies one run of it; zero if the node is expected but
    /// was never seen.
    pub generation: u64,
    /// The status of the node, as the node that answered sees it.
    pub status: NodeStatus,
    /// The time since which the status holds (RFC 3339).
    #[schemars(transform = Unit::Time)]
    pub since: String,
    /// The reason for the status, as text.
    pub reason: String,
    /// The role of the node in quorum decisions.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub role: Option<Role>,
    /// The sandbox that the node runs, if another node has started it only for that sandbox.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sandbox: Option<SandboxId>,
    /// The zone of the node, set with `--zone`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub zone: Option<Zone>,
    /// The address at which the node serves HTTP.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub http_address: Option<SocketAddr>,
    /// The address at which the node serves other nodes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cluster_address: Option<SocketAddr>,
    /// The process id in the operating system.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub os_process: Option<u32>,
    /// The Arsenal version of the node.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub version: Option<String>,
    /// The program that the node is part of, with its version.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub program: Option<String>,
    /// The start time of the node (RFC 3339).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub started_at: Option<String>,
    /// The numbers of actors on the node.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub processes: Option<ProcessCounts>,
    /// The resources that the node uses.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub resources: Option<Resources>,
    /// The node's part of the registry.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub registry: Option<RegistryInfo>,
    /// Age of these values in ms; zero for the node that answered.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub facts_age_ms: Option<u64>,
}

/// A node's part of the registry.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct RegistryInfo {
    /// Number of names that the node holds.
    pub names: usize,
    /// The nodes whose names the node can look up.
    pub members: Vec<NodeName>,
}

/// A path between two members.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["from", "to", "round_trip_ms", "missed"]))]
pub struct Connection {
    /// One end. If the node that answered is an end of the path, it is this one.
    pub from: NodeName,
    /// The other end.
    pub to: NodeName,
    /// Round-trip time of the last answered ping in ms. Known only for paths of the node that
    /// answered.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub round_trip_ms: Option<f64>,
    /// Number of pings since the last answered one. Known only for paths of the node that
    /// answered.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub missed: Option<u32>,
}
