//! The queue between the requests and the thread that writes the audit.
//!
//! A request adds its record and gets a [`Ticket`], with which it can wait until the record is written. The
//! writer takes all waiting records as one [`Batch`], writes them, and settles the batch, which wakes those
//! requests. Once a second, [`Queue::tick`] notices a writer that hangs, so that no request needs a timer of
//! its own.

use std::{
    future::poll_fn,
    mem::take,
    sync::{Condvar, Mutex, MutexGuard},
    task::{Poll, Waker},
};

use super::{ByLog, Log, Record};
use crate::{limits::BODY_BYTES_MAX, locks::IgnorePoison as _};

/// Maximum number of waiting records. Refusals and sign-ins are admitted only while less than a tenth of that
/// waits, so that they cannot push out changes.
const WAITING_MAX: usize = 10_000;

/// Maximum size of the waiting bodies. Beyond this size, new records lose their bodies.
const WAITING_BYTES_MAX: usize = 64 << 20;

/// Maximum number of refusals, and of sign-ins, between two ticks. Further records of that kind are only
/// counted.
pub const UNCHANGING_PER_TICK_MAX: u64 = 200;

/// The audit records of one node that are not written yet.
#[derive(Debug, Default)]
pub struct Queue {
    /// True if a change may run only after its record is on the disk.
    is_strict: bool,
    state: Mutex<State>,
    /// Wakes the writer.
    has_work: Condvar,
}

/// The contents of a [`Queue`], behind its lock. Records are numbered from 1, in the order of their arrival.
#[derive(Debug, Default)]
struct State {
    /// The records that the writer has not taken yet.
    waiting: Vec<Record>,
    /// The size of the bodies of these records.
    waiting_bytes: usize,
    /// The requests that wait for the writer.
    wakers: Vec<Waker>,
    /// The number of the newest record.
    last_added: u64,
    /// The number of the last record that the writer has written or lost.
    last_settled: u64,
    /// The number of the last record of the latest batch in which changes were lost.
    last_failed: u64,
    /// The number of the newest record at the previous tick.
    last_added_at_tick: u64,
    /// The numbers of refusals and of sign-ins since the previous tick.
    since_tick: ByLog<u64>,
    /// The numbers of records that were not admitted, and that the writer has not been told of.
    omitted: ByLog<u64>,
    /// The reason why the latest batch could not be written.
    failure: Option<String>,
    /// True if the writer is more than a whole tick behind.
    is_stalled: bool,
    writer: WriterState,
}

/// The activity of the writer. The order matters: a request for a later variant overrules an earlier variant.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
enum WriterState {
    /// The writer waits for a notification.
    Sleeping,
    /// The writer is busy with records, or is about to take them.
    #[default]
    Working,
    /// The writer has to run even without new records, to write how many records are missing.
    CatchingUp,
    /// The queue is closed: the next batch is the last.
    Ending,
}

/// The number of a record in the queue; `None` if the record was not admitted.
#[derive(Clone, Copy, Debug)]
pub struct Ticket(Option<u64>);

/// The next work of the writer. The writer reuses one batch, so that the room for records is allocated once.
#[derive(Debug, Default)]
pub struct Batch {
    /// The records to write, the oldest first.
    pub records: Vec<Record>,
    /// The numbers of records that were not admitted to the queue.
    pub omitted: ByLog<u64>,
    /// Set once the queue is closed.
    pub is_last: bool,
    /// The number of the last record that the batch covers.
    last_record: u64,
    /// Room for the wakers of the queue, which are woken outside of its lock.
    wakers: Vec<Waker>,
}

impl Queue {
    /// Creates a queue. If the queue is strict, a change runs only after its record is on the disk.
    pub fn new(is_strict: bool) -> Self {
        Self { is_strict, ..Self::default() }
    }

    /// Returns true if a change may run only after its record is on the disk.
    pub const fn is_strict(&self) -> bool {
        self.is_strict
    }

    /// Adds a record without waiting. A record for which there is no room is only counted.
    pub fn add(&self, mut record: Record) -> Ticket {
        let mut state = self.state();
        if !state.admit(record.log) {
            *state.omitted.of(record.log) += 1;
            return Ticket(None);
        }
        if let Some(body) = record.given.body() {
            if body.len() > BODY_BYTES_MAX || state.waiting_bytes > WAITING_BYTES_MAX {
                drop(take(body));
            }
            state.waiting_bytes += body.len();
        }
        state.waiting.push(record);
        state.last_added += 1;
        let ticket = Ticket(Some(state.last_added));
        self.notify_writer(state, WriterState::Working);
        ticket
    }

