//! `POST /api/v1/simulation/clock/step`

use std::time::Duration;

use arsenal_cluster::simulation::live::{STEP_MS_MAX, SimulationError, Stepped};
use arsenal_core::prelude::*;

use crate::simulation::current;

/// Advances the paused clock of the simulated cluster.
///
/// The virtual time passes as fast as possible. The response comes when the time has passed. The
/// step completes even if the client disconnects.
#[operation(
    post,
    "/api/v1/simulation/clock/step",
    tag = "simulation",
    timeout = "60s",
    rehearse = rehearse
)]
pub async fn step_clock(
    context: NodeContext,
    /// Virtual time to advance, in ms.
    #[param(range(min = 1, max = STEP_MS_MAX), example = 1000)]
    milliseconds: u64,
) -> Result<Stepped, OperationError> {
    Ok(current(&context)?.step(Duration::from_millis(milliseconds)).await?)
}

/// The dry run of [`step_clock`].
async fn rehearse(
    context: NodeContext,
    _milliseconds: u64,
) -> Result<Vec<NodeName>, OperationError> {
    if !current(&context)?.status().await?.clock.paused {
        return Err(SimulationError::ClockRuns.into());
    }
    Ok(vec![context.node().clone()])
}
