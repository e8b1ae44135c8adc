//! The operation `GET /api/v1/cluster/failures`, which lists the recent failures of processes.

use arsenal_core::prelude::*;

use crate::process::{
    self, FailureQuery, NodeRanking, Pattern, ProcessTable, merge_rankings, open::ProcessFailure,
};

/// Lists the recent failures of actors, newest first.
///
/// Each row has the error message, and the source location of a panic. A node keeps the last 1,000 failures of
/// instrumented actors since its start. An actor that is restarted repeatedly appears once per failure. To find the
/// running actors with the most restarts, sort `process.list` by `restarts`.
#[operation(
    get,
    "/api/v1/cluster/failures",
    name = "process.failures",
    target = all_nodes(node),
    gather = merge_rankings,
    call -> Page<ProcessFailure>,
    without_cluster
)]
#[expect(clippy::too_many_arguments, reason = "each is a parameter of the request")]
pub(super) async fn list_failures(
    context: NodeContext,
    /// Only failures on this node.
    #[expect(unused_variables, reason = "used by the target")]
    node: Option<NodeName>,
    /// Only actors with a matching name in Arsenal: a substring, or the whole name with `*` as wildcard.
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
    /// Shows equal failures on a node as one row, with a count. This is the default in tables and for agents.
    #[param(default = false)]
    grouped: bool,
) -> Result<NodeRanking<ProcessFailure>, OperationError> {
    let query = query(name.as_deref(), actor_type.as_deref(), limit).page(cursor.as_ref())?;
    ProcessTable::of(&context)?.list_failures(query, grouped).await
}

/// Runs the operation `process.failures` on this node.
#[expect(clippy::too_many_arguments, reason = "each is a parameter of the request")]
pub async fn process_failures(
    context: NodeContext,
    _node: Option<NodeName>,
    name: Option<String>,
    actor_type: Option<String>,
    limit: u32,
    cursor: Option<Cursor>,
) -> Result<NodeRanking<process::ProcessFailure>, OperationError> {
    let query = query(name.as_deref(), actor_type.as_deref(), limit).page(cursor.as_ref())?;
    ProcessTable::of(&context)?.failures(query).await
}

fn query(name: Option<&str>, actor_type: Option<&str>, limit: u32) -> FailureQuery {
    FailureQuery {
        name: name.map(Pattern::new),
        actor_type: actor_type.map(Pattern::new),
        limit,
        ..FailureQuery::default()
    }
}
