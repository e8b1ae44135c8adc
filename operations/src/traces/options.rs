//! The limits and filters of a tracing session, as request parameters.

use arsenal_actors::trace::{
    DURATION_MS_DEFAULT, DURATION_MS_MAX, EVENTS_DEFAULT, EVENTS_MAX, MESSAGE_CHARS_MAX,
    MESSAGES_MAX, SAMPLING_MIN, SessionId, TracePlan, Traced,
};
use arsenal_core::prelude::*;
use serde::Serialize;

/// The limits and filters of a tracing session.
#[derive(Clone, Debug, Serialize, Parameters)]
pub struct TraceOptions {
    /// Time until the session stops on each node (at most 10 minutes), in ms.
    #[param(range(min = 1, max = DURATION_MS_MAX), default = DURATION_MS_DEFAULT)]
    pub duration_ms: u32,
    /// Number of events after which the session stops on a node.
    #[param(range(min = 1, max = EVENTS_MAX), default = EVENTS_DEFAULT)]
    pub max_events: u32,
    /// The fraction of messages to trace: 1 for all, 0.01 for one in 100, and at least one in a
    /// million. All messages of a request are traced, or none.
    #[param(range(min = SAMPLING_MIN, max = 1.0), default = 1.0)]
    pub sampling: f64,
    /// Only messages with these names, as in JSON; all messages if absent. With `follow`, only the
    /// first message of a request must match.
    #[param(length(min = 1, max = MESSAGES_MAX), items(length(min = 1, max = MESSAGE_CHARS_MAX)))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub messages: Option<Vec<String>>,
    /// Records up to 256 characters of the content of messages whose type has `#[message(show)]`.
    #[param(default = false)]
    pub payloads: bool,
}

impl TraceOptions {
    pub(super) fn plan(self, id: SessionId, on: Traced) -> TracePlan {
        TracePlan {
            id,
            on,
            duration_ms: self.duration_ms,
            max_events: self.max_events,
            sampling: self.sampling,
            messages: self.messages.unwrap_or_default(),
            payloads: self.payloads,
        }
    }
}
