//! `GET /api/v1/traces/{id}/events`

use arsenal_actors::{
    operations::traces,
    trace::{SessionId, TraceEvent},
};
use arsenal_core::{
    answer::Stream,
    error::{Violation, ViolationPlace},
    prelude::*,
};
use futures_util::{StreamExt as _, stream};

use super::finding::find;

/// Streams all events of a tracing session, until the session ends.
///
/// The stream begins with the first event, or after the event in `Last-Event-ID`; no event is lost.
/// A slow client receives events late, but does not block any actor. Events of one node arrive in
/// order. Events of different nodes arrive in any order; `trace.inspect` sorts them.
#[operation(get, "/api/v1/traces/{id}/events", tag = "trace", target = all_nodes, stream, without_cluster)]
pub async fn trace_events(
    context: NodeContext,
    /// The id of the tracing session.
    id: SessionId,
) -> Result<impl Stream<Item = Result<Event<TraceEvent>, OperationError>>, OperationError> {
    let after = context.last_event_id().map_or(Ok(0), str::parse).map_err(|_not_a_number| {
        let message = "is not the id of an event of this stream";
        OperationError::invalid_input([Violation::of(
            ViolationPlace::Header,
            "Last-Event-ID",
            message,
        )])
    })?;
    if let Ok(events) = traces(&context)?.watch(id, after) {
        let events = events.map(|event| Ok(Event::new(event.number, event)));
        return Ok(events.left_stream());
    }
    // The session may run on other nodes only. This node then has no events.
    find(&context, id).await?;
    Ok(stream::empty().right_stream())
}
