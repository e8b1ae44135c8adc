//! `DELETE /api/v1/cluster/faults`

use arsenal_cluster::faults::{HealedLinks, end_faults};
use arsenal_core::prelude::*;

/// Ends all injected faults, or the cut of one link.
///
/// If this node cannot reach a node behind a cut, another node that can reach it forwards the
/// request. If there is none, the links of that node stay cut until their time is over. A running
/// experiment is stopped in any case.
#[operation(
    delete,
    "/api/v1/cluster/faults",
    tag = "fault",
    partition = any,
    timeout = "15s",
    call
)]
pub async fn delete_faults(
    context: NodeContext,
    /// Ends only the cut between these two nodes.
    #[param(length(min = 2, max = 2), example = vec!["b", "c"])]
    between: Option<Vec<NodeName>>,
) -> Result<HealedLinks, OperationError> {
    // It would renew its cuts.
    #[cfg(feature = "experiment-operations")]
    drop(arsenal_experiments::Experiments::stop_all(&context).await);
    let between = between.as_deref().and_then(|nodes| <&[NodeName; 2]>::try_from(nodes).ok());
    end_faults(&context, between.map(<[NodeName; 2]>::each_ref)).await
}
