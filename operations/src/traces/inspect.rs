//! `GET /api/v1/traces/{id}`

use arsenal_actors::trace::{SessionId, TraceEvents};
use arsenal_core::prelude::*;
use arsenal_node::Node;

use super::{Encoded, reading::read};

/// Maximum number of events in one response, over all nodes.
const EVENTS_SHOWN_MAX: u32 = 10_000;

/// Shows a tracing session with all its events, in order.
///
/// The events of one node are in the order of their numbers. No message is received before it was
/// sent, even if the clocks of the nodes differ. The session may still be running.
#[operation(
    get,
    "/api/v1/traces/{id}",
    tag = "trace",
    timeout = "15s",
    concurrency = 8,
    without_cluster
)]
pub async fn inspect_trace(
    context: NodeContext,
    /// The session.
    id: SessionId,
    /// Maximum number of events over all nodes. Contains the first events of each node, distributed
    /// as evenly as possible.
    #[param(range(min = 0, max = EVENTS_SHOWN_MAX), default = 1_000)]
    limit: u32,
) -> Result<Encoded<TraceEvents>, OperationError> {
    let read = read(&context, id, limit).await?;
    Node::of(&context)?.run_blocking(move || Encoded::new(&read.ordered())).await?
}
