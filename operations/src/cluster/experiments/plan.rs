//! `POST /api/v1/cluster/experiment-plans`

use arsenal_core::prelude::*;
use arsenal_experiments::{ExperimentPlan, Experiments, file::ExperimentFile};

/// Checks an experiment, and shows its faults, its blast radius and the node that can run it.
///
/// Nothing runs.
#[operation(
    post,
    "/api/v1/cluster/experiment-plans",
    name = "experiment.plan",
    timeout = "15s",
    concurrency = 2, rehearse = rehearse
)]
pub async fn plan(
    context: NodeContext,
    /// The experiment.
    #[param(body)]
    experiment: ExperimentFile,
) -> Result<ExperimentPlan, OperationError> {
    Ok(Experiments::of(&context)?.plan(&context, experiment).await?.1)
}

/// The mistakes of a file are found by the function, and not before it.
async fn rehearse(
    context: NodeContext,
    experiment: ExperimentFile,
) -> Result<Vec<NodeName>, OperationError> {
    plan(context, experiment).await.map(|_| Vec::new())
}
