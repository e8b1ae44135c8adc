//! `POST /api/v1/cluster/profiles`

use arsenal_core::prelude::*;
use arsenal_node::Node;
use arsenal_profiler::{
    ProfilePlan, Profiler,
    profile::{FUNCTIONS_SHOWN, ProfileReport, ProfileView},
};

/// Records a profile of CPU time, waits or allocations.
///
/// The response lists the top functions. Each stack begins with its node, the type of its actor and
/// the message. A node that cannot take the profile, or that stops meanwhile, is listed under
/// `failures`. The node that receives the request keeps its last 16 profiles in memory.
#[operation(
    post,
    "/api/v1/cluster/profiles",
    tag = "profile",
    long,
    timeout = "4m",
    concurrency = 4,
    partition = any,
    rehearse = rehearse,
    without_cluster
)]
pub async fn create_profile(
    context: NodeContext,
    /// The quantity, the time and the work to record.
    #[param(flatten)]
    plan: ProfilePlan,
    /// Only these nodes; by default, all.
    #[param(length(min = 1, max = 1000))]
    nodes: Option<Vec<NodeName>>,
    /// A title that identifies the profile in lists, such as `before the fix`.
    #[param(length(min = 1, max = 100))]
    title: Option<String>,
) -> Result<ProfileReport, OperationError> {
    let profile = Profiler::of(&context)?.create(&context, plan, nodes, title).await?;
    let view = ProfileView { own_code: false, limit: FUNCTIONS_SHOWN };
    Node::of(&context)?.run_blocking(move || profile.report(view)).await
}

/// Answers a dry run with the nodes that would record, after each has said whether it can.
async fn rehearse(
    context: NodeContext,
    plan: ProfilePlan,
    nodes: Option<Vec<NodeName>>,
    _title: Option<String>,
) -> Result<Vec<NodeName>, OperationError> {
    Profiler::of(&context)?.rehearse_create(&context, &plan, nodes).await
}
