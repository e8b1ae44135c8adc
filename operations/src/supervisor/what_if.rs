//! `GET /api/v1/supervisor/what-if`

use arsenal_cluster::supervisor::PlannedMove;
use arsenal_core::{frozen, prelude::*};
use arsenal_supervisor::{Supervisor, open};

/// Shows which children would move if nodes stop, or on a rebalance.
///
/// Nothing changes. `obstacle` reports a state that is too large to move. Entities are listed only
/// if they have an obstacle.
#[operation(get, "/api/v1/supervisor/what-if", name = "supervisor.what_if")]
async fn foresee(
    context: NodeContext,
    /// The nodes that would stop. If none is given, the response shows the moves that
    /// `supervisor.rebalance` would make.
    #[param(length(max = 1000), default = Vec::new())]
    without: Vec<NodeName>,
) -> Result<Vec<open::PlannedMove>, OperationError> {
    let is_unknown = |node: &&NodeName| context.membership().member(node.as_str()).is_none();
    if let Some(node) = without.iter().find(is_unknown) {
        return Err(OperationError::not_found(format!("no node `{node}` in this cluster")));
    }
    Ok(Supervisor::of(&context)?.foreseen_moves(&context, &without).await)
}

/// Runs the operation `supervisor.what_if`.
pub async fn what_if(
    context: NodeContext,
    without: Vec<NodeName>,
) -> Result<Vec<PlannedMove>, OperationError> {
    foresee(context, without).await.map(frozen::each)
}
