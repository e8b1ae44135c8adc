//! `GET /api/v1/traces/{id}`

use std::mem::take;

use arsenal_actors::trace::{SessionId, TraceEvents, TracedHandler, summarize};
use arsenal_core::prelude::*;
use arsenal_node::Node;
use schemars::JsonSchema;
use serde::Serialize;

use super::{Encoded, reading::read};

/// Maximum number of events in one response, over all nodes.
const EVENTS_SHOWN_MAX: u32 = 10_000;

/// A session with its events.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "TraceEvents")]
struct WithSummary {
    #[serde(flatten)]
    read: TraceEvents,
    /// A summary of the events by handler and sender, if it was requested. `events` is then empty.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    summary: Option<Vec<TracedHandler>>,
}

/// Shows a tracing session with all its events, in order.
///
/// The events of one node are in the order of their numbers. No message is received before it was
/// sent, even if the clocks of the nodes differ. The session may still be running.
#[operation(
    get,
    "/api/v1/traces/{id}",
    name = "trace.inspect",
    timeout = "15s",
    concurrency = 8,
    without_cluster
)]
async fn show_trace(
    context: NodeContext,
    /// The id of the tracing session.
    id: SessionId,
    /// Maximum number of events over all nodes. The response has the first events of each node,
    /// distributed as evenly as possible.
    #[param(range(min = 0, max = EVENTS_SHOWN_MAX), default = 1_000)]
    limit: u32,
    /// Summarizes the events by handler instead of listing them. This is the default in tables and
    /// for agents.
    #[param(default = false)]
    summary: bool,
) -> Result<Encoded<WithSummary>, OperationError> {
    let read = read(&context, id, limit).await?;
    let encode = move || {
        let mut read = read.ordered();
        let summary = summary.then(|| summarize(&take(&mut read.events)));
        Encoded::new(&WithSummary { read, summary })
    };
    Node::of(&context)?.run_blocking(encode).await?
}

/// Runs the operation `trace.inspect`, without a summary.
pub async fn inspect_trace(
    context: NodeContext,
    id: SessionId,
    limit: u32,
) -> Result<Encoded<TraceEvents>, OperationError> {
    let read = read(&context, id, limit).await?;
    Node::of(&context)?.run_blocking(move || Encoded::new(&read.ordered())).await?
}
