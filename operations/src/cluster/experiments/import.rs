//! `POST /api/v1/cluster/experiment-imports`

use arsenal_core::prelude::*;
use arsenal_experiments::{
    Experiments,
    report::{ExperimentReplay, ExperimentSummary},
};

/// Keeps a run of `experiment search` or of another cluster, under a new id.
#[operation(post, "/api/v1/cluster/experiment-imports", name = "experiment.import", status = 201, partition = any)]
pub async fn import(
    context: NodeContext,
    /// The run.
    #[param(body)]
    replay: ExperimentReplay,
) -> Result<ExperimentSummary, OperationError> {
    Experiments::of(&context)?.import(replay).await
}
