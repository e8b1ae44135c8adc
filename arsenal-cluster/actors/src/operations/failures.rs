//! The operation `GET /api/v1/cluster/failures`, which lists the recent failures of processes.

use arsenal_core::prelude::*;

use crate::process::{
    FailureQuery, NodeRanking, Pattern, ProcessFailure, ProcessTable, merge_rankings,
};

/// Lists all recent process failures, newest first.
///
/// Each row has the error message, and the source location of a panic. A node keeps the last 1,000
/// failures of instrumented processes since its start. A process that is restarted repeatedly
/// appears once per failure; `/api/v1/cluster/processes?sort=restarts` lists the running processes
/// with the most restarts.
#[operation(
    get,
    "/api/v1/cluster/failures",
    tag = "process",
    target = all_nodes(node),
    gather = merge_rankings,
    call -> Page<ProcessFailure>,
    without_cluster
)]
#[expect(clippy::too_many_arguments, reason = "each is a parameter of the request")]
pub async fn process_failures(
    context: NodeContext,
    /// Only failures on this node.
    #[expect(unused_variables, reason = "used by the target")]
    node: Option<NodeName>,
    /// Only processes with a matching name in Arsenal: a substring, or the whole name with `*` as
    /// wildcard.
    #[param(length(max = 256))]
    name: Option<String>,
    /// Only actors of a matching type: a substring, or the whole name with `*` as wildcard.
    #[param(name = "type", length(max = 256))]
    actor_type: Option<String>,
    /// Maximum number of rows over all nodes.
    #[param(range(min = 1, max = 1000), default = 100)]
    limit: u32,
    /// The `next_cursor` of the previous page.
    cursor: Option<Cursor>,
) -> Result<NodeRanking<ProcessFailure>, OperationError> {
    let query = FailureQuery {
        name: name.as_deref().map(Pattern::new),
        actor_type: actor_type.as_deref().map(Pattern::new),
        limit,
        ..FailureQuery::default()
    };
    ProcessTable::of(&context)?.failures(query.page(cursor.as_ref())?).await
}
