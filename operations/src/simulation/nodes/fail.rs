//! `POST /api/v1/simulation/nodes/{node}/fail`

use arsenal_cluster::simulation::live::SimulatedNode;
use arsenal_core::prelude::*;

use crate::simulation::{current, rehearse_on_node};

/// Kills a simulated node as `kill -9` does, even if it is frozen.
///
/// The other nodes see its connections close. Failing a failed node changes nothing.
#[operation(post, "/api/v1/simulation/nodes/{node}/fail", tag = "simulation", rehearse = rehearse)]
pub async fn fail_node(
    context: NodeContext,
    /// The simulated node.
    node: NodeName,
) -> Result<SimulatedNode, OperationError> {
    Ok(current(&context)?.fail(&node).await?)
}

/// The dry run of [`fail_node`].
async fn rehearse(context: NodeContext, node: NodeName) -> Result<Vec<NodeName>, OperationError> {
    rehearse_on_node(&context, node, None).await
}
