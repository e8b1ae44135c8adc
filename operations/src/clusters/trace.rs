//! `GET /api/v1/clusters/trace`

use arsenal_actors::trace::{Joined, TraceEvent};
use arsenal_core::{answer::columns, prelude::*};
use arsenal_node::Node;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

pub use super::sessions::{JoinedSession, JoinedSessions, SessionChoice};
use super::sessions::{NotedSessions, SessionEvents};
use crate::traces::Encoded;

/// The events of several clusters.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct JoinedTrace {
    /// The events in the order of their times, which are converted to the clock of this cluster.
    pub events: Vec<JoinedEvent>,
    /// The sessions from which the events come.
    #[serde(flatten)]
    pub about: JoinedSessions,
}

/// A [`JoinedTrace`] with the notes of its sessions, as it is sent.
#[derive(Serialize)]
struct NotedTrace {
    events: Vec<JoinedEvent>,
    #[serde(flatten)]
    about: NotedSessions,
}

/// An event with its cluster.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["at", "cluster", "node", "kind", "message", "duration_us", "type", "pid", "error"]))]
pub struct JoinedEvent {
    /// The name of the cluster.
    pub cluster: String,
    /// The event.
    #[serde(flatten)]
    pub event: TraceEvent,
}

/// Shows the tracing sessions of several clusters as one trace.
///
/// If a handler has called another cluster with its `traceparent`, the message there appears as
/// sent by that handler.
#[operation(
    get,
    "/api/v1/clusters/trace",
    name = "clusters.trace",
    timeout = "30s",
    concurrency = 4,
    without_cluster
)]
pub async fn trace(
    context: NodeContext,
    /// The sessions to join.
    #[param(flatten)]
    choice: SessionChoice,
) -> Result<Encoded<JoinedTrace>, OperationError> {
    let SessionEvents { by_cluster, sessions, notes } = choice.read(&context).await?;
    let join = move || {
        let events = Joined::of(by_cluster)
            .into_events()
            .map(|(cluster, event)| JoinedEvent { cluster, event });
        let about = NotedSessions { sessions, notes };
        Encoded::of_extended(&NotedTrace { events: events.collect(), about })
    };
    Node::of(&context)?.run_blocking(join).await?
}
