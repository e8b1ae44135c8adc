//! `GET /api/v1/cluster/logs`

use arsenal_actors::{
    logs::{LogFilter, LogShare, merge_lines},
    process::ProcessTable,
};
use arsenal_core::prelude::*;

/// Searches the recent log lines.
///
/// Each line has the actor, the message and the request that it belongs to. Lines are kept in
/// memory until newer lines displace them; `gaps` reports such losses. Warnings and errors are kept
/// separately, so other lines do not displace them.
#[operation(
    get,
    "/api/v1/cluster/logs",
    name = "log.search",
    target = all_nodes(node),
    gather = merge_lines,
    timeout = "5s",
    concurrency = 8,
    without_cluster,
)]
async fn search_logs(
    context: NodeContext,
    /// The lines that are wanted.
    #[param(flatten)]
    filter: LogFilter,
    /// Only lines of this node.
    #[expect(unused_variables, reason = "used by the target")]
    node: Option<NodeName>,
    /// Groups the lines by the log statement that wrote them, and shows the last line and the
    /// number of lines of each group.
    #[param(default = false)]
    grouped: bool,
    /// Maximum number of lines. The newest lines are shown.
    #[param(range(min = 1, max = 1000), default = 50)]
    limit: u16,
) -> Result<LogShare, OperationError> {
    ProcessTable::of(&context)?.search_log(filter, limit.into(), grouped).await
}
