//! `GET /api/v1/supervisors`

use arsenal_actors::process::{
    NodeRanking, Order, Pattern, ProcessKind, ProcessQuery, ProcessStatus, ProcessTable, SortKey,
    merge_rankings,
};
use arsenal_core::prelude::*;

/// Lists all supervisors.
///
/// The rows have the same format as in `process.list`. Sort by `children` to see the largest
/// supervisors, by `children_failed` to see those with the most failures below them, and by
/// `restarts` to see those that restart most often themselves. To see the tree below a supervisor,
/// use `supervisor.trees` with `root`.
#[operation(
    get,
    "/api/v1/supervisors",
    tag = "supervisor",
    target = all_nodes(node),
    gather = merge_rankings,
    timeout = "15s",
    concurrency = 8,
    without_cluster
)]
#[expect(clippy::too_many_arguments, reason = "each is a parameter of the request")]
pub async fn list_supervisors(
    context: NodeContext,
    /// Only supervisors on this node.
    #[expect(unused_variables, reason = "used by the target")]
    node: Option<NodeName>,
    /// Only supervisors with a matching name in Arsenal or in ractor: a substring, or the whole
    /// name with `*` as wildcard.
    #[param(length(max = 256))]
    name: Option<String>,
    /// Only actors of a matching type: a substring, or the whole name with `*` as wildcard.
    /// Case-sensitive.
    #[param(name = "type", length(max = 256))]
    actor_type: Option<String>,
    /// Only supervisors with this lifecycle status.
    status: Option<ProcessStatus>,
    /// Includes the internal actors of Arsenal and of ractor_cluster.
    #[param(default = false)]
    include_internal: bool,
    /// The metric to sort by. Without it, rows are sorted by node and start time.
    sort: Option<SortKey>,
    /// The sort order.
    order: Option<Order>,
    /// Maximum number of rows over all nodes.
    #[param(range(min = 1, max = 1000), default = 100)]
    limit: u32,
    /// The `next_cursor` of the previous page.
    cursor: Option<Cursor>,
) -> Result<NodeRanking, OperationError> {
    let query = ProcessQuery {
        kind: (!include_internal).then_some(ProcessKind::Supervisor),
        include_internal,
        name: name.as_deref().map(Pattern::new),
        actor_type: actor_type.as_deref().map(Pattern::new),
        status,
        has_children: true,
        sort,
        order: order.unwrap_or_default(),
        limit,
        ..ProcessQuery::default()
    };
    ProcessTable::of(&context)?.rank(query.page(cursor.as_ref())?).await
}
