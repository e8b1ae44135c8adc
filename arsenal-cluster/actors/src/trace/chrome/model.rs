//! The part of the Trace Event Format that Arsenal uses.

use arsenal_core::{answer::Shortfall, error::Failure};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use super::super::{SessionId, TraceEvents};

/// A trace in the Trace Event Format.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct ChromeTrace {
    /// The events to display.
    pub trace_events: Vec<ChromeEvent>,
    /// The unit in which times are displayed.
    pub display_time_unit: String,
    /// Information that the events do not contain.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub metadata: Option<ChromeMetadata>,
}

/// The trace that a file was exported from, and what is missing from the file.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct ChromeMetadata {
    /// The trace.
    pub session: SessionId,
    /// True if the trace was still running, so it may have more events than the file.
    pub is_running: bool,
    /// Number of events that are missing from the file, on the nodes that answered.
    pub omitted: u64,
    /// The nodes that did not answer, or not completely. Their events are missing.
    #[schemars(transform = Shortfall::Unanswered)]
    pub failures: Vec<Failure>,
}

impl From<TraceEvents> for ChromeMetadata {
    fn from(TraceEvents { session, omitted, failures, events: _ }: TraceEvents) -> Self {
        Self { session: session.plan.id, is_running: session.is_running, omitted, failures }
    }
}

/// One event in the Trace Event Format.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct ChromeEvent {
    /// Name of the event.
    pub name: String,
    /// Type of the event: `X` is a handler, `s` and `f` are the ends of a message's arrow, `i` is a
    /// moment, `M` is a name.
    pub ph: String,
    /// Category of the event.
    pub cat: String,
    /// Number of the node.
    pub pid: u64,
    /// Local part of the actor id, plus one; 0 stands for everything outside of actors.
    pub tid: u64,
    /// Time in µs. If the clock of a node is behind, its times are moved forward, so that no arrow
    /// points back in time.
    pub ts: u64,
    /// Duration in µs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub dur: Option<u64>,
    /// Id of the message that an arrow stands for.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub id: Option<String>,
    /// Binding point of an arrow's end: `e` for the enclosing slice.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bp: Option<String>,
    /// Scope of a moment: `t` for its thread.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub s: Option<String>,
    /// Further details.
    #[serde(default, skip_serializing_if = "Map::is_empty")]
    pub args: Map<String, Value>,
}
