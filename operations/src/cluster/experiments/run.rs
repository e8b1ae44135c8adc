//! `POST /api/v1/cluster/experiments`

use arsenal_core::prelude::*;
use arsenal_experiments::{Experiments, file::ExperimentFile, report::ExperimentReport};

/// Runs a chaos experiment with real faults, and returns its report.
///
/// An experiment can cut a link or make it slow, and can disturb nodes and actors.
/// Faults must be allowed, with `--allow-faults` or `ARSENAL_ALLOW_FAULTS`. Setup, load and cleanup
/// change real data, as the caller; the dry run shows them with the targets and the blast radius.
/// No fault is injected unless all checks hold. The run ends early if an `always` check fails, if
/// something breaks outside of its targets, or on `experiment.stop`. If this node is lost, all
/// faults end within ten seconds.
#[operation(post, "/api/v1/cluster/experiments", name = "experiment.run", access = admin, long, timeout = "4h", rehearse = rehearse, without_cluster)]
pub async fn run(
    context: NodeContext,
    /// The experiment.
    #[param(body)]
    experiment: ExperimentFile,
) -> Result<ExperimentReport, OperationError> {
    let experiments = Experiments::of(&context)?;
    let prepared = experiments.prepare(&context, experiment).await?;
    prepared.preview.check_runner(context.node())?;
    experiments.run(&context, prepared.plan).await
}

/// The dry run refuses a run that cannot pass, and shows the plan. Returns the nodes that would take part.
async fn rehearse(
    context: NodeContext,
    experiment: ExperimentFile,
) -> Result<Vec<NodeName>, OperationError> {
    let prepared = Experiments::of(&context)?.prepare(&context, experiment).await?;
    prepared.preview.check_runner(context.node())?;
    prepared.rehearse(&context).await?;
    Ok(prepared.plan.stage.nodes)
}
