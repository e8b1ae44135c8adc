//! Reads server-sent events, which streaming operations return.

use std::fmt;

use axum::body::Body;
use futures_util::StreamExt as _;
use sse_stream::{Sse, SseStream};

/// The events of one response. The operation that sends them bounds their size.
pub(super) struct Events(SseStream<Body>);

/// An event whose data is JSON.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Event {
    /// The type of the event; empty if it has only data.
    pub(super) kind: String,
    pub(super) id: Option<String>,
    pub(super) data: String,
}

impl Events {
    pub(super) fn new(body: Body) -> Self {
        Self(SseStream::new(body))
    }

    /// Returns the next event, or `None` if the response was interrupted.
    pub(super) async fn next(&mut self) -> Option<Event> {
        loop {
            // One without data only keeps the connection alive.
            if let Sse { event, id, data: Some(data), .. } = self.0.next().await?.ok()? {
                return Some(Event { kind: event.unwrap_or_default(), id, data });
            }
        }
    }
}

impl fmt::Debug for Events {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("Events")
    }
}

#[cfg(test)]
mod tests {
    use axum::Error;
    use futures_util::stream;

    use super::*;

    async fn read(pieces: &[&'static str]) -> Vec<Event> {
        let pieces: Vec<_> = pieces.iter().map(|piece| Ok::<_, Error>(*piece)).collect();
        let mut events = Events::new(Body::from_stream(stream::iter(pieces)));
        let mut read = Vec::new();
        while let Some(event) = events.next().await {
            read.push(event);
        }
        read
    }

    #[tokio::test]
    async fn events_are_read_however_they_are_cut() {
        let read =
            read(&["id: 7\nda", "ta: {\"a\":1}\n", "\n:\n\nevent: end\ndata: {}\n\nda"]).await;
        let event = |kind: &str, id: Option<&str>, data: &str| Event {
            kind: kind.to_owned(),
            id: id.map(str::to_owned),
            data: data.to_owned(),
        };
        assert_eq!(read, [event("", Some("7"), "{\"a\":1}"), event("end", None, "{}")]);
    }
}
