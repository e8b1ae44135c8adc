//! `POST /api/v1/clusters/profiles`

use arsenal_core::prelude::*;
use arsenal_fleet::BuiltInRead;
use arsenal_node::Node;
use arsenal_profiler::{
    Profiler,
    profile::{Profile, ProfileSummary},
};
use futures_util::future::try_join_all;
use serde_json::json;

use super::selection::ClusterSelection;

/// Merges the profiles of several clusters into one profile.
///
/// This node keeps the merged profile. Each stack begins with its cluster. The other clusters are
/// only read.
#[operation(post, "/api/v1/clusters/profiles", name = "clusters.merge_profiles", status = 201, partition = any, timeout = "30s", concurrency = 2, rehearse = rehearse, without_cluster)]
pub async fn merge_profiles(
    context: NodeContext,
    /// The profiles as `cluster/id`, or `cluster` for its newest recording. By default, the newest recording of each
    /// cluster.
    #[param(length(min = 1, max = 64), items(length(max = 300)))]
    profiles: Option<Vec<String>>,
    /// A title that identifies the merged profile in lists.
    #[param(length(min = 1, max = 100))]
    title: Option<String>,
) -> Result<ProfileSummary, OperationError> {
    let merged = merged_profile(&context, profiles, title).await?;
    Profiler::of(&context)?.import(merged).await
}

/// Reads and merges the profiles as the operation does, but keeps nothing.
async fn rehearse(
    context: NodeContext,
    profiles: Option<Vec<String>>,
    title: Option<String>,
) -> Result<Vec<NodeName>, OperationError> {
    let merged = merged_profile(&context, profiles, title).await?;
    Profiler::of(&context)?.rehearse_import(merged).await?;
    Ok(Vec::new())
}

/// Reads the selected profile of each cluster, and merges the profiles.
async fn merged_profile(
    context: &NodeContext,
    profiles: Option<Vec<String>>,
    title: Option<String>,
) -> Result<Profile, OperationError> {
    let selections = ClusterSelection::parse_all(context, profiles)?;
    let profiles = try_join_all(selections.iter().map(read_profile)).await?;
    let mut by_cluster = Vec::new();
    let mut notes = Vec::new();
    for (selection, profile) in selections.into_iter().zip(profiles) {
        match profile {
            Some(profile) => by_cluster.push((selection.reader.name, profile)),
            None => notes.push(selection.note_of_omission("profile")),
        }
    }
    let merge = move || Profile::of_clusters(&by_cluster, title);
    let mut merged = Node::of(context)?.run_blocking(merge).await??;
    merged.summary.notes.extend(notes);
    Ok(merged)
}

/// Returns the selected profile of a cluster; `None` if the cluster is left out.
async fn read_profile(selection: &ClusterSelection) -> Result<Option<Profile>, OperationError> {
    let Some(id) = selection.id(BuiltInRead::PROFILE_LIST).await? else { return Ok(None) };
    let profile = selection.reader.read(BuiltInRead::PROFILE_STACKS, json!({ "id": id })).await?;
    Ok(Some(profile))
}
