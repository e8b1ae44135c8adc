//! `GET /api/v1/cluster/logs/events`

use arsenal_actors::{
    logs::{LogFilter, LogLine},
    process::ProcessTable,
};
use arsenal_core::prelude::*;
use futures_util::{Stream, StreamExt as _};

/// Streams log lines as they are written.
///
/// Lines are skipped if more than 500 are written in a quarter of a second, or if the client reads
/// too slowly. A line with `missed` then reports the gap.
#[operation(
    get,
    "/api/v1/cluster/logs/events",
    name = "log.follow",
    target = all_nodes(node),
    stream,
    without_cluster,
)]
async fn follow_logs(
    context: NodeContext,
    /// The lines that are wanted.
    #[param(flatten)]
    filter: LogFilter,
    /// Only lines of this node.
    #[expect(unused_variables, reason = "used by the target")]
    node: Option<NodeName>,
    /// Number of past lines of each node to send first. Ignored if the request has a
    /// `Last-Event-ID`.
    #[param(range(max = 1000), default = 10)]
    replay: u16,
) -> Result<impl Stream<Item = Result<Event<LogLine>, OperationError>>, OperationError> {
    Ok(ProcessTable::of(&context)?
        .follow_log(filter, replay.into(), context.last_event_id())?
        .map(Ok))
}
