//! `POST /api/v1/cluster/sandboxes/{id}/resume`

use arsenal_cluster::sandbox::{Sandbox, set_paused};
use arsenal_core::prelude::*;

use super::{parse_id, rehearse_on_sandbox};

/// Resumes the actors of a paused sandbox.
#[operation(
    post,
    "/api/v1/cluster/sandboxes/{id}/resume",
    tag = "sandbox",
    partition = voters,
    timeout = "30s",
    idempotent,
    rehearse = rehearse_on_sandbox
)]
pub async fn resume_sandbox(
    context: NodeContext,
    /// The id or the name of the sandbox.
    #[param(values = "sandbox.list")]
    id: String,
) -> Result<Sandbox, OperationError> {
    set_paused(&context, &parse_id(&context, &id).await?, false).await
}