    /// Returns the ticket of the newest record.
    pub fn newest(&self) -> Ticket {
        Ticket(Some(self.state().last_added))
    }

    /// Waits until a record is in its file. Returns false if the record was not admitted, or if the disk fails or
    /// hangs.
    pub fn written(&self, ticket: Ticket) -> impl Future<Output = bool> {
        poll_fn(move |context| {
            let Ticket(Some(number)) = ticket else { return Poll::Ready(false) };
            let mut state = self.state();
            if number <= state.last_settled {
                return Poll::Ready(number > state.last_failed);
            }
            if state.is_stalled {
                return Poll::Ready(false);
            }
            state.wakers.push(context.waker().clone());
            Poll::Pending
        })
    }

    /// Returns the reason why records are not written at present; `None` if they are.
    pub fn failure(&self) -> Option<String> {
        let state = self.state();
        let stalled = || state.is_stalled.then(|| String::from("the disk does not answer"));
        state.failure.clone().or_else(stalled)
    }

    /// Marks the passing of a second.
    ///
    /// If a record from before the previous tick is still not written, the writer counts as stalled, and requests
    /// stop waiting for it.
    pub fn tick(&self) {
        let mut state = self.state();
        state.since_tick = ByLog::default();
        state.is_stalled = state.last_settled < state.last_added_at_tick;
        state.last_added_at_tick = state.last_added;
        if state.is_stalled {
            state.wakers.drain(..).for_each(Waker::wake);
        }
        if state.failure.is_some() || state.omitted != ByLog::default() {
            self.notify_writer(state, WriterState::CatchingUp);
        }
    }

    /// Admits no more records, and lets the writer end after the waiting records.
    pub fn close(&self) {
        self.notify_writer(self.state(), WriterState::Ending);
    }

    /// Blocks until the writer has work, and moves that work into an empty batch.
    pub fn take(&self, batch: &mut Batch) {
        let mut state = self.state();
        while state.waiting.is_empty() && state.writer <= WriterState::Working {
            state.writer = WriterState::Sleeping;
            state = self.has_work.wait(state).ignore_poison();
        }
        std::mem::swap(&mut state.waiting, &mut batch.records);
        state.waiting_bytes = 0;
        batch.last_record = state.last_added;
        batch.is_last = state.writer == WriterState::Ending;
        // Omissions are handed over only after a tick or at the end, so a flood costs one entry a second.
        if state.writer > WriterState::Working {
            batch.omitted = take(&mut state.omitted);
        }
        if !batch.is_last {
            state.writer = WriterState::Working;
        }
    }

    /// Reports that the writer is done with a batch, and wakes the waiting requests.
    ///
    /// `failure` is the reason if a file could not be written. `has_lost_changes` is true if that was the file of
    /// the changes.
    pub fn settle(&self, batch: &mut Batch, failure: Option<String>, has_lost_changes: bool) {
        let mut state = self.state();
        state.last_settled = batch.last_record;
        state.failure = failure;
        state.is_stalled = false;
        if has_lost_changes {
            state.last_failed = batch.last_record;
        }
        std::mem::swap(&mut state.wakers, &mut batch.wakers);
        drop(state);
        batch.wakers.drain(..).for_each(Waker::wake);
    }

    /// Asks the writer for an activity, and wakes the writer if it sleeps.
    fn notify_writer(&self, mut state: MutexGuard<'_, State>, requested: WriterState) {
        let was_sleeping = state.writer == WriterState::Sleeping;
        state.writer = state.writer.max(requested);
        drop(state);
        if was_sleeping {
            self.has_work.notify_one();
        }
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().ignore_poison()
    }
}

impl State {
    /// Counts a new record of this kind, and returns true if the queue has room for the record.
    fn admit(&mut self, log: Log) -> bool {
        if self.writer == WriterState::Ending {
            return false;
        }
        if log == Log::Changes {
            return self.waiting.len() < WAITING_MAX;
        }
        let count = self.since_tick.of(log);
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
        let queue = Queue::default();
        let mut batch = Batch::default();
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
        let queue = Queue::default();
        let mut batch = Batch::default();
        for _ in 0..100 {
            (0..300).for_each(|_| _ = queue.add(record(Log::Refusals)));
            queue.tick();
        }
        queue.add(record(Log::Changes));
        queue.take(&mut batch);
        assert_eq!((batch.records.len(), batch.records[1_000].log), (1_001, Log::Changes));
        assert_eq!(batch.omitted, ByLog { refusals: 29_000, ..ByLog::default() });
    }
}
