//! A process as shown in lists.

use arsenal_core::{answer::columns, name::NodeName};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{Health, ProcessId, ProcessSandbox, ProcessStatus, Rank};

/// An actor. Unknown values are absent, never zero.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns([
    "pid", "name", "ractor_name", "type", "health.status", "rank", "Waiting=counts.mailbox_depth",
    "Waited=counts.waited_ms", "Handled=counts.handled", "Age=counts.started_at", "node",
]))]
pub struct Process {
    /// The id of the actor in the cluster.
    pub pid: ProcessId,
    /// The node that the actor runs on.
    pub node: NodeName,
    /// The name of the actor in Arsenal.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The name of the actor in ractor.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ractor_name: Option<String>,
    /// The Rust type of the actor, without its modules; known if the actor is instrumented.
    #[serde(rename = "type", default, skip_serializing_if = "Option::is_none")]
    pub actor_type: Option<String>,
    /// The kind of the actor.
    pub kind: ProcessKind,
    /// The supervisor of the actor.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub supervisor: Option<ProcessId>,
    /// The sandbox that the actor belongs to; absent if it belongs to none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sandbox: Option<ProcessSandbox>,
    /// Number of actors that it supervises.
    pub children: usize,
    /// Number of its children that have failed; only instrumented children are counted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub children_failed: Option<u32>,
    /// The lifecycle status of the actor.
    pub status: ProcessStatus,
    /// True if the actor has a name in Arsenal's registry.
    pub registered: bool,
    /// True if the messages and handlers of the actor are counted. If false, only the data that ractor provides is
    /// known.
    pub instrumented: bool,
    /// True if operations that would change the actor are refused.
    pub protected: bool,
    /// The counters of the actor; absent if it is not instrumented.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub counts: Option<ProcessCounters>,
    /// The health of the actor, with reasons; absent if it is not instrumented.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub health: Option<Health>,
    /// The metric by which the list is sorted, with its value for this actor; absent if the list is not sorted by a
    /// metric.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rank: Option<Rank>,
}

/// The counters of an instrumented actor.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct ProcessCounters {
    /// Time of the start (RFC 3339).
    pub started_at: String,
    /// Time since the start, in ms.
    pub age_ms: u64,
    /// Number of waiting messages; known if the message type derives `ArsenalMessage`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mailbox_depth: Option<u64>,
    /// Minimum time for which the oldest message has waited, in ms; absent if no message waits.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub oldest_message_age_ms: Option<u64>,
    /// Minimum time for which the actor has handled messages without a break, in ms; absent if the actor is idle.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub not_idle_ms: Option<u64>,
    /// Time for which its last message had waited, in ms, accurate to 0.2 s; 0 if the actor is idle. Known if the
    /// program measures waiting times.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub waited_ms: Option<u64>,
    /// Number of messages sent to the actor; known if the message type derives `ArsenalMessage`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sent: Option<u64>,
    /// Number of handled messages.
    pub handled: u64,
    /// Messages per second, and the share of time that the actor was busy.
    pub rates: Rates,
    /// Time for which its handlers have kept a thread busy, in ms; estimated from the handlers that
    /// were measured.
    pub busy_ms: f64,
    /// The handler or other callback that is running; absent if the actor is idle.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub handling: Option<Handling>,
    /// Recent durations of its handlers, from the first poll to the end; absent before the first
    /// one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub handler_times: Option<HandlerTimes>,
    /// Number of restarts of this type under the same supervisor, up to and including this actor; 0 if this actor did
    /// not replace a failed one.
    pub restarts: u32,
    /// Remaining time of the pause, in ms; absent if the actor is not paused.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub paused_for_ms: Option<u64>,
}

/// Rates over a period of time.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct Rates {
    /// Length of the period, in ms: the requested window, or else the life of the actor.
    pub over_ms: u64,
    /// Messages sent to the actor, per second; known if the message type derives `ArsenalMessage`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sent_per_s: Option<f64>,
    /// Handled messages, per second.
    pub handled_per_s: f64,
    /// Share of the time for which the actor kept a thread busy, 0 to 1.
    pub busy_share: f64,
}

/// A running handler.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct Handling {
    /// The message that is being handled, if its name is known; or the running callback, such as `pre_start`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// Running time, in ms.
    pub for_ms: u64,
    /// True if the handler is waiting for something. If false, the handler keeps a thread busy and cannot be killed.
    pub waits: bool,
}

/// Durations of handlers in microseconds. The percentiles are at most 50 % too high.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct HandlerTimes {
    /// The 50th percentile.
    pub p50_us: f64,
    /// The 90th percentile.
    pub p90_us: f64,
    /// The 99th percentile.
    pub p99_us: f64,
    /// The longest measured duration.
    pub max_us: f64,
    /// Number of handlers that were timed: either all, or one in 64 and the first in each tenth of a second.
    pub measured: u64,
}

/// The kind of an actor.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum ProcessKind {
    /// An actor without children.
    Worker,
    /// An actor with children.
    Supervisor,
    /// An actor that belongs to Arsenal or `ractor_cluster`.
    Internal,
}

#[cfg(test)]
impl Process {
    /// Returns a process of which only the id is known.
    pub(crate) fn sample(pid: ProcessId) -> Self {
        Self {
            node: pid.node.clone(),
            pid,
            name: None,
            ractor_name: None,
            actor_type: None,
            kind: ProcessKind::Worker,
            supervisor: None,
            sandbox: None,
            children: 0,
            children_failed: None,
            status: ProcessStatus::Running,
            registered: false,
            instrumented: false,
            protected: false,
            counts: None,
            health: None,
            rank: None,
        }
    }
}
