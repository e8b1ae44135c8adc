//! `GET /api/v1/cluster/topology`

use std::collections::BTreeMap;

use arsenal_cluster::{node::RuntimeExt as _, partitions::LinkSelection, topology::Topology};
use arsenal_core::{lean::CollectInserting as _, prelude::*};
use arsenal_node::findings::program_settings;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The topology of the cluster, as one node sees it.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Topology")]
struct WithSettings {
    #[serde(flatten)]
    topology: Topology,
    /// The program's own settings on each node that answered, by flag, without secrets. Present
    /// only with `include_settings`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    settings: Option<BTreeMap<NodeName, BTreeMap<String, String>>>,
}

/// Lists the nodes of the cluster, and the connections between them.
///
/// Answered from local data, without calls to other nodes. Data about other nodes may be up to a
/// second old; `facts_age_ms` is its age. For a large cluster, use `links=broken`: 1,000 nodes have
/// half a million links.
#[operation(get, "/api/v1/cluster/topology", name = "cluster.topology")]
async fn show_topology(
    node: NodeContext,
    /// Counts the actors of each node by type.
    #[param(default = false)]
    include_processes: bool,
    /// The connections to list. `broken` lists only connections without replies, and omits
    /// `registry` from all nodes. Links without a connection are not listed: `cluster.partitions`
    /// shows them.
    #[param(default = LinkSelection::All)]
    links: LinkSelection,
    /// Shows the cluster as it was at this time, at most 15 minutes ago, such as `5m` or
    /// `2027-01-05 09:30`. By default, the current state.
    #[param(length(max = 40), example = "2026-11-24T09:00:00Z")]
    at: Option<String>,
    /// Asks each node for the current settings of the program.
    #[param(default = false)]
    include_settings: bool,
) -> Result<WithSettings, OperationError> {
    let settings =
        if include_settings { Some(call_share_settings(&node).await?.data) } else { None };
    Ok(WithSettings { topology: topology(node, include_processes, links, at).await?, settings })
}

/// Returns the settings of the program on each node.
#[operation(get, "/api/v1/cluster/setting-shares", name = "cluster.share_settings", target = all_nodes, timeout = "1s", internal, call)]
async fn share_settings(context: NodeContext) -> Result<BTreeMap<String, String>, OperationError> {
    Ok(program_settings(context.parts())
        .0
        .into_iter()
        .map(|(flag, setting)| (flag, setting.value))
        .collect_inserting())
}

/// Runs the operation `cluster.topology`, without the settings.
pub async fn topology(
    node: NodeContext,
    include_processes: bool,
    links: LinkSelection,
    at: Option<String>,
) -> Result<Topology, OperationError> {
    let runtime = node.runtime()?;
    let mut topology = match at {
        Some(at) => runtime.moment(&at)?.topology,
        None => runtime.topology_with(links),
    };
    if !include_processes {
        for counts in topology.nodes.iter_mut().filter_map(|node| node.processes.as_mut()) {
            counts.by_type = None;
        }
    }
    Ok(topology)
}
