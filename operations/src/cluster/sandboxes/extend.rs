//! `POST /api/v1/cluster/sandboxes/{id}/extend`

use arsenal_cluster::sandbox::{Sandbox, TIME_TO_LIVE_MAX, extend};
use arsenal_core::{error::Violation, prelude::*};

use super::{parse_id, rehearse_on_sandbox};

/// Sets a new time to live for a sandbox, counted from now.
#[operation(
    post,
    "/api/v1/cluster/sandboxes/{id}/extend",
    tag = "sandbox",
    partition = voters,
    timeout = "30s",
    idempotent,
    rehearse = rehearse
)]
pub async fn extend_sandbox(
    context: NodeContext,
    /// The id or the name of the sandbox.
    #[param(values = "sandbox.list")]
    id: String,
    /// Time from now until the sandbox is deleted, in seconds.
    #[param(range(min = 1, max = TIME_TO_LIVE_MAX), example = 3600)]
    time_to_live_s: Option<u32>,
    /// Keeps the sandbox until somebody deletes it, instead of for a limited time.
    #[param(default = false)]
    forever: bool,
) -> Result<Sandbox, OperationError> {
    check_lifetime(time_to_live_s, forever)?;
    extend(&context, &parse_id(&context, &id).await?, time_to_live_s).await
}

/// The dry run of [`extend_sandbox`].
async fn rehearse(
    context: NodeContext,
    id: String,
    time_to_live_s: Option<u32>,
    forever: bool,
) -> Result<Vec<NodeName>, OperationError> {
    check_lifetime(time_to_live_s, forever)?;
    rehearse_on_sandbox(context, id).await
}

/// Refuses a request that has both a time and `forever`, or neither.
fn check_lifetime(time_to_live_s: Option<u32>, forever: bool) -> Result<(), OperationError> {
    if forever == time_to_live_s.is_some() {
        let message = "give either a time to live or `forever`";
        return Err(OperationError::invalid_input([Violation::of_body("time_to_live_s", message)]));
    }
    Ok(())
}
