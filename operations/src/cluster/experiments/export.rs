//! `GET /api/v1/cluster/experiments/{id}/export`

use arsenal_core::prelude::*;
use arsenal_experiments::{
    Experiments,
    report::{ExperimentExport, ExperimentFormat},
};

/// Exports a run as one HTML page, or as XML for CI servers.
#[operation(get, "/api/v1/cluster/experiments/{id}/export", name = "experiment.export", rehearse = rehearse, without_cluster)]
pub async fn export(
    context: NodeContext,
    /// The id of the experiment's run.
    #[param(length(max = 200), values = "experiment.list")]
    id: String,
    /// The format of the file.
    #[param(default = ExperimentFormat::Html)]
    format: ExperimentFormat,
) -> Result<ExperimentExport, OperationError> {
    let replay = Experiments::of(&context)?.find(&context, &id).await?;
    Ok(replay.export(format))
}

/// The dry run fails for a run that does not exist.
async fn rehearse(
    context: NodeContext,
    id: String,
    format: ExperimentFormat,
) -> Result<Vec<NodeName>, OperationError> {
    export(context, id, format).await?;
    Ok(Vec::new())
}
