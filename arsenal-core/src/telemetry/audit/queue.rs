//! The queue between the requests and the writers of the audit.
//!
//! A request adds its record and gets a [`Ticket`], with which it can wait until the record is written. A
//! writer takes all waiting records as one [`Batch`], writes them, and settles the batch, which wakes those
//! requests. Once a second, [`Queue::tick`] notices a writer that hangs, so that no request needs a timer of
//! its own.
//!
//! There are two writers, of which one works at a time. To wake a thread and be woken by it costs more than a whole request,
//! so a task writes the batches that are sure to be quick on a sound disk. The thread writes all others.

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

/// Maximum size of the bodies in a batch of the task, which holds up a thread of the requests while it reads them.
const QUICK_BYTES_MAX: usize = 256 << 10;

/// The audit records of one node that are not written yet.
#[derive(Debug, Default)]
pub struct Queue {
    /// True if a change may run only after its record is on the disk.
    is_strict: bool,
    state: Mutex<State>,
    /// Wakes the thread that writes.
    has_work: Condvar,
    /// Wakes the thread that ticks.
    is_active: Condvar,
}

/// The contents of a [`Queue`], behind its lock. Records are numbered from 1, in the order of their arrival.
#[derive(Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent of each other")]
struct State {
    /// The records that the writer has not taken yet.
    waiting: Vec<Record>,
    /// The size of the bodies of these records.
    waiting_bytes: usize,
    /// The requests that wait for the writer, each with the number of its record.
    wakers: Vec<(u64, Waker)>,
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
    demand: Demand,
    /// True while a writer has a batch.
    is_writing: bool,
    /// True if the next changes can be written at once: see [`Settlement`].
    is_next_quick: bool,
    /// True if a refusal or a sign-in waits. No request waits for these, so they are left to the thread.
    has_unchanging: bool,
    /// True if there is a task that writes.
    has_task: bool,
    /// That task, while it has nothing to do.
    sleeping_task: Option<Waker>,
    is_thread_asleep: bool,
    is_clock_asleep: bool,
}

/// The work of the thread besides writing new records. The order matters: a later variant overrules an earlier variant.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
enum Demand {
    #[default]
    Nothing,
    /// It has to run even without new records, to write how many records are missing.
    CatchingUp,
    /// The queue is closed: the next batch is the last.
    Ending,
}

/// One of the two writers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Writer {
    Task,
    Thread,
}

