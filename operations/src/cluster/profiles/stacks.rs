//! `GET /api/v1/cluster/profiles/{id}/stacks`

use arsenal_core::prelude::*;
use arsenal_node::Node;
use arsenal_profiler::{Profiler, profile::Profile};

use crate::traces::Encoded;

/// Returns a whole profile as JSON, for `profile.import`.
///
/// The answer may be several megabytes long. `profile.inspect` shows only the top functions.
#[operation(
    get,
    "/api/v1/cluster/profiles/{id}/stacks",
    name = "profile.stacks",
    timeout = "15s",
    concurrency = 4,
    rehearse = rehearse,
    without_cluster
)]
pub async fn profile_stacks(
    context: NodeContext,
    /// The id of the profile.
    #[param(length(max = 200), values = "profile.list")]
    id: String,
) -> Result<Encoded<Profile>, OperationError> {
    let profile = Profiler::of(&context)?.read(&context, &id, None).await?;
    Node::of(&context)?.run_blocking(move || Encoded::new(&profile)).await?
}

/// Answers a dry run: checks that the profile exists.
async fn rehearse(context: NodeContext, id: String) -> Result<Vec<NodeName>, OperationError> {
    Profiler::of(&context)?.read(&context, &id, None).await?;
    Ok(Vec::new())
}
