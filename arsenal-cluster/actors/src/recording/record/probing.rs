//! The part of a record that a profiler uses: the label of the actor, and the task of its waiting handler.

use std::{sync::atomic::Ordering::Relaxed, task::Waker, time::Duration};

use arsenal_core::profiling::{Label, Probe};

use super::{Arrival, Callback, Flag, Record};

impl Record {
    /// Returns the label of the running handler or callback, or of the last handler.
    pub fn label(&self) -> Label {
        self.callback().map_or_else(|| self.label_of_handler(), |(one, _)| self.label_of(one))
    }

    /// Returns the label of the actor as a whole.
    pub fn label_without_message(&self) -> Label {
        self.own.label.with_detail(Arrival::NO_VARIANT)
    }

    #[inline]
    pub(crate) fn label_of_handler(&self) -> Label {
        self.own.label.with_detail(self.own.variant.load(Relaxed))
    }

    pub(crate) fn label_of(&self, callback: Callback) -> Label {
        self.own.label.with_detail(callback.detail())
    }

    /// Returns for how long the actor has kept a thread busy, with a handler that still does.
    pub fn busy_until(&self, now: u64) -> Duration {
        let running = self.handling(now).filter(|one| !one.waits).map(|one| one.duration);
        // The start of a handler is known to a tick, which would add to each short one.
        let running = running.filter(|duration| *duration >= super::reading::BLOCKS_FROM);
        Duration::from_nanos(self.own.busy_nanos.load(Relaxed)) + running.unwrap_or_default()
    }

    /// Wakes the waiting handler, so that it answers the probe.
    pub fn ask(&self, probe: Box<dyn Probe>) {
        if let Some(task) = self.waiter.get().and_then(|waiter| waiter.ask(probe)) {
            self.set(Flag::Probed, true);
            task.wake();
        }
    }

    /// Takes back a probe that was not answered, so that it meets no later handler.
    pub fn withdraw(&self) {
        self.waiter.get().into_iter().for_each(|waiter| waiter.withdraw());
    }

    /// Forgets whose reply the handler waits for: it has come in the poll of a probe, which keeps the callee.
    pub fn forget_callee(&self) {
        self.own.waits_for.store(crate::recording::waiting::NOBODY, Relaxed);
    }

    /// Notes the task that polls the actor.
    #[cold]
    pub(crate) fn set_task(&self, task: &Waker) {
        self.waiter.get_or_init(Box::default).set_task(task);
        self.set(Flag::HasTask, true);
    }

    /// Forgets the task. `pre_start` runs in that of the spawner, and a waker keeps the memory of its task.
    pub(crate) fn forget_task(&self) {
        if let Some(waiter) = self.waiter.get() {
            self.set(Flag::HasTask, false);
            waiter.clear();
        }
    }

    /// Returns the waker for a poll that answers a probe.
    #[cold]
    pub(crate) fn take_probe(&self, task: &Waker) -> Option<Waker> {
        self.set(Flag::Probed, false);
        self.waiter.get()?.probe(task)
    }
}
