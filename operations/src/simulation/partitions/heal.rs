//! `DELETE /api/v1/simulation/partitions`

use arsenal_core::prelude::*;

use crate::simulation::{SimulatedLinks, current, rehearse_on_simulation};

/// Ends all partitions of the simulated cluster.
///
/// Every cut link works again. Delay, loss and the other settings of the links do not change.
#[operation(
    delete,
    "/api/v1/simulation/partitions",
    tag = "simulation",
    rehearse = rehearse_on_simulation
)]
pub async fn heal_partitions(context: NodeContext) -> Result<SimulatedLinks, OperationError> {
    Ok(SimulatedLinks { links: current(&context)?.heal().await? })
}
