//! `POST /api/v1/cluster/profile-imports`

use arsenal_core::prelude::*;
use arsenal_profiler::{
    Profiler,
    profile::{Frame, Profile, ProfileStack, ProfileSummary},
};

/// Keeps a profile that `profile.stacks` has returned, under a new id.
///
/// So a profile from before a restart, or from another cluster, can be the baseline of a comparison.
#[operation(
    post,
    "/api/v1/cluster/profile-imports",
    name = "profile.import",
    status = 201,
    partition = any,
    timeout = "15s",
    body_limit = "16MiB",
    concurrency = 2
)]
pub async fn import_profile(
    context: NodeContext,
    /// Its description.
    summary: ProfileSummary,
    /// The frames of all stacks, each once.
    frames: Vec<Frame>,
    /// The stacks.
    stacks: Vec<ProfileStack>,
) -> Result<ProfileSummary, OperationError> {
    Profiler::of(&context)?.import(Profile { summary, frames, stacks }).await
}
