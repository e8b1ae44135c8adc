//! `GET /api/v1/cluster/process-types`

use arsenal_actors::process::{ProcessTable, ProcessType, merge_types};
use arsenal_core::prelude::*;

/// Counts the running, unhealthy and failed actors of each type.
///
/// Only instrumented actors are counted. The numbers are a few seconds old, or up to a minute old
/// if there are very many actors.
#[operation(
    get,
    "/api/v1/cluster/process-types",
    name = "process.types",
    target = all_nodes,
    gather = merge_types,
    timeout = "5s",
    without_cluster
)]
async fn list_types(context: NodeContext) -> Result<Vec<ProcessType>, OperationError> {
    Ok(ProcessTable::of(&context)?.types())
}
