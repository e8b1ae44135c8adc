//! `DELETE /api/v1/cluster/experiments/{id}`

use arsenal_core::prelude::*;
use arsenal_experiments::Experiments;

/// Deletes a run of an experiment, and stops it if it is running.
///
/// Deleting needs neither the node that ran the experiment nor a majority of the voters. A node
/// that does not answer keeps its report. The answer names the nodes that had the run.
#[operation(delete, "/api/v1/cluster/experiments/{id}", name = "experiment.delete", partition = any, rehearse = rehearse, without_cluster)]
pub async fn delete(
    context: NodeContext,
    /// The id of the experiment's run.
    #[param(length(max = 200), values = "experiment.list")]
    id: String,
) -> Result<FanOut<Vec<NodeName>>, OperationError> {
    Experiments::delete(&context, &id).await
}

/// The dry run fails for a run that does not exist. Returns the nodes that have the run.
async fn rehearse(context: NodeContext, id: String) -> Result<Vec<NodeName>, OperationError> {
    Experiments::of(&context)?.holders_of(&context, &id).await
}