/// The report of a writer on a batch.
#[derive(Debug, Default)]
pub struct Settlement {
    /// The reason, if a file could not be written.
    pub failure: Option<String>,
    /// True if that was the file of the changes.
    pub has_lost_changes: bool,
    /// True if the next changes only have to be appended to an open file, without a wait for the disk.
    pub is_next_quick: bool,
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
            self.wake_clock(&mut state);
            return Ticket(None);
        }
        if let Some(body) = record.given.body() {
            if body.len() > BODY_BYTES_MAX || state.waiting_bytes > WAITING_BYTES_MAX {
                drop(take(body));
            }
            state.waiting_bytes += body.len();
        }
        state.has_unchanging |= record.log != Log::Changes;
        state.waiting.push(record);
        state.last_added += 1;
        let ticket = Ticket(Some(state.last_added));
        self.wake_clock(&mut state);
        self.wake_writer(state);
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
            state.wakers.push((number, context.waker().clone()));
            Poll::Pending
        })
    }

    /// Returns the reason why records are not written at present; `None` if they are.
    pub fn failure(&self) -> Option<String> {
        let state = self.state();
        let stalled = || state.is_stalled.then(|| String::from("the disk does not answer"));
        state.failure.clone().or_else(stalled)
    }

    /// Blocks until there is a reason to tick, so that an idle audit wakes no thread. Returns false once the queue is closed
    /// and written.
    pub fn wait_until_active(&self) -> bool {
        let mut state = self.state();
        loop {
            let is_behind = state.last_settled < state.last_added;
            if state.demand == Demand::Ending {
                return is_behind;
            }
            if is_behind || state.last_added_at_tick < state.last_added || state.has_gaps() {
                return true;
            }
            state.is_clock_asleep = true;
            state = self.is_active.wait(state).ignore_poison();
        }
    }

    /// Marks the passing of a second.
    ///
    /// If a record from before the previous tick is still not written, the writer counts as stalled, and requests
    /// stop waiting for it. Returns true in that case.
    pub fn tick(&self) -> bool {
        let mut state = self.state();
        state.since_tick = ByLog::default();
        let is_stalled = state.last_settled < state.last_added_at_tick;
        state.is_stalled = is_stalled;
        state.last_added_at_tick = state.last_added;
        if is_stalled {
            state.wakers.drain(..).for_each(|(_, waker)| waker.wake());
        }
        // The thread also steps in for a task whose runtime is blocked, or has ended.
        if state.has_gaps() || !state.waiting.is_empty() {
            state.demand = state.demand.max(Demand::CatchingUp);
            self.wake_writer(state);
        }
        is_stalled
    }

    /// Admits no more records, and lets the writers end after the waiting records.
    pub fn close(&self) {
        let mut state = self.state();
        state.demand = Demand::Ending;
        self.wake_clock(&mut state);
        self.wake_writer(state);
    }

    /// Blocks until the thread has work, and moves that work into an empty batch.
    pub fn take(&self, batch: &mut Batch) {
        let mut state = self.state();
        while state.next_writer() != Some(Writer::Thread) {
            state.is_thread_asleep = true;
            state = self.has_work.wait(state).ignore_poison();
        }
        state.is_thread_asleep = false;
        state.fill(batch);
    }

    /// Waits until the task has work, and returns true if it had to wait. From the first call on, the thread leaves the quick
    /// batches to the task.
    pub fn until_quick_work(&self) -> impl Future<Output = bool> {
        let mut has_waited = false;
        poll_fn(move |context| {
            let mut state = self.state();
            state.has_task = true;
            if state.next_writer() == Some(Writer::Task) {
                return Poll::Ready(has_waited);
            }
            has_waited = true;
            state.sleeping_task = Some(context.waker().clone());
            Poll::Pending
        })
    }

    /// Moves the work of the task into an empty batch. Returns false if it has none.
    pub fn take_quick_work(&self, batch: &mut Batch) -> bool {
        let mut state = self.state();
        let has_work = state.next_writer() == Some(Writer::Task);
        if has_work {
            state.fill(batch);
        }
        has_work
    }

    /// Reports that a writer is done with a batch, and wakes the requests that wait for its records.
    pub fn settle(&self, batch: &mut Batch, settlement: Settlement) {
        let mut state = self.state();
        state.last_settled = batch.last_record;
        state.failure = settlement.failure;
        state.is_next_quick = settlement.is_next_quick;
        state.is_stalled = false;
        state.is_writing = false;
        if settlement.has_lost_changes {
            state.last_failed = batch.last_record;
        }
        let last_record = batch.last_record;
        let settled = state.wakers.extract_if(.., |(number, _)| *number <= last_record);
        batch.wakers.extend(settled.map(|(_, waker)| waker));
        if state.failure.is_some() {
            self.wake_clock(&mut state);
        }
        self.wake_writer(state);
        batch.wakers.drain(..).for_each(Waker::wake);
    }

    /// Wakes the writer whose turn it is, if it sleeps.
    fn wake_writer(&self, mut state: MutexGuard<'_, State>) {
        match state.next_writer() {
            Some(Writer::Task) => {
                let task = state.sleeping_task.take();
                drop(state);
                if let Some(task) = task {
                    task.wake();
                }
            }
            Some(Writer::Thread) if state.is_thread_asleep => {
                state.is_thread_asleep = false;
                drop(state);
                self.has_work.notify_one();
            }
            Some(Writer::Thread) | None => {}
        }
    }

    fn wake_clock(&self, state: &mut State) {
        if take(&mut state.is_clock_asleep) {
            self.is_active.notify_one();
        }
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().ignore_poison()
    }
}

