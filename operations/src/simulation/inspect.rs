//! `GET /api/v1/simulation`

use arsenal_cluster::{node::RuntimeExt as _, simulation::live::SimulationStatus};
use arsenal_core::prelude::*;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::cluster::mode::ClusterMode;

/// The simulated cluster of a node, if there is one.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct SimulationReport {
    /// The cluster that answers requests, and whether a simulated cluster exists.
    #[serde(flatten)]
    pub mode: ClusterMode,
    /// The simulated cluster; absent if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub simulation: Option<SimulationStatus>,
}

/// Shows the nodes, clock and faulty links of the simulated cluster.
#[operation(get, "/api/v1/simulation", tag = "simulation")]
pub async fn inspect_simulation(context: NodeContext) -> Result<SimulationReport, OperationError> {
    let runtime = context.runtime()?;
    let simulation = match runtime.simulations().current() {
        Ok(simulation) => Some(simulation.status().await?),
        Err(_absent) => None,
    };
    Ok(SimulationReport { mode: ClusterMode::of(runtime), simulation })
}
