//! `POST /api/v1/cluster/experiment-imports`

use arsenal_core::prelude::*;
use arsenal_experiments::{
    Experiments,
    report::{CallCounts, ExperimentReplay, ExperimentReport, ExperimentSummary, ReplayEvent},
};

/// Keeps a run of `experiment search` or of another cluster, under a new id.
#[operation(post, "/api/v1/cluster/experiment-imports", name = "experiment.import", status = 201, partition = any)]
#[expect(clippy::too_many_arguments, reason = "each is a parameter of the request")]
pub async fn import(
    context: NodeContext,
    /// The report.
    report: ExperimentReport,
    /// The nodes.
    #[param(length(max = 64))]
    nodes: Vec<NodeName>,
    /// The changes that they saw.
    events: Vec<ReplayEvent>,
    /// Number of changes that did not fit.
    omitted: u64,
    /// The length of a slice.
    #[param(range(min = 1))]
    slice_ms: u64,
    /// The calls of all loads, by the time at which they were sent.
    slices: Vec<CallCounts>,
) -> Result<ExperimentSummary, OperationError> {
    let replay = ExperimentReplay { report, nodes, events, omitted, slice_ms, slices };
    Experiments::of(&context)?.import(replay).await
}
