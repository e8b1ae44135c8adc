//! `/api/v1/traces/{id}/shares…`: the shares of a session, one on each node. Used between nodes.

use arsenal_actors::{
    operations::{start_trace, traces},
    process::ProcessTable,
    trace::{SessionId, SessionShare, ShareEvents, Traced},
};
use arsenal_core::prelude::*;

use super::TraceOptions;

/// Maximum number of events per response of a node, if they fit into one frame.
pub(super) const PAGE_MAX: u32 = 1_000;

/// Starts a tracing session on every node.
///
/// Used between nodes. To trace messages, use `trace.create` or `process.trace`. A node refuses the
/// request (409) if it has another session with this id, or if this session has already ended
/// there.
#[operation(
    post,
    "/api/v1/traces/{id}/shares",
    tag = "trace",
    target = all_nodes,
    gather = of_all,
    partition = any,
    internal,
    call -> Vec<SessionShare>,
    without_cluster
)]
pub async fn start_shares(
    context: NodeContext,
    /// The id of the tracing session.
    id: SessionId,
    /// The actors whose messages are traced.
    on: Traced,
    /// The limits and filters of the session.
    #[param(flatten)]
    options: TraceOptions,
) -> Result<SessionShare, OperationError> {
    start_trace(ProcessTable::of(&context)?, traces(&context)?, options.plan(id, on)).await
}

fn of_all(answers: Vec<NodeAnswer<SessionShare>>) -> Vec<SessionShare> {
    answers.into_iter().map(|answer| answer.answer).collect()
}

/// Returns the shares of a tracing session on all nodes.
///
/// Used between nodes. To see a session with its events, use `trace.inspect`.
#[operation(
    get,
    "/api/v1/traces/{id}/shares",
    tag = "trace",
    target = all_nodes,
    gather = of_some,
    internal,
    call -> Vec<SessionShare>,
    without_cluster
)]
pub async fn find_shares(
    context: NodeContext,
    /// The id of the tracing session.
    id: SessionId,
) -> Result<Option<SessionShare>, OperationError> {
    Ok(traces(&context)?.find(id))
}

/// Stops a tracing session on every node that has it.
///
/// Used between nodes. To stop a session, use `trace.delete`.
#[operation(
    delete,
    "/api/v1/traces/{id}/shares",
    tag = "trace",
    target = all_nodes,
    gather = of_some,
    partition = any,
    internal,
    call -> Vec<SessionShare>,
    without_cluster
)]
pub async fn end_shares(
    context: NodeContext,
    /// The id of the tracing session.
    id: SessionId,
) -> Result<Option<SessionShare>, OperationError> {
    Ok(traces(&context)?.end(id))
}

fn of_some(answers: Vec<NodeAnswer<Option<SessionShare>>>) -> Vec<SessionShare> {
    answers.into_iter().filter_map(|answer| answer.answer).collect()
}

/// Returns the events of a tracing session on one node.
///
/// Used between nodes. To read the events of all nodes in order, use `trace.inspect`.
#[operation(
    get,
    "/api/v1/traces/{id}/shares/{node}",
    tag = "trace",
    target = node(node),
    internal,
    call,
    without_cluster
)]
pub async fn read_share(
    context: NodeContext,
    /// The id of the tracing session.
    id: SessionId,
    /// The node.
    #[expect(unused_variables, reason = "used by the target")]
    node: NodeName,
    /// The number of the last event that the caller already has.
    #[param(default = 0)]
    after: u64,
    /// Maximum number of events.
    #[param(range(min = 0, max = PAGE_MAX), default = PAGE_MAX)]
    limit: u32,
) -> Result<ShareEvents, OperationError> {
    let limit = usize::try_from(limit).unwrap_or(usize::MAX);
    traces(&context)?.events(id, after, limit)
}
