//! `GET /api/v1/cluster/running-experiment`

use arsenal_core::prelude::*;
use arsenal_experiments::{Experiments, RunningExperiment};

/// Shows the running experiment and its active faults on each node.
#[operation(get, "/api/v1/cluster/running-experiment", name = "experiment.status", target = all_nodes, gather = of_all, timeout = "1s", without_cluster)]
pub async fn status(context: NodeContext) -> Result<Vec<RunningExperiment>, OperationError> {
    Ok(Experiments::of(&context)?.status().into_iter().collect())
}

/// Joins the answers of all nodes into one list, with a row for each node that knows of a run.
fn of_all(answers: Vec<NodeAnswer<Vec<RunningExperiment>>>) -> Vec<RunningExperiment> {
    answers.into_iter().flat_map(|node| node.answer).collect()
}