impl State {
    /// Returns the writer that has to take the next batch; `None` if there is none to take now.
    fn next_writer(&self) -> Option<Writer> {
        if self.is_writing || (self.waiting.is_empty() && self.demand == Demand::Nothing) {
            return None;
        }
        let is_quick = self.is_next_quick
            && self.demand == Demand::Nothing
            && !self.has_unchanging
            && self.waiting_bytes <= QUICK_BYTES_MAX;
        Some(if is_quick && self.has_task { Writer::Task } else { Writer::Thread })
    }

    /// Moves all that waits into an empty batch.
    fn fill(&mut self, batch: &mut Batch) {
        std::mem::swap(&mut self.waiting, &mut batch.records);
        self.waiting_bytes = 0;
        self.has_unchanging = false;
        self.is_writing = true;
        batch.last_record = self.last_added;
        batch.is_last = self.demand == Demand::Ending;
        // Omissions are handed over only after a tick or at the end, so a flood costs one entry a second.
        if self.demand != Demand::Nothing {
            batch.omitted = take(&mut self.omitted);
        }
        if !batch.is_last {
            self.demand = Demand::Nothing;
        }
    }

    /// Returns true if records are missing that no entry has reported yet.
    fn has_gaps(&self) -> bool {
        self.failure.is_some() || self.omitted != ByLog::default()
    }

    /// Counts a new record of this kind, and returns true if the queue has room for the record.
    fn admit(&mut self, log: Log) -> bool {
        if self.demand == Demand::Ending {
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
    use crate::{principal::Principal, telemetry::audit::Given};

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
        queue.settle(&mut batch, Settlement::default());
        assert_eq!((queue.written(ticket).now_or_never(), queue.failure()), (Some(true), None));
    }

    /// Returns a queue with a task, whose thread has written a first batch.
    fn queue_with_task(is_next_quick: bool) -> Queue {
        let queue = Queue::default();
        let mut batch = Batch::default();
        queue.add(record(Log::Changes));
        assert_eq!(queue.until_quick_work().now_or_never(), None, "no file is open yet");
        queue.take(&mut batch);
        queue.settle(&mut batch, Settlement { is_next_quick, ..Settlement::default() });
        queue
    }

    #[test]
    fn the_task_gets_only_small_changes_that_can_be_appended_at_once() {
        let large = Given::Json(vec![b' '; QUICK_BYTES_MAX + 1].into());
        let cases = [
            (true, record(Log::Changes), Writer::Task),
            (false, record(Log::Changes), Writer::Thread),
            (true, record(Log::Refusals), Writer::Thread),
            (true, Record { given: large, ..record(Log::Changes) }, Writer::Thread),
        ];
        for (is_next_quick, record, writer) in cases {
            let queue = queue_with_task(is_next_quick);
            queue.add(record);
            assert_eq!(queue.state().next_writer(), Some(writer));
            assert_eq!(queue.take_quick_work(&mut Batch::default()), writer == Writer::Task);
        }
    }

    #[test]
    fn the_thread_steps_in_for_a_task_that_does_not_come_but_not_for_one_that_writes() {
        let queue = queue_with_task(true);
        let mut batch = Batch::default();
        queue.add(record(Log::Changes));
        assert!(queue.take_quick_work(&mut batch));
        queue.add(record(Log::Changes));
        queue.tick();
        assert_eq!(queue.state().next_writer(), None);
        queue.settle(&mut batch, Settlement { is_next_quick: true, ..Settlement::default() });
        assert_eq!(queue.state().next_writer(), Some(Writer::Thread));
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
