//! The records that wait for the thread that writes them, and the requests that wait for that.

use std::{
    collections::BTreeMap,
    future::poll_fn,
    mem::take,
    sync::{Condvar, Mutex, MutexGuard},
    task::{Poll, Waker},
};

use super::{Log, Record};
use crate::{limits::BODY_BYTES_MAX, locks::IgnorePoison as _};

/// Maximum number of waiting records. Those that are no changes get only the first tenth of the places.
const WAITING_MAX: usize = 10_000;

/// Maximum size of the waiting bodies. Beyond it, records lose their bodies.
const WAITING_BYTES_MAX: usize = 64 << 20;

/// Maximum number of refusals, and of sign-ins, between two ticks. Further ones are only counted.
pub const UNCHANGING_PER_TICK_MAX: u64 = 200;

/// The queue of one node.
#[derive(Debug, Default)]
pub struct Queue {
    is_strict: bool,
    state: Mutex<State>,
    has_work: Condvar,
}

#[derive(Debug, Default)]
struct State {
    waiting: Vec<Record>,
    waiting_bytes: usize,
    wakers: Vec<Waker>,
    /// Records are numbered from 1. These are the last that was added, that the writer is done with, and that it lost.
    added: u64,
    settled: u64,
    failed: u64,
    /// `added` at the last tick.
    overdue: u64,
    since_tick: BTreeMap<Log, u64>,
    omitted: BTreeMap<Log, u64>,
    failure: Option<String>,
    is_stalled: bool,
    writer: Writer,
}

/// The state of the writer, or its task apart from new records.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
enum Writer {
    Sleeps,
    #[default]
    Works,
    CatchesUp,
    Ends,
}

/// The place of a record in the queue; `None` if it got none.
#[derive(Clone, Copy, Debug)]
pub struct Ticket(Option<u64>);

/// The next work of the writer. It keeps one, so that the room for records is allocated once.
#[derive(Debug, Default)]
pub struct Batch {
    pub records: Vec<Record>,
    /// Numbers of records that got no place.
    pub omitted: BTreeMap<Log, u64>,
    /// Set once the queue is closed.
    pub is_last: bool,
    until: u64,
    wakers: Vec<Waker>,
}

impl Queue {
    /// Creates a queue. If it is strict, a change runs only after its record is on the disk.
    pub fn new(is_strict: bool) -> Self {
        Self { is_strict, ..Self::default() }
    }

    pub const fn is_strict(&self) -> bool {
        self.is_strict
    }

    /// Adds a record without waiting.
    pub fn add(&self, mut record: Record) -> Ticket {
        let mut state = self.state();
        if !state.admit(record.log) {
            *state.omitted.entry(record.log).or_default() += 1;
            return Ticket(None);
        }
        if let Some(body) = record.given.body() {
            if body.len() > BODY_BYTES_MAX || state.waiting_bytes > WAITING_BYTES_MAX {
                drop(take(body));
            }
            state.waiting_bytes += body.len();
        }
        state.waiting.push(record);
        state.added += 1;
        let ticket = Ticket(Some(state.added));
        self.ask(state, Writer::Works);
        ticket
    }

    /// Returns the ticket of the newest record.
    pub fn newest(&self) -> Ticket {
        Ticket(Some(self.state().added))
    }

    /// Waits until a record is in its file. Returns false if it is not, because the disk fails or hangs.
    pub fn written(&self, ticket: Ticket) -> impl Future<Output = bool> {
        poll_fn(move |context| {
            let Ticket(Some(number)) = ticket else { return Poll::Ready(false) };
            let mut state = self.state();
            if number <= state.settled || state.is_stalled {
                return Poll::Ready(state.failed < number && number <= state.settled);
            }
            state.wakers.push(context.waker().clone());
            Poll::Pending
        })
    }

    /// Returns the reason for which records are not written now.
    pub fn failure(&self) -> Option<String> {
        let state = self.state();
        let stalled = || state.is_stalled.then(|| String::from("the disk does not answer"));
        state.failure.clone().or_else(stalled)
    }

