//! `POST /api/v1/cluster/experiment-plans`

use arsenal_core::prelude::*;
use arsenal_experiments::{ExperimentPlan, Experiments, file::ExperimentFile};

/// Checks an experiment and shows its plan, without running it.
///
/// The plan has the faults, the blast radius, and the node that can run the experiment.
#[operation(
    post,
    "/api/v1/cluster/experiment-plans",
    name = "experiment.plan",
    timeout = "15s",
    concurrency = 2, rehearse = rehearse,
    without_cluster
)]
pub async fn plan(
    context: NodeContext,
    /// The experiment.
    #[param(body)]
    experiment: ExperimentFile,
) -> Result<ExperimentPlan, OperationError> {
    let prepared = Experiments::of(&context)?.prepare(&context, experiment).await?;
    Ok(prepared.preview)
}

/// The dry run makes the plan too, because only planning finds the mistakes of a file. It involves no other node.
async fn rehearse(
    context: NodeContext,
    experiment: ExperimentFile,
) -> Result<Vec<NodeName>, OperationError> {
    plan(context, experiment).await?;
    Ok(Vec::new())
}
