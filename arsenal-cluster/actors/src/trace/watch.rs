//! Streams of a session's events on this node, as they happen.

use std::{collections::VecDeque, sync::Arc};

use arsenal_core::error::OperationError;
use futures_util::{Stream, stream};
use tokio::{sync::watch, time::timeout_at};

use super::{SessionId, Sessions, TraceEvent, session::Session};
use crate::recording::clock;

/// Maximum number of events that are converted to text at once.
const BATCH_MAX: usize = 64;

impl Sessions {
    /// Returns the events of a session after a number, until the session is over. A slow reader
    /// delays nothing else, because the events stay in the log until they are read.
    ///
    /// # Errors
    ///
    /// `not_found` if this node does not have the session.
    pub fn watch(
        &self,
        id: SessionId,
        after: u64,
    ) -> Result<impl Stream<Item = TraceEvent> + Send + use<>, OperationError> {
        let session = self.get(id)?;
        let changed = session.log().follow();
        let watch = Watch { session, changed, after, taken: VecDeque::new() };
        Ok(stream::unfold(watch, async |mut watch| Some((watch.next().await?, watch))))
    }
}

struct Watch {
    session: Arc<Session>,
    changed: watch::Receiver<()>,
    /// Number of the last event that was returned.
    after: u64,
    taken: VecDeque<TraceEvent>,
}

impl Watch {
    async fn next(&mut self) -> Option<TraceEvent> {
        loop {
            if let Some(event) = self.taken.pop_front() {
                self.after = event.number;
                return Some(event);
            }
            self.changed.borrow_and_update();
            // Checked before the events are read: once the session is over, nothing is added.
            let is_over = self.session.ended(clock::nanos()).is_some();
            self.taken = self.session.events_after(self.after, BATCH_MAX).into();
            if self.taken.is_empty() {
                if is_over {
                    return None;
                }
                let end = clock::instant_of(self.session.ends_at());
                let _in_time = timeout_at(end, self.changed.changed()).await;
            }
        }
    }
}
