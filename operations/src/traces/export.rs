//! `GET /api/v1/traces/{id}/export`

use arsenal_actors::trace::{
    ChromeEvent, ChromeMetadata, ChromeTrace, EVENTS_MAX, SessionId, TraceEvent, TraceEvents,
    TraceSession, chrome,
};
use arsenal_core::{answer::Shortfall, error::Failure, prelude::*};
use arsenal_node::Node;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{
    Encoded,
    reading::{Read, read},
};

/// Maximum number of events in a file, over all nodes: as many as one node can have. Reading,
/// ordering and writing them takes about 200 MB.
const EVENTS_EXPORTED_MAX: u32 = EVENTS_MAX;

/// The file format of an exported trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum TraceFormat {
    /// The format of `trace.inspect`.
    Json,
    /// The Trace Event Format, for <https://ui.perfetto.dev> and `chrome://tracing`. Nodes are
    /// shown as processes, actors as threads, handlers as slices and messages as arrows.
    Chrome,
}

/// A trace as a file.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(untagged)]
#[schemars(with = "TraceFile")]
pub enum TraceExport {
    /// The result of `format=chrome`.
    Chrome(ChromeTrace),
    /// The result of `format=json`.
    Json(Box<TraceEvents>),
}

/// A trace as a file. With `format=json`, it has `session`, `events`, `omitted` and `failures`;
/// with `format=chrome`, it has the other fields.
// The OpenAPI document has one object for both formats, because generated clients cannot
// distinguish two.
#[derive(JsonSchema)]
#[schemars(rename = "TraceExport", rename_all = "camelCase", extend("x-arsenal-document" = true))]
#[expect(dead_code, reason = "only the OpenAPI document uses it")]
struct TraceFile {
    /// The session.
    #[schemars(skip_serializing_if = "Option::is_none")]
    session: Option<TraceSession>,
    /// The events of all nodes that responded, in order.
    #[schemars(skip_serializing_if = "Option::is_none")]
    events: Option<Vec<TraceEvent>>,
    /// Number of events that are missing from the list.
    #[schemars(skip_serializing_if = "Option::is_none")]
    omitted: Option<u64>,
    /// The nodes that did not respond, or not completely.
    #[schemars(skip_serializing_if = "Option::is_none")]
    #[schemars(transform = Shortfall::Unanswered)]
    failures: Option<Vec<Failure>>,
    /// The events.
    #[schemars(skip_serializing_if = "Option::is_none")]
    trace_events: Option<Vec<ChromeEvent>>,
    /// The unit for the display of times.
    #[schemars(skip_serializing_if = "Option::is_none")]
    display_time_unit: Option<String>,
    /// Further data about the trace.
    #[schemars(skip_serializing_if = "Option::is_none")]
    metadata: Option<ChromeMetadata>,
}

/// Exports a trace as a file for programs, or for Perfetto and Chrome.
///
/// Missing data is listed in the file: in `failures`, or in the `failures` of its `metadata`.
#[operation(
    get,
    "/api/v1/traces/{id}/export",
    tag = "trace",
    timeout = "30s",
    concurrency = 2,
    without_cluster
)]
pub async fn export_trace(
    context: NodeContext,
    /// The id of the tracing session.
    id: SessionId,
    /// The file format.
    format: Option<TraceFormat>,
    /// Maximum number of events over all nodes. The file has the first events of each node,
    /// distributed as evenly as possible.
    #[param(range(min = 0, max = EVENTS_EXPORTED_MAX), default = EVENTS_EXPORTED_MAX)]
    limit: u32,
) -> Result<Encoded<TraceExport>, OperationError> {
    let read = read(&context, id, limit).await?;
    let format = format.unwrap_or(TraceFormat::Json);
    Node::of(&context)?.run_blocking(move || Encoded::new(&written(read, format))).await?
}

fn written(read: Read, format: TraceFormat) -> TraceExport {
    let events = read.ordered();
    match format {
        TraceFormat::Json => TraceExport::Json(Box::new(events)),
        TraceFormat::Chrome => {
            let drawn = chrome(&events.events);
            TraceExport::Chrome(ChromeTrace { metadata: Some(events.into()), ..drawn })
        }
    }
}
