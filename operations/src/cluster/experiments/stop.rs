//! `DELETE /api/v1/cluster/running-experiment`

use arsenal_core::prelude::*;
use arsenal_experiments::{Experiments, RunningExperiment};

/// Stops the running experiment, and ends all its faults.
///
/// Any node accepts the request, even a node that the experiment has cut off.
#[operation(delete, "/api/v1/cluster/running-experiment", name = "experiment.stop", partition = any, without_cluster)]
pub async fn stop(context: NodeContext) -> Result<FanOut<Vec<RunningExperiment>>, OperationError> {
    Experiments::stop_all(&context).await
}
