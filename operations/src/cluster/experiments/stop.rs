//! `DELETE /api/v1/cluster/running-experiment`

use arsenal_core::prelude::*;
use arsenal_experiments::{Experiments, RunningExperiment};

/// Stops the running experiment, and ends all its faults.
///
/// Any node takes the request, also one that the experiment has cut off.
#[operation(delete, "/api/v1/cluster/running-experiment", name = "experiment.stop", target = all_nodes, gather = super::status::of_all, partition = any, timeout = "2s", call)]
pub async fn stop(context: NodeContext) -> Result<Vec<RunningExperiment>, OperationError> {
    Ok(Experiments::of(&context)?.stop(&context).await.into_iter().collect())
}
