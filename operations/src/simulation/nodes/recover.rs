//! `POST /api/v1/simulation/nodes/{node}/recover`

use arsenal_cluster::simulation::live::{SimulatedNode, SimulatedState};
use arsenal_core::prelude::*;

use crate::simulation::{current, rehearse_on_node};

/// Restarts a failed simulated node, with a new generation.
///
/// Its memory is lost, as after any restart. A running node is not changed. To resume a frozen
/// node, use `simulation.thaw_node`.
#[operation(
    post,
    "/api/v1/simulation/nodes/{node}/recover",
    tag = "simulation",
    rehearse = rehearse
)]
pub async fn recover_node(
    context: NodeContext,
    /// The simulated node.
    node: NodeName,
) -> Result<SimulatedNode, OperationError> {
    Ok(current(&context)?.recover(&node).await?)
}

/// The dry run of [`recover_node`].
async fn rehearse(context: NodeContext, node: NodeName) -> Result<Vec<NodeName>, OperationError> {
    rehearse_on_node(&context, node, Some(SimulatedState::Frozen)).await
}
