//! `DELETE /api/v1/simulation`

use arsenal_cluster::{
    node::RuntimeExt as _,
    simulation::live::{EndedSimulation, SimulationError},
};
use arsenal_core::prelude::*;

/// Deletes the simulated cluster with all its actors.
///
/// Requests then go to the real cluster. The response lists what was deleted.
#[operation(delete, "/api/v1/simulation", tag = "simulation", timeout = "30s", rehearse = rehearse)]
pub async fn delete_simulation(context: NodeContext) -> Result<EndedSimulation, OperationError> {
    Ok(context.runtime()?.simulations().end().await?)
}

/// The dry run of [`delete_simulation`].
async fn rehearse(context: NodeContext) -> Result<Vec<NodeName>, OperationError> {
    match context.runtime()?.simulations().current() {
        Err(absent @ SimulationError::Absent) => Err(absent.into()),
        // A simulation that is still starting, or is stuck, can be ended, too.
        Ok(_) | Err(_) => Ok(vec![context.node().clone()]),
    }
}
