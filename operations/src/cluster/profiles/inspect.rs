//! `GET /api/v1/cluster/profiles/{id}`

use arsenal_core::prelude::*;
use arsenal_node::Node;
use arsenal_profiler::{
    Profiler,
    profile::{ProfileReport, ProfileView},
};

/// Shows the top actors and functions of a profile.
#[operation(
    get,
    "/api/v1/cluster/profiles/{id}",
    tag = "profile",
    timeout = "15s",
    concurrency = 8,
    rehearse = rehearse,
    without_cluster
)]
pub async fn inspect_profile(
    context: NodeContext,
    /// The id of the profile.
    #[param(length(max = 200), values = "profile.list")]
    id: String,
    /// Only the stacks of this node.
    of_node: Option<NodeName>,
    /// The options for the tables.
    #[param(flatten)]
    view: ProfileView,
) -> Result<ProfileReport, OperationError> {
    let profile = Profiler::of(&context)?.read(&context, &id, of_node).await?;
    Node::of(&context)?.run_blocking(move || profile.report(view)).await
}

/// Answers a dry run: checks that the profile exists, and has stacks of the node.
async fn rehearse(
    context: NodeContext,
    id: String,
    of_node: Option<NodeName>,
    _view: ProfileView,
) -> Result<Vec<NodeName>, OperationError> {
    Profiler::of(&context)?.read(&context, &id, of_node).await?;
    Ok(Vec::new())
}
