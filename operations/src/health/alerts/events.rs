//! `GET /api/v1/health/alerts/events`

use std::sync::Arc;

use arsenal_core::{answer::Stream, lean::SharedSort as _, prelude::*};
use arsenal_node::{
    Node,
    alerts::{Alert, Alerts},
};
use futures_util::stream;

pub use crate::health::released::watch_alerts;

/// Streams alerts when they are raised, change or end.
///
/// An event has the whole alert, and its id is the time of the change in ms since 1970. A client that reconnects
/// with the last id receives all later changes.
#[operation(get, "/api/v1/health/alerts/events", name = "alert.watch", stream, without_cluster)]
pub(crate) async fn watch(
    context: NodeContext,
    /// Sends the alerts that are firing first. Ignored if the request has a `Last-Event-ID`.
    #[param(default = true)]
    include_firing: bool,
) -> Result<impl Stream<Item = Result<Event<Alert>, OperationError>>, OperationError> {
    let alerts = Arc::clone(Alerts::of(&context)?);
    let last = context.last_event_id().and_then(|id| id.parse().ok());
    let (firing, since) = match last {
        Some(last) => (Vec::new(), last),
        None if include_firing => (alerts.alerts().0, Node::of(&context)?.clock().millis()),
        None => (Vec::new(), Node::of(&context)?.clock().millis()),
    };
    let mut first = firing;
    first.shared_sort_by_key(|alert| alert.changed_at_ms);
    let changes = alerts.alert_changes();
    let start = (alerts, changes, since, first);
    let events = stream::unfold(start, async |(alerts, mut changes, mut since, mut waiting)| {
        while waiting.is_empty() {
            waiting = alerts.alerts_changed_since(since);
            if let Some(last) = waiting.last() {
                since = last.changed_at_ms;
            } else {
                changes.changed().await.ok()?;
            }
        }
        let alert = waiting.remove(0);
        let event = Event::new(alert.changed_at_ms, alert);
        Some((Ok(event), (alerts, changes, since, waiting)))
    });
    Ok(events)
}
