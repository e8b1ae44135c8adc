//! `POST /api/v1/cluster/sandboxes/{id}/pause`

use arsenal_cluster::sandbox::{Sandbox, set_paused};
use arsenal_core::prelude::*;

use super::{parse_id, rehearse_on_sandbox};

/// Pauses all actors of a sandbox.
///
/// Messages wait until `sandbox.resume`. Only instrumented actors can be paused; `not_paused` in
/// the reports counts the others.
#[operation(
    post,
    "/api/v1/cluster/sandboxes/{id}/pause",
    tag = "sandbox",
    partition = voters,
    timeout = "30s",
    idempotent,
    rehearse = rehearse_on_sandbox
)]
pub async fn pause_sandbox(
    context: NodeContext,
    /// The id or the name of the sandbox.
    #[param(values = "sandbox.list")]
    id: String,
) -> Result<Sandbox, OperationError> {
    set_paused(&context, &parse_id(&context, &id).await?, true).await
}
