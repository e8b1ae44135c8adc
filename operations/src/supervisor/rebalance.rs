//! `POST /api/v1/supervisor/rebalance`

use arsenal_cluster::{
    node::RuntimeExt as _,
    supervisor::{PlannedMove, Redistribution},
};
use arsenal_core::prelude::*;

/// Moves each child to the node that its placement prefers.
///
/// The children move a few at a time. The response lists the moves. `supervisor.what_if` shows them
/// without moving anything.
#[operation(
    post,
    "/api/v1/supervisor/rebalance",
    tag = "supervisor",
    access = admin,
    timeout = "10s",
    rehearse = rehearse
)]
pub async fn rebalance(context: NodeContext) -> Result<Vec<PlannedMove>, OperationError> {
    let runtime = context.runtime()?;
    runtime.check_moves()?;
    let moves = runtime.planned_moves(&[]);
    let again = |settings: &mut Redistribution| settings.rebalances += 1;
    runtime.change_redistribution(context.time_left() / 2, again).await?;
    Ok(moves)
}

/// The dry run of [`rebalance`].
async fn rehearse(context: NodeContext) -> Result<Vec<NodeName>, OperationError> {
    context.runtime()?.check_moves()?;
    Ok(vec![context.node().clone()])
}
