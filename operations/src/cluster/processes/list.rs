//! `GET /api/v1/cluster/processes`

use std::time::Duration;

use arsenal_actors::{
    operations::ensure_process_exists,
    process::{
        HealthStatus, NodeRanking, Order, Pattern, ProcessAddress, ProcessKind, ProcessQuery,
        ProcessStatus, ProcessTable, SortKey, merge_processes,
    },
};
use arsenal_core::prelude::*;

/// Lists actors, optionally sorted by a metric.
///
/// Without `sort`, rows are sorted by node and start time. With `sort`, each node selects its first
/// rows, and the response has the first rows of all nodes. Actors without a known value are omitted
/// unless `include_unranked` is set: for an actor that is not instrumented, only the number of
/// children is known. In each row, `rank` has the value and unit of the metric, and
/// `health.reasons` has the problems. `window_ms` sorts by the change of the metric:
/// `sort=handled&window_ms=1000` lists the busiest actors of one second. Entities come last, unless
/// their metric is above zero.
///
/// The cursor is the position of the last row, so actors that start or end do not shift other rows.
/// If actors end between two requests, a page may have fewer rows than `limit`, or none. Only the
/// last page has no `next_cursor`. An actor whose metric changes between two pages may appear twice
/// or not at all. This does not apply to ages, because they are sorted by the time at which they
/// began.
///
/// `total` and `totals_by_health` count all actors that match the filters, on every page and in
/// every order. On a node with more than 2,000 actors, the count of actors that are not
/// instrumented may be some seconds old.
#[operation(
    get,
    "/api/v1/cluster/processes",
    name = "process.list",
    target = all_nodes(node),
    gather = merge_processes,
    timeout = "15s",
    concurrency = 8,
    without_cluster
)]
#[expect(clippy::too_many_arguments, reason = "each is a parameter of the request")]
async fn rank_processes(
    context: NodeContext,
    /// Only actors of this node.
    #[expect(unused_variables, reason = "used by the target")]
    node: Option<NodeName>,
    /// Only actors of this kind. `internal` selects the actors of Arsenal and of ractor_cluster.
    kind: Option<ProcessKind>,
    /// Includes the internal actors of Arsenal and of ractor_cluster.
    #[param(default = false)]
    include_internal: bool,
    /// Only actors with a matching name in Arsenal or in ractor: a substring, or the whole name
    /// with `*` as wildcard.
    #[param(length(max = 256))]
    name: Option<String>,
    /// Only actors of a matching type: a substring, or the whole name with `*` as wildcard.
    /// Case-sensitive.
    #[param(name = "type", length(max = 256))]
    actor_type: Option<String>,
    /// Only actors with this lifecycle status.
    status: Option<ProcessStatus>,
    /// Only children of this actor, given by id, name or `name@node`.
    supervisor: Option<ProcessAddress>,
    /// Only instrumented actors (`true`), or only others (`false`).
    instrumented: Option<bool>,
    /// Only actors with this health; `health.reasons` explains it. Known for instrumented actors
    /// only.
    health: Option<HealthStatus>,
    /// The metric to sort by.
    sort: Option<SortKey>,
    /// The sort order.
    order: Option<Order>,
    /// Sorts by the change of the metric during a window of this length (the request takes as long,
    /// and rates are measured over the same window), in ms.
    #[param(range(min = 100, max = 10_000))]
    window_ms: Option<u32>,
    /// Maximum number of rows over all nodes.
    #[param(range(min = 1, max = 1000), default = 100)]
    limit: u32,
    /// The `next_cursor` of the previous page.
    cursor: Option<Cursor>,
    /// With `sort`, also lists the actors that lack the metric. They come last, together with the
    /// actors whose metric is zero; among these, unhealthy actors come first. This is the default
    /// in tables and for agents.
    #[param(default = false)]
    include_unranked: bool,
) -> Result<NodeRanking, OperationError> {
    // With a cursor, the first page has already checked the supervisor.
    if let Some(supervisor) = supervisor.as_ref().filter(|_| cursor.is_none()) {
        ensure_process_exists(&context, supervisor).await?;
    }
    let query = ProcessQuery {
        kind,
        include_internal,
        name: name.as_deref().map(Pattern::new),
        actor_type: actor_type.as_deref().map(Pattern::new),
        status,
        supervisor,
        instrumented,
        health,
        sort,
        order: order.unwrap_or_default(),
        window: window_ms.map(|window| Duration::from_millis(window.into())),
        limit,
        counts_totals: true,
        ..ProcessQuery::default()
    };
    ProcessTable::of(&context)?.rank_with(query.page(cursor.as_ref())?, include_unranked).await
}

/// Runs the operation `process.list` on this node.
#[expect(clippy::too_many_arguments, reason = "each is a parameter of the request")]
pub async fn list_processes(
    context: NodeContext,
    node: Option<NodeName>,
    kind: Option<ProcessKind>,
    include_internal: bool,
    name: Option<String>,
    actor_type: Option<String>,
    status: Option<ProcessStatus>,
    supervisor: Option<ProcessAddress>,
    instrumented: Option<bool>,
    health: Option<HealthStatus>,
    sort: Option<SortKey>,
    order: Option<Order>,
    window_ms: Option<u32>,
    limit: u32,
    cursor: Option<Cursor>,
) -> Result<NodeRanking, OperationError> {
    let include_unranked = false;
    rank_processes(
        context,
        node,
        kind,
        include_internal,
        name,
        actor_type,
        status,
        supervisor,
        instrumented,
        health,
        sort,
        order,
        window_ms,
        limit,
        cursor,
        include_unranked,
    )
    .await
}
