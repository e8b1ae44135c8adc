//! `POST /api/v1/cluster/profile-imports`

use arsenal_core::prelude::*;
use arsenal_profiler::{
    Profiler,
    profile::{Frame, Profile, ProfileStack, ProfileSummary},
};

/// Imports a profile from the JSON that `profile.stacks` returns.
///
/// The profile gets a new id. A profile from before a restart, or from another cluster, can then be
/// the baseline of a comparison. The files of `profile.export` (SVG, folded stacks and pprof)
/// cannot be imported.
#[operation(
    post,
    "/api/v1/cluster/profile-imports",
    name = "profile.import",
    status = 201,
    partition = any,
    timeout = "15s",
    body_limit = "16MiB",
    concurrency = 2,
    rehearse = rehearse,
    without_cluster
)]
pub async fn import_profile(
    context: NodeContext,
    /// The description of the profile.
    summary: ProfileSummary,
    /// The frames of all stacks. Stacks refer to them by index.
    frames: Vec<Frame>,
    /// The stacks, each with its value.
    stacks: Vec<ProfileStack>,
) -> Result<ProfileSummary, OperationError> {
    Profiler::of(&context)?.import(Profile { summary, frames, stacks }).await
}

/// Answers a dry run: checks the profile, and does not keep it.
async fn rehearse(
    context: NodeContext,
    summary: ProfileSummary,
    frames: Vec<Frame>,
    stacks: Vec<ProfileStack>,
) -> Result<Vec<NodeName>, OperationError> {
    Profiler::of(&context)?.rehearse_import(Profile { summary, frames, stacks }).await?;
    Ok(Vec::new())
}
