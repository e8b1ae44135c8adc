//! A stream that several tabs watch. It is read once, and its last events are kept for tabs that
//! join later.
//!
//! Only streams that begin with past events (`replay=100`) are shared. For other streams, the
//! events that a new tab must receive are unknown.

use std::{
    collections::VecDeque,
    sync::{Arc, Mutex, MutexGuard},
};

use arsenal_core::locks::IgnorePoison as _;
use futures_util::FutureExt as _;
use tokio::{sync::watch, task::JoinSet};

use super::{
    events::{Event, Events},
    limits::{SHARED_BYTES_MAX, SHARED_EVENTS_MAX},
};

/// The last events of a stream, which is read while this value exists.
#[derive(Debug)]
pub(super) struct SharedStream {
    told: Arc<Told>,
    /// The task that reads the stream. It ends when this value is dropped.
    _work: JoinSet<()>,
}

#[derive(Debug)]
struct Told {
    events: Mutex<Remembered>,
    /// Number of events so far.
    count: watch::Sender<u64>,
}

#[derive(Debug, Default)]
struct Remembered {
    events: VecDeque<Arc<Event>>,
    bytes: usize,
    /// Number of events before the first one in the list.
    forgotten: u64,
    is_over: bool,
}

impl SharedStream {
    pub(super) fn new(mut events: Events) -> Arc<Self> {
        let told = Arc::new(Told { events: Mutex::default(), count: watch::Sender::new(0) });
        let (writer, mut work) = (Arc::clone(&told), JoinSet::new());
        work.spawn(
            async move {
                while let Some(event) = events.next().await {
                    writer.push(event);
                }
                writer.events().is_over = true;
                writer.count.send_modify(|_| {});
            }
            .boxed(),
        );
        Arc::new(Self { told, _work: work })
    }

    /// Returns true if the stream has ended.
    pub(super) fn is_over(&self) -> bool {
        self.told.events().is_over
    }

    /// Returns a reader that begins with the last events, or after the event with this id. Returns
    /// `None` if that event is no longer kept.
    pub(super) fn reader(self: Arc<Self>, replay: usize, last: Option<&str>) -> Option<Reader> {
        let remembered = self.told.events();
        let len = remembered.events.len();
        let skipped = match last {
            None => len.saturating_sub(replay),
            Some(last) => {
                let is_last = |event: &Arc<Event>| event.id.as_deref() == Some(last);
                remembered.events.iter().rposition(is_last)? + 1
            }
        };
        let at = remembered.forgotten + u64::try_from(skipped).unwrap_or(u64::MAX);
        drop(remembered);
        Some(Reader { count: self.told.count.subscribe(), stream: self, at })
    }
}

impl Told {
    fn push(&self, event: Event) {
        let mut remembered = self.events();
        remembered.bytes += event.data.len();
        remembered.events.push_back(Arc::new(event));
        while (remembered.events.len() > SHARED_EVENTS_MAX || remembered.bytes > SHARED_BYTES_MAX)
            && let Some(forgotten) = remembered.events.pop_front()
        {
            remembered.bytes -= forgotten.data.len();
            remembered.forgotten += 1;
        }
        drop(remembered);
        self.count.send_modify(|count| *count += 1);
    }

    fn events(&self) -> MutexGuard<'_, Remembered> {
        self.events.lock().ignore_poison()
    }
}

/// A reader of a shared stream.
#[derive(Debug)]
pub(super) struct Reader {
    stream: Arc<SharedStream>,
    count: watch::Receiver<u64>,
    /// Number of events before the next one to return.
    at: u64,
}

impl Reader {
    /// Returns the next event. Returns `None` if the stream has ended, or if the reader is so slow
    /// that its next events are no longer kept. The client can then continue after the id of its
    /// last event.
    pub(super) async fn next(&mut self) -> Option<Event> {
        loop {
            self.count.borrow_and_update();
            {
                let remembered = self.stream.told.events();
                let index = usize::try_from(self.at.checked_sub(remembered.forgotten)?).ok()?;
                if let Some(event) = remembered.events.get(index) {
                    self.at += 1;
                    return Some(Event::clone(event));
                }
                if remembered.is_over {
                    return None;
                }
            }
            self.count.changed().await.ok()?;
        }
    }
}

#[cfg(test)]
mod tests {
    use axum::{Error, body::Body};
    use futures_util::{StreamExt as _, stream};

    use super::*;

    /// Returns a stream that has sent events with these numbers, and stays open.
    async fn shared(numbers: std::ops::Range<usize>) -> Arc<SharedStream> {
        let count = u64::try_from(numbers.len()).unwrap();
        let text = |number| Ok::<_, Error>(format!("id: {number}\ndata: {number}\n\n"));
        let pieces = stream::iter(numbers.map(text)).chain(stream::pending());
        let shared = SharedStream::new(Events::new(Body::from_stream(pieces)));
        shared.told.count.subscribe().wait_for(|told| *told == count).await.unwrap();
        shared
    }

    async fn next(reader: &mut Reader) -> String {
        reader.next().await.unwrap().data
    }

    #[tokio::test]
    async fn who_comes_later_begins_with_the_last_events_or_after_their_own() {
        let shared = shared(0..5).await;
        let mut fresh = Arc::clone(&shared).reader(2, None).unwrap();
        assert_eq!((next(&mut fresh).await, next(&mut fresh).await), ("3".into(), "4".into()));
        let mut back = Arc::clone(&shared).reader(100, Some("1")).unwrap();
        assert_eq!(next(&mut back).await, "2");
        assert!(shared.reader(100, Some("unknown")).is_none());
    }

    #[tokio::test]
    async fn who_is_too_slow_is_told_so_and_not_given_a_gap() {
        let shared = shared(0..SHARED_EVENTS_MAX).await;
        let mut slow = Arc::clone(&shared).reader(usize::MAX, None).unwrap();
        assert_eq!(next(&mut slow).await, "0");
        for _ in 0..2 {
            shared.told.push(Event::default());
        }
        assert!(slow.next().await.is_none());
    }
}
