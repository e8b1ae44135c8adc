//! A stream of encoded events, as operations return it and surfaces show it.

use std::{
    fmt,
    pin::Pin,
    task::{Context, Poll, ready},
};

use bytes::Bytes;
use futures_util::{
    Stream,
    stream::{BoxStream, poll_fn},
};

use crate::{
    error::{Failure, OperationError},
    limits::{EVENT_ID_BYTES_MAX, MERGED_EVENT_ID_BYTES_MAX},
};

/// Encoded events. The stream ends with the first error, and drops its source at the end.
pub struct EventStream(Option<BoxStream<'static, Result<Emitted, OperationError>>>);

/// One item of a stream.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Emitted {
    /// An event of the operation.
    Event(EncodedEvent),
    /// One of several nodes sends no more events; the other nodes continue.
    Failed(Failure),
}

/// One event, encoded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EncodedEvent {
    /// The place of the event in the stream, if a client can resume after it.
    pub id: Option<String>,
    /// One JSON value.
    pub data: Bytes,
}

impl EventStream {
    /// Creates a stream of these items.
    pub fn new(
        items: impl Stream<Item = Result<Emitted, OperationError>> + Send + 'static,
    ) -> Self {
        Self(Some(Box::pin(items)))
    }

    /// Ends the stream with this error once there is one, whatever events still wait.
    pub(crate) fn until(
        mut self,
        end: impl Future<Output = OperationError> + Send + 'static,
    ) -> Self {
        let mut end = Box::pin(end);
        Self::new(poll_fn(move |cx| match end.as_mut().poll(cx) {
            Poll::Ready(error) => Poll::Ready(Some(Err(error))),
            Poll::Pending => Pin::new(&mut self).poll_next(cx),
        }))
    }
}

impl Stream for EventStream {
    type Item = Result<Emitted, OperationError>;

    fn poll_next(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        let Some(source) = &mut self.0 else { return Poll::Ready(None) };
        let item = ready!(source.as_mut().poll_next(cx));
        if !matches!(item, Some(Ok(_))) {
            self.0 = None;
        }
        Poll::Ready(item)
    }
}

impl fmt::Debug for EventStream {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("EventStream").field("has_ended", &self.0.is_none()).finish()
    }
}

/// True if a text can be the id of an event: it must fit a line of server-sent events, and a
/// header.
pub(crate) fn is_event_id(id: &str) -> bool {
    (1..=MERGED_EVENT_ID_BYTES_MAX).contains(&id.len()) && !id.contains(char::is_control)
}

/// True if a text can be one of the ids that the id of a merged stream contains.
pub(crate) fn is_part_of_merged_id(id: &str) -> bool {
    id.len() <= EVENT_ID_BYTES_MAX && is_event_id(id)
}
