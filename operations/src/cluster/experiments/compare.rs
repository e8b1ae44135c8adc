//! `GET /api/v1/cluster/experiments/{id}/comparison`

use arsenal_core::prelude::*;
use arsenal_experiments::{Experiments, report::ExperimentComparison};

/// Compares two runs of experiments.
///
/// The comparison covers the time to detect each fault, the time to recover from it, and the
/// results of the load.
#[operation(
    get,
    "/api/v1/cluster/experiments/{id}/comparison",
    name = "experiment.compare",
    timeout = "10s",
    rehearse = rehearse,
    without_cluster
)]
pub async fn compare(
    context: NodeContext,
    /// The id of the experiment's run.
    #[param(length(max = 200), values = "experiment.list")]
    id: String,
    /// The id of the run to compare with.
    #[param(length(max = 200), values = "experiment.list")]
    baseline: String,
) -> Result<ExperimentComparison, OperationError> {
    let experiments = Experiments::of(&context)?;
    let baseline = experiments.find(&context, &baseline).await?.report;
    let report = experiments.find(&context, &id).await?.report;
    Ok(report.compare(&baseline))
}

/// The dry run fails for a run that does not exist.
async fn rehearse(
    context: NodeContext,
    id: String,
    baseline: String,
) -> Result<Vec<NodeName>, OperationError> {
    compare(context, id, baseline).await?;
    Ok(Vec::new())
}
