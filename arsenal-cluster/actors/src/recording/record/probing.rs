//! The part of a record that a profiler uses: the label of the actor, and the task of its waiting handler.

use std::{sync::atomic::Ordering::Relaxed, task::Waker, time::Duration};

use arsenal_core::profiling::{Label, Probe};

use super::{Arrival, Callback, Flag, Record};

impl Record {
    /// Returns the label of the running handler or callback, or of the last handler.
    pub fn label(&self) -> Label {
        match self.callback() {
            Some((callback, _since)) => self.label_of(callback),
            None => self.label_of_handler(),
        }
    }

    /// Returns the label of the actor as a whole.
    pub fn label_without_message(&self) -> Label {
        self.own.label.with_detail(Arrival::NO_VARIANT)
    }

    /// Returns the label of the running handler, or of the last handler.
    #[inline]
    pub(crate) fn label_of_handler(&self) -> Label {
        self.own.label.with_detail(self.own.variant.load(Relaxed))
    }

    /// Returns the label of a callback of this actor.
    pub(crate) fn label_of(&self, callback: Callback) -> Label {
        self.own.label.with_detail(callback.detail())
    }

    /// Returns the total time for which the actor has kept a thread busy, including a handler that does so now.
    pub fn busy_until(&self, now: u64) -> Duration {
        let ongoing = match self.handling(now) {
            // The start of a handler is known only to a tick, and that error would be added to each short handler.
            Some(handler) if !handler.waits && handler.duration >= super::reading::BLOCKS_FROM => {
                handler.duration
            }
            Some(_) | None => Duration::ZERO,
        };
        Duration::from_nanos(self.own.busy_nanos.load(Relaxed)) + ongoing
    }

    /// Wakes the waiting handler, so that it answers the probe.
    pub fn ask(&self, probe: Box<dyn Probe>) {
        if let Some(task) = self.waiter.get().and_then(|waiter| waiter.ask(probe)) {
            self.set(Flag::Probed, true);
            task.wake();
        }
    }

    /// Has the waiting handler polled again, if there is one.
    pub(crate) fn wake_handler(&self) {
        if let Some(task) = self.waiter.get().and_then(|waiter| waiter.task()) {
            task.wake();
        }
    }

    /// Takes back a probe that was not answered, so that no later handler answers the probe.
    pub fn withdraw(&self) {
        if let Some(waiter) = self.waiter.get() {
            waiter.withdraw();
        }
    }

    /// Forgets whose reply the handler waits for. The poll of a probe keeps the callee, so the profiler calls this
    /// if the reply has arrived in that poll.
    pub fn forget_callee(&self) {
        self.own.waits_for.store(crate::recording::waiting::NOBODY, Relaxed);
    }

    /// Notes the task that polls the actor.
    #[cold]
    pub(crate) fn set_task(&self, task: &Waker) {
        self.waiter.get_or_init(Box::default).set_task(task);
        self.set(Flag::HasTask, true);
    }

    /// Forgets the task that polls the actor: `pre_start` runs in the task of the spawner, and a waker keeps the
    /// memory of its task alive.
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
        let waker = self.waiter.get()?.probe(task);
        if waker.is_none() {
            self.note_wake_by_arsenal();
        }
        waker
    }
}
