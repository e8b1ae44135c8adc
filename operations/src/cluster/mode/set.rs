//! `POST /api/v1/cluster/mode`

use arsenal_cluster::{node::RuntimeExt as _, simulation::live::SimulationError};
use arsenal_core::{error::Violation, membership::Mode, prelude::*};

use super::ClusterMode;

/// Sends this node's requests to the real or the simulated cluster.
///
/// Both clusters keep running, and switching loses nothing. In the mode `simulated`, which requires
/// a simulated cluster, a simulated node answers the operations. Some requests always go to the
/// real node: this operation, all paths under `/api/v1/simulation`, the pages, `/metrics` and
/// `/readyz`. The mode applies to this node only. To select the cluster for one request, use the
/// header `Arsenal-Mode`.
#[operation(post, "/api/v1/cluster/mode", tag = "cluster", rehearse = rehearse)]
pub async fn set_mode(
    context: NodeContext,
    /// The cluster to address.
    mode: Mode,
    /// The simulated node that receives the requests; the first running node if absent.
    node: Option<NodeName>,
) -> Result<ClusterMode, OperationError> {
    let runtime = context.runtime()?;
    match (mode, node) {
        (Mode::Simulated, node) => runtime.simulations().address_simulated(node)?,
        (Mode::Cluster, None) => runtime.simulations().address_real(),
        (Mode::Cluster, Some(_)) => return Err(node_without_simulation()),
    }
    Ok(ClusterMode::of(runtime))
}

/// The dry run of [`set_mode`].
async fn rehearse(
    context: NodeContext,
    mode: Mode,
    node: Option<NodeName>,
) -> Result<Vec<NodeName>, OperationError> {
    match (mode, node) {
        (Mode::Simulated, node) => {
            let simulation = context.runtime()?.simulations().current()?;
            if let Some(node) = node.filter(|node| !simulation.names().contains(node)) {
                return Err(SimulationError::UnknownNode {
                    node,
                    known: simulation.names().into(),
                }
                .into());
            }
        }
        (Mode::Cluster, None) => {}
        (Mode::Cluster, Some(_)) => return Err(node_without_simulation()),
    }
    Ok(vec![context.node().clone()])
}

/// Returns the refusal of a request that names a node of the real cluster.
fn node_without_simulation() -> OperationError {
    let message = "is only allowed with the mode `simulated`";
    OperationError::invalid_input([Violation::of_body("node", message)])
}
