//! `GET /api/v1/cluster/experiments/{id}`

use arsenal_core::prelude::*;
use arsenal_experiments::{Experiments, report::ExperimentReport};

/// Shows the verdict of a run, and what each fault did.
#[operation(get, "/api/v1/cluster/experiments/{id}", name = "experiment.inspect", rehearse = rehearse, without_cluster)]
pub async fn inspect(
    context: NodeContext,
    /// The id of the experiment's run.
    #[param(length(max = 200), values = "experiment.list")]
    id: String,
) -> Result<ExperimentReport, OperationError> {
    let replay = Experiments::of(&context)?.find(&context, &id).await?;
    Ok(replay.report)
}

/// The dry run fails for a run that does not exist.
async fn rehearse(context: NodeContext, id: String) -> Result<Vec<NodeName>, OperationError> {
    inspect(context, id).await?;
    Ok(Vec::new())
}
