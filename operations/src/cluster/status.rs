//! `GET /api/v1/cluster/status`

use std::collections::BTreeMap;

use arsenal_cluster::node::RuntimeExt as _;
use arsenal_core::{
    answer::columns,
    membership::{Mode, Quorum},
    prelude::*,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The quorum verdict of a node, with the facts behind it.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["cluster_name", "node", "Verdict=quorum.verdict", "Missing=quorum.missing", "versions", "mode", "advice"]))]
pub struct ClusterStatus {
    /// The node that answered.
    pub node: NodeName,
    /// The name of the cluster; absent if no node was started with one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cluster_name: Option<String>,
    /// The cluster of the node: real or simulated.
    pub mode: Mode,
    /// The quorum verdict and the voters that it is based on.
    pub quorum: Quorum,
    /// The version of the node's voter list.
    pub voters_version: u64,
    /// The Arsenal version of each node, as far as known.
    pub versions: BTreeMap<NodeName, String>,
    /// The suggested action, if one is necessary.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub advice: Option<String>,
}

/// Shows the quorum verdict of this node, and the voters.
#[operation(get, "/api/v1/cluster/status", tag = "cluster")]
pub async fn status(node: NodeContext) -> Result<ClusterStatus, OperationError> {
    let runtime = node.runtime()?;
    let quorum = node.membership().quorum.clone();
    Ok(ClusterStatus {
        node: node.node().clone(),
        cluster_name: runtime.cluster_name().map(|name| name.to_string()),
        mode: node.mode(),
        advice: runtime.advice(&quorum),
        quorum,
        voters_version: runtime.electorate().version,
        versions: runtime.versions(),
    })
}
