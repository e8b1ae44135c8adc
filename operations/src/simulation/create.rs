//! `POST /api/v1/simulation`

use arsenal_cluster::{
    node::RuntimeExt as _,
    simulation::live::{NODES_MAX, SEED_MAX, SimulationError, SimulationStatus},
};
use arsenal_core::prelude::*;

/// Creates a simulated cluster beside the real one.
///
/// Its nodes `a`, `b`, `c`, … run in this process on virtual time, and have the operations of this
/// program. Requests still go to the real cluster. To address the simulated one, use the header
/// `Arsenal-Mode: simulated` or `cluster.set_mode`. A node has at most one simulated cluster.
#[operation(
    post,
    "/api/v1/simulation",
    tag = "simulation",
    status = 201,
    timeout = "30s",
    rehearse = rehearse
)]
pub async fn create_simulation(
    context: NodeContext,
    /// Number of nodes. All of them are voters.
    #[param(range(min = 1, max = NODES_MAX), default = 3)]
    node_count: usize,
    /// The seed for all randomness of the links; random if absent.
    #[param(range(min = 0, max = SEED_MAX))]
    seed: Option<u64>,
) -> Result<SimulationStatus, OperationError> {
    let runtime = context.runtime()?;
    let made = runtime.simulations().make(node_count, seed, runtime.clock().time()).await?;
    Ok(made.status().await?)
}

/// The dry run of [`create_simulation`].
async fn rehearse(
    context: NodeContext,
    _node_count: usize,
    _seed: Option<u64>,
) -> Result<Vec<NodeName>, OperationError> {
    if context.runtime()?.simulations().current().is_ok() {
        return Err(SimulationError::Exists.into());
    }
    Ok(vec![context.node().clone()])
}
