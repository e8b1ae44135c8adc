//! `GET /api/v1/cluster/partitions`

use arsenal_cluster::{
    node::RuntimeExt as _,
    partitions::{LinkSelection, Partitions},
};
use arsenal_core::prelude::*;

/// Shows which nodes reach each other, and their quorum verdicts.
///
/// Answered from local data, without calls to other nodes: the current state of this node's own
/// connections, and the last reports of the other nodes about theirs. If an action is necessary,
/// the response suggests it.
#[operation(get, "/api/v1/cluster/partitions", tag = "cluster")]
pub async fn partitions(
    node: NodeContext,
    /// The pairs of nodes to list. `broken` lists only pairs of which one node does not see the
    /// other.
    #[param(default = LinkSelection::All)]
    pairs: LinkSelection,
) -> Result<Partitions, OperationError> {
    Ok(node.runtime()?.partitions_with(pairs))
}
