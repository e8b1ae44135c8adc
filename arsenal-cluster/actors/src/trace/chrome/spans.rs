//! An index of the messages of a trace. Pure.

use std::collections::{BTreeMap, BTreeSet};

use arsenal_core::lean::CollectInserting as _;

use super::super::{
    TraceEvent, TraceKind,
    order::{parent, received_span, sent_span, span},
};

/// The messages of a trace, by their span ids.
pub(super) struct Spans<'a> {
    sent: BTreeSet<u64>,
    received: BTreeMap<u64, &'a TraceEvent>,
    /// Messages whose handlers have ended.
    over: BTreeSet<u64>,
}

impl<'a> Spans<'a> {
    pub(super) fn of(events: &'a [TraceEvent]) -> Self {
        let is_over = |event: &&TraceEvent| is_end(event.kind);
        let received = |event| Some((received_span(event)?, event));
        Self {
            sent: events.iter().filter_map(sent_span).collect_inserting(),
            received: events.iter().filter_map(received).collect_inserting(),
            over: events.iter().filter(is_over).filter_map(span).collect_inserting(),
        }
    }

    pub(super) fn has_both_ends(&self, span: u64) -> bool {
        self.sent.contains(&span) && self.received.contains_key(&span)
    }

    pub(super) fn is_over(&self, event: &TraceEvent) -> bool {
        span(event).is_some_and(|span| self.over.contains(&span))
    }

    /// Returns the event in which the same process took the message from its mailbox.
    pub(super) fn beginning(&self, end: &TraceEvent) -> Option<&'a TraceEvent> {
        self.received_by_its_process(end, span(end)?)
    }

    /// True if the handler that sent a message is known, and so has a slice. A session on the
    /// receiver also records messages from actors that the session does not trace.
    pub(super) fn is_within_handler(&self, sent: &TraceEvent) -> bool {
        parent(sent).is_some_and(|span| self.received_by_its_process(sent, span).is_some())
    }

    fn received_by_its_process(&self, event: &TraceEvent, span: u64) -> Option<&'a TraceEvent> {
        let received = self.received.get(&span).copied();
        received.filter(|received| received.node == event.node && received.pid == event.pid)
    }
}

fn is_end(kind: TraceKind) -> bool {
    matches!(kind, TraceKind::Handled | TraceKind::Failed)
}
