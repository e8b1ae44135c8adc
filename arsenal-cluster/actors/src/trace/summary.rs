//! Sums up the events of a session by handler. Pure.

use std::{cmp::Reverse, collections::BTreeMap};

use arsenal_core::{answer::columns, lean::SharedSort as _};
use litemap::LiteMap;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{TraceEvent, TraceKind};

/// The traced messages that have the same name, the same type of recipient and the same type of sender.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["type", "message", "from", "received", "failed", "mean_us", "max_us", "waited_max_us", "error", "payload"]))]
#[non_exhaustive]
pub struct TracedHandler {
    /// The Rust type of the recipients, without its modules.
    #[serde(rename = "type")]
    pub actor_type: String,
    /// The name of the message, if it is known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// The type of the senders, if they are actors that are traced or run on the same node.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub from: Option<String>,
    /// Number of messages whose handlers began.
    pub received: u64,
    /// Number of handlers that failed.
    pub failed: u64,
    /// The mean duration of the handlers that ended, in µs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mean_us: Option<u64>,
    /// The longest of these durations, in µs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub max_us: Option<u64>,
    /// The longest time in a mailbox, in µs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub waited_max_us: Option<u64>,
    /// The last error.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub error: Option<String>,
    /// The content of the message that failed last, or else of the slowest one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub payload: Option<String>,
    /// The W3C trace id of that message, by which `log.search` finds its log lines.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub trace_id: Option<String>,
}

/// The facts from the earlier events of a message.
#[derive(Default)]
struct Known<'a> {
    sender: Option<&'a String>,
    payload: Option<&'a String>,
}

#[derive(Default)]
struct Sums {
    row: TracedHandler,
    ended: u64,
    total_us: u64,
}

/// Sums up events that are in order. The handlers that failed come first, then those that took the most time.
#[doc(hidden)]
pub fn summarize(events: &[TraceEvent]) -> Vec<TracedHandler> {
    let mut messages: BTreeMap<&String, Known<'_>> = BTreeMap::new();
    let mut handlers: LiteMap<_, Sums> = LiteMap::new_vec();
    for event in events {
        let mut unknown = Known::default();
        let known =
            event.span_id.as_ref().map_or(&mut unknown, |span| messages.entry(span).or_default());
        known.payload = known.payload.or(event.payload.as_ref());
        match event.kind {
            TraceKind::Sent => known.sender = known.sender.or(event.actor_type.as_ref()),
            TraceKind::Received | TraceKind::Handled | TraceKind::Failed => handlers
                .entry((&event.actor_type, &event.message, known.sender))
                .or_default()
                .add(event, known),
            TraceKind::Replied | TraceKind::Spawned | TraceKind::Stopped => {}
        }
    }
    let mut handlers: Vec<_> = handlers.into_iter().collect();
    handlers.shared_sort_by_key(|(_, sums)| Reverse((sums.row.failed, sums.total_us)));
    let rows = handlers.into_iter().map(|((actor_type, message, from), sums)| TracedHandler {
        actor_type: actor_type.clone().unwrap_or_default(),
        message: message.clone(),
        from: from.cloned(),
        mean_us: sums.total_us.checked_div(sums.ended),
        ..sums.row
    });
    rows.collect()
}

impl Sums {
    fn add(&mut self, event: &TraceEvent, known: &Known<'_>) {
        let row = &mut self.row;
        if event.kind == TraceKind::Received {
            row.received += 1;
            row.waited_max_us = row.waited_max_us.max(event.waited_us);
            return;
        }
        let has_failed = event.kind == TraceKind::Failed;
        if has_failed || row.failed == 0 && event.duration_us > row.max_us {
            row.payload = known.payload.cloned();
            row.trace_id.clone_from(&event.trace_id);
            row.error.clone_from(&event.error);
        }
        row.failed += u64::from(has_failed);
        row.max_us = row.max_us.max(event.duration_us);
        self.ended += 1;
        self.total_us += event.duration_us.unwrap_or_default();
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// Returns the events of one message from a cart to a payer.
    fn message(name: &str, payload: &str, end: &str, duration_us: u64) -> [TraceEvent; 3] {
        [("sent", "Cart"), ("received", "Payer"), (end, "Payer")].map(|(kind, actor_type)| {
            let event = json!({
                "node": "a", "number": 1, "at": "", "at_us": 0, "kind": kind, "type": actor_type,
                "message": name, "span_id": payload, "payload": (kind == "sent").then_some(payload),
                "duration_us": (kind == end).then_some(duration_us),
            });
            serde_json::from_value(event).unwrap()
        })
    }

    #[test]
    fn failures_come_first_and_each_handler_has_its_worst_message() {
        let events = [
            message("charge", "slow", "handled", 900),
            message("charge", "quick", "handled", 100),
            message("refund", "poison", "failed", 10),
            message("refund", "harmless", "handled", 30),
        ];
        let [refund, charge] = summarize(&events.concat()).try_into().unwrap();
        assert_eq!(
            (refund.received, refund.failed, refund.payload.as_deref()),
            (2, 1, Some("poison"))
        );
        assert_eq!(
            (charge.mean_us, charge.max_us, charge.payload.as_deref()),
            (Some(500), Some(900), Some("slow"))
        );
        assert_eq!(charge.from.as_deref(), Some("Cart"));
    }
}
