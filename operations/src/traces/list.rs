//! `GET /api/v1/traces`

use arsenal_actors::{
    operations::traces,
    trace::{SessionShare, merge_sessions},
};
use arsenal_core::prelude::*;

/// Lists all tracing sessions, newest first.
///
/// Lists running sessions, and those that ended less than ten minutes ago. A node runs at most 8
/// sessions at a time. It keeps the last 16 ended sessions, and fewer if new sessions need the
/// space.
#[operation(
    get,
    "/api/v1/traces",
    tag = "trace",
    target = all_nodes,
    gather = merge_sessions,
    without_cluster
)]
pub async fn list_traces(context: NodeContext) -> Result<Vec<SessionShare>, OperationError> {
    Ok(traces(&context)?.list())
}
