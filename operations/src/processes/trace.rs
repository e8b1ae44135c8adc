//! `POST /api/v1/processes/{pid}/trace`

use arsenal_actors::{
    process::{ProcessAddress, ProcessTable},
    trace::Traced,
};
use arsenal_core::prelude::*;

use crate::traces::{TraceOnNodes, TraceOptions, start_from};

/// Traces the messages of an actor.
///
/// Records each message that the actor receives, its waiting time, the result of its handler, and
/// the messages that the handler sends. With `follow`, each received message begins a request (or
/// continues the request of its `traceparent`), and all messages that result from it are traced on
/// all nodes. The session then runs on all nodes, otherwise only on the node of the actor. The
/// session ends on each node when its time is over, when it has its maximum number of events, or on
/// `trace.delete`. Follow it with `trace.events`, and read it with `trace.inspect`. Without
/// `follow`, the session also ends with its actor: a restarted actor is a new actor.
///
/// Up to 8 sessions can follow the same request. If a session is full on one node, that node
/// records no further events for it, but the nodes that the request reaches later do.
///
/// An actor that is not instrumented is refused (409), and so are Arsenal's internal actors (403).
/// Protected actors can be traced, because tracing changes nothing.
#[operation(
    post,
    "/api/v1/processes/{pid}/trace",
    tag = "process",
    target = owner(pid),
    status = 201,
    partition = any,
    without_cluster
)]
pub async fn trace_process(
    context: NodeContext,
    /// The id or name of the actor; `name@node` if several nodes have the name.
    pid: ProcessAddress,
    /// Also traces the messages that result from the received ones, on all nodes.
    #[param(default = false)]
    follow: bool,
    /// The limits and filters of the session.
    #[param(flatten)]
    options: TraceOptions,
) -> Result<TraceOnNodes, OperationError> {
    let pid = ProcessTable::of(&context)?.identify(&pid)?;
    start_from(&context, Traced::Process { pid, follow }, options).await
}
