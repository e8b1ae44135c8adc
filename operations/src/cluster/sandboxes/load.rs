//! `/api/v1/cluster/sandboxes/{id}/load`

use arsenal_cluster::sandbox::{LoadRequest, RunReport, start_load, stop_load};
use arsenal_core::prelude::*;

use super::{parse_id, rehearse_on_sandbox};

/// Starts a load of test messages on the actors of a sandbox.
///
/// The response is the first report. `sandbox.report` has the latencies and failures, and compares
/// runs. Each node sends to its own actors, and keeps to the rate whether they reply or not.
#[operation(
    post,
    "/api/v1/cluster/sandboxes/{id}/load",
    tag = "sandbox",
    partition = any,
    status = 201,
    rehearse = rehearse_load
)]
pub async fn load_sandbox(
    context: NodeContext,
    /// The id or the name of the sandbox.
    #[param(values = "sandbox.list")]
    id: String,
    /// The messages.
    #[param(flatten)]
    load: LoadRequest,
) -> Result<RunReport, OperationError> {
    start_load(&context, &parse_id(&context, &id).await?, load).await
}

/// The dry run of [`load_sandbox`].
async fn rehearse_load(
    context: NodeContext,
    id: String,
    _load: LoadRequest,
) -> Result<Vec<NodeName>, OperationError> {
    rehearse_on_sandbox(context, id).await
}

/// Stops all loads on a sandbox.
///
/// The response is the report of the last load.
#[operation(
    delete,
    "/api/v1/cluster/sandboxes/{id}/load",
    name = "sandbox.stop_load",
    partition = any,
    rehearse = rehearse_on_sandbox
)]
pub async fn stop_load_on_sandbox(
    context: NodeContext,
    /// The id or the name of the sandbox.
    #[param(values = "sandbox.list")]
    id: String,
) -> Result<RunReport, OperationError> {
    stop_load(&context, &parse_id(&context, &id).await?).await
}
