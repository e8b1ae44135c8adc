//! `POST /api/v1/simulation/partitions`

use arsenal_cluster::simulation::live::{NODES_MAX, Split};
use arsenal_core::prelude::*;

use crate::simulation::{SimulatedLinks, current};

/// Injects a network partition between simulated nodes.
///
/// The links are cut without notifying the nodes. With `groups`, the groups do not reach each
/// other, a node without a group is isolated, and earlier cuts are replaced. With `from` and `to`,
/// one direction is cut in addition to earlier cuts.
#[operation(post, "/api/v1/simulation/partitions", tag = "simulation", rehearse = rehearse)]
pub async fn create_partition(
    context: NodeContext,
    /// Groups of nodes, such as `[["a", "b"], ["c"]]`.
    #[param(
        length(min = 1, max = NODES_MAX),
        items(length(min = 1, max = NODES_MAX)),
        example = vec![vec!["a", "b"], vec!["c"]]
    )]
    groups: Option<Vec<Vec<NodeName>>>,
    /// The nodes whose messages are lost.
    #[param(length(min = 1, max = NODES_MAX))]
    from: Option<Vec<NodeName>>,
    /// The nodes that do not receive these messages.
    #[param(length(min = 1, max = NODES_MAX))]
    to: Option<Vec<NodeName>>,
) -> Result<SimulatedLinks, OperationError> {
    let split = Split::of(groups, from, to)?;
    let simulation = current(&context)?;
    split.refuse_unknown(simulation.names())?;
    Ok(SimulatedLinks { links: simulation.partition(&split).await? })
}

/// The dry run of [`create_partition`].
async fn rehearse(
    context: NodeContext,
    groups: Option<Vec<Vec<NodeName>>>,
    from: Option<Vec<NodeName>>,
    to: Option<Vec<NodeName>>,
) -> Result<Vec<NodeName>, OperationError> {
    Split::of(groups, from, to)?.refuse_unknown(current(&context)?.names())?;
    Ok(vec![context.node().clone()])
}
