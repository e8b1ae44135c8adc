//! `POST /api/v1/cluster/experiment-imports`

use arsenal_core::prelude::*;
use arsenal_experiments::{
    Experiments,
    report::{CallCounts, ExperimentReplay, ExperimentReport, ExperimentSummary, ReplayEvent},
};

/// Imports a run from `experiment search` or from another cluster.
///
/// The run gets a new id. The body is a replay: the file `NAME.replay.json` of a search, or the
/// answer of `experiment.replay`.
#[operation(post, "/api/v1/cluster/experiment-imports", name = "experiment.import", status = 201, partition = any, without_cluster)]
#[expect(clippy::too_many_arguments, reason = "each is a parameter of the request")]
pub async fn import(
    context: NodeContext,
    /// The report of the run.
    report: ExperimentReport,
    /// The nodes of the run.
    #[param(length(max = 64))]
    nodes: Vec<NodeName>,
    /// The changes that the nodes saw.
    events: Vec<ReplayEvent>,
    /// Number of changes that were left out.
    omitted: u64,
    /// The length of each of the `slices`, in ms.
    #[param(range(min = 1))]
    slice_ms: u64,
    /// The calls of all loads, by the time at which they were sent.
    slices: Vec<CallCounts>,
) -> Result<ExperimentSummary, OperationError> {
    let replay = ExperimentReplay { report, nodes, events, omitted, slice_ms, slices };
    Experiments::of(&context)?.import(replay).await
}
