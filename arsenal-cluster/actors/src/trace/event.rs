//! The events of a session: what happened to messages and processes.

use std::{sync::Arc, time::Duration};

use arsenal_core::{
    answer::{Unit, columns},
    name::NodeName,
    process::ProcessId,
    telemetry::{SpanId, TraceId},
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// One event of a trace.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns([
    "at", "node", "kind", "message", "duration_us", "type", "pid", "error",
]))]
pub struct TraceEvent {
    /// The node on which the event happened.
    pub node: NodeName,
    /// The position of the event among the events of the trace on this node, from 1.
    pub number: u64,
    /// Time by the clock of the node (RFC 3339).
    pub at: String,
    /// The same time in µs since 1970, for calculations. The clocks of nodes differ, so the order
    /// of events is that of the list, not of these times.
    #[schemars(transform = Unit::None)]
    pub at_us: u64,
    /// The kind of event.
    pub kind: TraceKind,
    /// The actor. For `sent`, this is the sender, if known; otherwise the actor to which the event happened.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pid: Option<ProcessId>,
    /// The Rust type of the actor, without its modules.
    #[serde(rename = "type", default, skip_serializing_if = "Option::is_none")]
    pub actor_type: Option<String>,
    /// The receiver, for `sent`. Absent if the receiver is on another node, whose `received` event
    /// has the same `span_id`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub to: Option<ProcessId>,
    /// Name of the message; known if the message type derives `ArsenalMessage`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// The W3C trace that the message belongs to. All messages that one request causes have the same id.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub trace_id: Option<String>,
    /// Id of the message, the same in all its events on every node.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub span_id: Option<String>,
    /// Id of the message whose handler caused this event; known if the handler ran on this node.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub parent_span_id: Option<String>,
    /// Time in µs that the message waited in the mailbox, for `received`; known if the message was
    /// sent on this node.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub waited_us: Option<u64>,
    /// Duration of the handler in µs, for `handled` and `failed`. For `replied`, the time in µs
    /// since the handler began.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub duration_us: Option<u64>,
    /// The error, for `failed` and for `stopped` after a failure.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub error: Option<String>,
    /// The content of the message, shortened. Present if the trace requests payloads, and the message type allows them
    /// with `#[message(show)]`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub payload: Option<String>,
}

/// A kind of event.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum TraceKind {
    /// A message was sent to or by a traced actor.
    Sent,
    /// An actor took the message from its mailbox.
    Received,
    /// The handler of the message ended.
    Handled,
    /// The reply to the message was sent; known for calls that came from another node or as JSON.
    Replied,
    /// The handler of the message failed, panicked or was killed.
    Failed,
    /// An actor began to start. Its type is traced, or a traced handler spawned the actor.
    Spawned,
    /// A traced actor ended. There is no such event for an actor that is only followed.
    Stopped,
}

/// An event as it is stored. Its texts are written only when the event is read.
#[derive(Clone, Debug)]
pub(crate) struct Happened {
    /// Time in nanoseconds, see [`clock::nanos`](crate::recording::clock::nanos).
    pub(super) at: u64,
    pub(super) kind: TraceKind,
    pub(super) process: Option<Actor>,
    /// Local part of the receiver's id.
    pub(super) to: Option<u64>,
    pub(super) message: Option<&'static str>,
    pub(super) trace: Option<TraceId>,
    pub(super) span: Option<SpanId>,
    pub(super) parent: Option<SpanId>,
    pub(super) took: Option<Duration>,
    pub(super) error: Option<Arc<str>>,
    pub(super) payload: Option<Arc<str>>,
}

/// The part of an actor's identity that events contain.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Actor {
    /// Local part of the actor's id in ractor.
    pub(super) local: u64,
    /// The type of its handler, with its modules.
    pub(super) type_name: &'static str,
}

impl Happened {
    /// Returns an event with only these fields.
    pub(super) fn new(kind: TraceKind, at: u64, process: Option<Actor>) -> Self {
        Self {
            at,
            kind,
            process,
            to: None,
            message: None,
            trace: None,
            span: None,
            parent: None,
            took: None,
            error: None,
            payload: None,
        }
    }
}
