//! `GET /api/v1/cluster/faults`

use arsenal_core::prelude::*;

use crate::{
    faults::{Faults, NodeFaults, faults_of, merge_faults},
    node::ClusterNode,
};

/// Lists the active faults, and the nodes that allow faults.
///
/// During a cut, one of the two ends may be unreachable. The fault is then reported by the other
/// end only.
#[operation(
    get,
    "/api/v1/cluster/faults",
    tag = "fault",
    target = all_nodes,
    gather = merge_faults,
    timeout = "2s",
    call -> Faults
)]
pub async fn list_faults(context: NodeContext) -> Result<NodeFaults, OperationError> {
    Ok(faults_of(ClusterNode::of(&context)?))
}
