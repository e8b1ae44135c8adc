//! `GET /api/v1/cluster/connections`

use arsenal_cluster::{connections::Connections, node::RuntimeExt as _};
use arsenal_core::prelude::*;

/// Shows the connections of this node, and why others are missing.
///
/// Lists the node's connections with their round-trip times and the data in flight. Then lists
/// every address that the node tries to reach without success: since when, why, and the time of the
/// next attempt. Last come the discovery sources and their results. To see the connections of
/// another node, send the request to that node.
#[operation(get, "/api/v1/cluster/connections", tag = "cluster")]
pub async fn connections(node: NodeContext) -> Result<Connections, OperationError> {
    Ok(node.runtime()?.connections())
}
