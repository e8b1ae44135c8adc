//! `GET /api/v1/clusters/trace/export`

use arsenal_actors::trace::{ChromeEvent, ChromeTrace, Joined};
use arsenal_core::prelude::*;
use arsenal_node::Node;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::sessions::{JoinedSessions, NotedSessions, SessionChoice, SessionEvents};
use crate::traces::Encoded;

/// The events of several clusters in the Trace Event Format.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(extend("x-arsenal-document" = true))]
pub struct JoinedTraceFile {
    /// The events.
    pub trace_events: Vec<ChromeEvent>,
    /// The unit for the display of times.
    pub display_time_unit: String,
    /// The sessions from which the events come.
    pub metadata: JoinedSessions,
}

/// A [`JoinedTraceFile`] with the notes of its sessions, as it is sent.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct NotedTraceFile {
    trace_events: Vec<ChromeEvent>,
    display_time_unit: String,
    metadata: NotedSessions,
}

/// Exports the traces of several clusters for Perfetto and Chrome.
///
/// The tracing sessions are joined in one file.
#[operation(
    get,
    "/api/v1/clusters/trace/export",
    name = "clusters.export_trace",
    timeout = "30s",
    concurrency = 2,
    without_cluster
)]
pub async fn export_trace(
    context: NodeContext,
    /// The sessions to join.
    #[param(flatten)]
    choice: SessionChoice,
) -> Result<Encoded<JoinedTraceFile>, OperationError> {
    let SessionEvents { by_cluster, sessions, notes } = choice.read(&context).await?;
    let export = move || {
        let ChromeTrace { trace_events, display_time_unit, .. } = Joined::of(by_cluster).chrome();
        let metadata = NotedSessions { sessions, notes };
        Encoded::of_extended(&NotedTraceFile { trace_events, display_time_unit, metadata })
    };
    Node::of(&context)?.run_blocking(export).await?
}