    /// Marks the passing of a second. Requests stop waiting for a writer that is a whole tick behind: that spares each
    /// of them a timer.
    pub fn tick(&self) {
        let mut state = self.state();
        state.since_tick.clear();
        state.is_stalled = state.settled < state.overdue;
        state.overdue = state.added;
        if state.is_stalled {
            state.wakers.drain(..).for_each(Waker::wake);
        }
        if state.failure.is_some() || !state.omitted.is_empty() {
            self.ask(state, Writer::CatchesUp);
        }
    }

    /// Takes no more records, and lets the writer end after those that wait.
    pub fn close(&self) {
        self.ask(self.state(), Writer::Ends);
    }

    /// Blocks until there is work, and moves it into an empty batch.
    pub fn take(&self, batch: &mut Batch) {
        let mut state = self.state();
        while state.waiting.is_empty() && state.writer <= Writer::Works {
            state.writer = Writer::Sleeps;
            state = self.has_work.wait(state).ignore_poison();
        }
        std::mem::swap(&mut state.waiting, &mut batch.records);
        (state.waiting_bytes, batch.until) = (0, state.added);
        batch.is_last = state.writer == Writer::Ends;
        if state.writer > Writer::Works {
            batch.omitted = take(&mut state.omitted);
        }
        if !batch.is_last {
            state.writer = Writer::Works;
        }
    }

    /// Reports the end of a batch, with the reason if a file cannot be written, and whether that has cost changes.
    pub fn settle(&self, batch: &mut Batch, failure: Option<String>, has_lost_changes: bool) {
        let mut state = self.state();
        (state.settled, state.failure, state.is_stalled) = (batch.until, failure, false);
        if has_lost_changes {
            state.failed = batch.until;
        }
        std::mem::swap(&mut state.wakers, &mut batch.wakers);
        drop(state);
        batch.wakers.drain(..).for_each(Waker::wake);
    }

    fn ask(&self, mut state: MutexGuard<'_, State>, work: Writer) {
        let sleeps = state.writer == Writer::Sleeps;
        state.writer = state.writer.max(work);
        drop(state);
        if sleeps {
            self.has_work.notify_one();
        }
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().ignore_poison()
    }
}

impl State {
    fn admit(&mut self, log: Log) -> bool {
        if self.writer == Writer::Ends {
            return false;
        }
        if log == Log::Changes {
            return self.waiting.len() < WAITING_MAX;
        }
        let count = self.since_tick.entry(log).or_default();
        *count += 1;
        *count <= UNCHANGING_PER_TICK_MAX && self.waiting.len() < WAITING_MAX / 10
    }
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt as _;

    use super::*;
    use crate::principal::Principal;

    fn record(log: Log) -> Record {
        Record::new(log, Principal::nobody(), http::Uri::default(), "ok".into())
    }

    #[test]
    fn a_request_waits_for_the_writer_but_not_for_one_that_hangs() {
        let (queue, mut batch) = (Queue::default(), Batch::default());
        let ticket = queue.add(record(Log::Changes));
        queue.take(&mut batch);
        queue.tick();
        assert_eq!(queue.written(ticket).now_or_never(), None);
        queue.tick();
        assert_eq!(queue.written(ticket).now_or_never(), Some(false));
        assert!(queue.failure().is_some());
        queue.settle(&mut batch, None, false);
        assert_eq!((queue.written(ticket).now_or_never(), queue.failure()), (Some(true), None));
    }

    #[test]
    fn a_flood_of_refusals_is_counted_and_leaves_room_for_changes() {
        let (queue, mut batch) = (Queue::default(), Batch::default());
        for _ in 0..100 {
            (0..300).for_each(|_| _ = queue.add(record(Log::Refusals)));
            queue.tick();
        }
        queue.add(record(Log::Changes));
        queue.take(&mut batch);
        assert_eq!((batch.records.len(), batch.records[1_000].log), (1_001, Log::Changes));
        assert_eq!(batch.omitted, [(Log::Refusals, 29_000)].into());
    }
}
