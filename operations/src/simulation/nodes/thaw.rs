//! `POST /api/v1/simulation/nodes/{node}/thaw`

use arsenal_cluster::simulation::live::{SimulatedNode, SimulatedState};
use arsenal_core::prelude::*;

use crate::simulation::{current, rehearse_on_node};

/// Resumes a frozen simulated node, as `kill -CONT` does.
///
/// Its clock jumps first, then the node reads the data that has arrived. A running node is not
/// changed. To restart a failed node, use `simulation.recover_node`.
#[operation(post, "/api/v1/simulation/nodes/{node}/thaw", tag = "simulation", rehearse = rehearse)]
pub async fn thaw_node(
    context: NodeContext,
    /// The simulated node.
    node: NodeName,
) -> Result<SimulatedNode, OperationError> {
    Ok(current(&context)?.thaw(&node).await?)
}

/// The dry run of [`thaw_node`].
async fn rehearse(context: NodeContext, node: NodeName) -> Result<Vec<NodeName>, OperationError> {
    rehearse_on_node(&context, node, Some(SimulatedState::Failed)).await
}
