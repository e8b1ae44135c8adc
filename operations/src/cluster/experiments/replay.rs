//! `GET /api/v1/cluster/experiments/{id}/replay`

use arsenal_core::prelude::*;
use arsenal_experiments::{Experiments, report::ExperimentReplay};

/// Exports a run with all its events, for `experiment.import`.
#[operation(get, "/api/v1/cluster/experiments/{id}/replay", name = "experiment.replay", rehearse = rehearse, without_cluster)]
pub async fn replay(
    context: NodeContext,
    /// The id of the experiment's run.
    #[param(length(max = 200), values = "experiment.list")]
    id: String,
) -> Result<ExperimentReplay, OperationError> {
    Experiments::of(&context)?.find(&context, &id).await
}

/// The dry run fails for a run that does not exist.
async fn rehearse(context: NodeContext, id: String) -> Result<Vec<NodeName>, OperationError> {
    replay(context, id).await?;
    Ok(Vec::new())
}
