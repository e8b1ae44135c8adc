//! `GET /api/v1/cluster/profiles`

use arsenal_core::{lean::SharedSort as _, prelude::*};
use arsenal_profiler::{Profiler, profile::ProfileSummary};

/// Lists the stored profiles, the newest first.
#[operation(get, "/api/v1/cluster/profiles", tag = "profile", target = all_nodes, gather = newest_first, without_cluster)]
pub async fn list_profiles(context: NodeContext) -> Result<Vec<ProfileSummary>, OperationError> {
    Ok(Profiler::of(&context)?.list())
}

/// Joins the lists of all nodes. Times in RFC 3339 with the zone `Z` sort as text.
fn newest_first(answers: Vec<NodeAnswer<Vec<ProfileSummary>>>) -> Vec<ProfileSummary> {
    let mut summaries: Vec<ProfileSummary> =
        answers.into_iter().flat_map(|node| node.answer).collect();
    summaries.shared_sort_by(|left, right| right.started_at.cmp(&left.started_at));
    summaries
}
