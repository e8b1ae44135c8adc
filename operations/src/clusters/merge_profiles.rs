//! `POST /api/v1/clusters/profiles`

use arsenal_core::prelude::*;
use arsenal_node::Node;
use arsenal_profiler::{
    Profiler,
    profile::{Profile, ProfileSummary},
};
use futures_util::future::try_join_all;
use serde_json::json;

use super::chosen::Chosen;

/// Merges profiles of several clusters into one, which this node keeps.
///
/// Each stack begins with its cluster. The other clusters are only read.
#[operation(post, "/api/v1/clusters/profiles", name = "clusters.merge_profiles", status = 201, partition = any, timeout = "30s", concurrency = 2)]
pub async fn merge_profiles(
    context: NodeContext,
    /// The profiles as `cluster/id`, or `cluster` for its newest recording. By default, the newest of each cluster.
    #[param(length(min = 1, max = 64), items(length(max = 300)))]
    profiles: Option<Vec<String>>,
    /// A title for lists.
    #[param(length(min = 1, max = 100))]
    title: Option<String>,
) -> Result<ProfileSummary, OperationError> {
    let parts = try_join_all(Chosen::all(&context, profiles)?.into_iter().map(read)).await?;
    let parts: Vec<_> = parts.into_iter().flatten().collect();
    let merged =
        Node::of(&context)?.run_blocking(move || Profile::of_clusters(&parts, title)).await??;
    Profiler::of(&context)?.import(merged).await
}

async fn read(chosen: Chosen) -> Result<Option<(String, Profile)>, OperationError> {
    let Some(id) = chosen.id("profile.list").await? else { return Ok(None) };
    let profile = chosen.source.read("profile.stacks", json!({ "id": id })).await?;
    Ok(Some((chosen.source.name, profile)))
}
