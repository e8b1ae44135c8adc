//! `GET /api/v1/health/top`

use arsenal_actors::{
    findings::TopBy,
    process::{NodeRanking, ProcessTable, merge_processes},
};
use arsenal_core::prelude::*;
use arsenal_node::findings::Inspection;

/// Lists the ten busiest actors, or those with the fullest mailboxes.
///
/// The list is available for any moment of the last 15 minutes. For the current actors,
/// `process.list` has more sort orders and filters.
#[operation(
    get,
    "/api/v1/health/top",
    tag = "health",
    target = all_nodes,
    gather = merge_processes,
    timeout = "5s",
    without_cluster
)]
pub async fn top(
    context: NodeContext,
    /// The metric to sort by.
    #[param(default = TopBy::MailboxDepth)]
    by: TopBy,
    /// Shows the actors as they were at this time, at most 15 minutes ago, such as `5m` or
    /// `2027-01-05 09:30`. By default, the current actors.
    #[param(length(max = 40), example = "2026-11-24T09:00:00Z")]
    at: Option<String>,
) -> Result<NodeRanking, OperationError> {
    let Some(at) = at else { return ProcessTable::of(&context)?.rank(by.query()).await };
    let top: Option<Vec<(TopBy, NodeRanking)>> = Inspection::of(&context)?.moment(&at)?.get("top");
    let found = top.into_iter().flatten().find(|(order, _)| *order == by);
    found.map(|(_, ranking)| ranking).ok_or_else(OperationError::internal)
}
