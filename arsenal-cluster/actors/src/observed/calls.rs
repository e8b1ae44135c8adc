//! Records the callbacks of an observed actor other than `handle`.
//!
//! The expansion creates a [`Call`], runs the body of the callback through [`Call::run`], and passes the result
//! through [`Call::finish`].

use std::sync::Arc;

use super::{Observed, declare_limits_of, ending::EndWatcher, types_of, workers::StartingWorker};
use crate::{
    callbacks::{self, Failure, watched},
    library::{Library, any_actor, remember},
    recording::{Callback, Record, Types, is_disabled, records},
};

/// One call of a callback of an observed actor.
#[derive(Debug)]
pub struct Call {
    /// The record of the actor; `None` if the actor has no record, or if another of its callbacks has called this
    /// callback.
    record: Option<Arc<Record>>,
    callback: Callback,
    /// Set in a `pre_start` that has begun the record.
    start: Option<PendingStart>,
}

/// An actor whose `pre_start` has not succeeded yet, and whose record must end if that callback fails.
#[derive(Debug)]
pub(super) enum PendingStart {
    Actor(Arc<EndWatcher>),
    Worker(StartingWorker),
}

impl Call {
    /// Begins the record of the actor `A`, with the messages `M` and the state `S`.
    pub fn pre_start<L: Library, A: Observed, M: 'static, S>(cell: &L::Cell) -> Self {
        if is_disabled() {
            return Self::of(None, Callback::PreStart);
        }
        declare_limits_of::<A>();
        Self::starting::<L>(cell, types_of::<A, M, S>())
    }

    /// Does the work of [`Self::pre_start`], and is compiled once for each version of ractor instead of each actor
    /// type.
    fn starting<L: Library>(cell: &L::Cell, types: Types) -> Self {
        // A wrapper around the actor, such as `Instrumented`, may have begun the record already.
        if L::local(cell).is_none_or(|local| records::get(local).is_some()) {
            return Self::of(None, Callback::PreStart);
        }
        let (record, watcher) =
            EndWatcher::begin(any_actor::<L>(cell.clone()), types, Box::new(()));
        Self::with_start(record, PendingStart::Actor(watcher))
    }

    /// Begins any callback after `pre_start`.
    pub fn later<L: Library>(cell: &L::Cell, callback: Callback) -> Self {
        let call = Self::of(L::local(cell).and_then(records::get), callback);
        call.started_under::<L>(|| L::supervisor(cell))
    }

    /// Returns the call of a `pre_start` that has begun this record.
    pub(super) fn with_start(record: Arc<Record>, start: PendingStart) -> Self {
        Self { record: Some(record), callback: Callback::PreStart, start: Some(start) }
    }

    /// Returns a call that writes to the record, unless another callback or the handler is running: a nested call
    /// is part of the outer call.
    pub(super) fn of(record: Option<Arc<Record>>, callback: Callback) -> Self {
        Self { record: record.filter(|record| !record.is_occupied()), callback, start: None }
    }

    /// Records the supervisor if this is `post_start`: ractor links an actor after its `pre_start`.
    pub(super) fn started_under<L: Library>(
        self,
        supervisor: impl FnOnce() -> Option<L::Cell>,
    ) -> Self {
        if self.callback == Callback::PostStart
            && let Some(record) = &self.record
        {
            let supervisor = supervisor().map(any_actor::<L>);
            callbacks::started(record, supervisor.as_ref().map(|actor| actor.key().pid));
            if let Some(supervisor) = supervisor {
                remember(supervisor);
            }
        }
        self
    }

    /// Runs the body of the callback, as the program wrote it.
    pub fn run<T, F>(&self, body: F) -> impl Future<Output = F::Output>
    where
        F: Future<Output = Result<T, Failure>>,
    {
        watched(self.record.as_deref(), self.callback, body)
    }

    /// Notes the outcome of [`Self::run`], and returns the outcome unchanged.
    pub fn finish<T>(mut self, outcome: Result<T, Failure>) -> Result<T, Failure> {
        // Taking the start keeps `drop` from ending the record.
        if outcome.is_ok()
            && let Some(PendingStart::Worker(worker)) = self.start.take()
        {
            worker.has_started();
        }
        outcome
    }
}

impl Drop for Call {
    /// Ends the record after a start that failed or was given up. Before 0.16, ractor may not mark such an actor as
    /// stopped.
    fn drop(&mut self) {
        match self.start.take() {
            Some(PendingStart::Actor(watcher)) => watcher.end(),
            Some(PendingStart::Worker(worker)) => worker.has_failed(),
            None => {}
        }
    }
}
