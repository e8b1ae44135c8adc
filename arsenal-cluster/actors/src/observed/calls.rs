//! The callbacks of an observed actor other than `handle`.

use std::sync::Arc;

use super::{Observed, ending::Ending, workers::Unstarted};
use crate::{
    callbacks::{self, Failure, watched},
    library::{Library, any_actor, remember},
    recording::{Callback, Record, Types, records},
};

/// One call of a callback.
#[derive(Debug)]
pub struct Call {
    /// `None` if another callback of the actor has called this one, or if the actor has no record.
    record: Option<Arc<Record>>,
    callback: Callback,
    start: Option<Start>,
}

/// A start that has not succeeded yet.
#[derive(Debug)]
pub(super) enum Start {
    Actor(Arc<Ending>),
    Worker(Unstarted),
}

impl Call {
    /// Begins the record of the actor `A`, with the messages `M` and the state `S`.
    pub fn pre_start<L: Library, A: Observed, M: 'static, S>(cell: &L::Cell) -> Self {
        Self::starting::<L>(
            cell,
            Types { ends_with_child: !A::SUPERVISES, ..Types::of_attribute::<A, M, S>() },
        )
    }

    fn starting<L: Library>(cell: &L::Cell, types: Types) -> Self {
        // A wrapper around the actor may have begun it.
        if L::local(cell).is_none_or(|local| records::get(local).is_some()) {
            return Self::of(None, Callback::PreStart);
        }
        let (record, ending) = Ending::begin(any_actor::<L>(cell.clone()), types, Box::new(()));
        Self::with_start(record, Start::Actor(ending))
    }

    /// Begins any later callback.
    pub fn later<L: Library>(cell: &L::Cell, callback: Callback) -> Self {
        let call = Self::of(L::local(cell).and_then(records::get), callback);
        call.started_under::<L>(|| L::supervisor(cell))
    }

    pub(super) fn with_start(record: Arc<Record>, start: Start) -> Self {
        Self { record: Some(record), callback: Callback::PreStart, start: Some(start) }
    }

    pub(super) fn of(record: Option<Arc<Record>>, callback: Callback) -> Self {
        Self { record: record.filter(|record| !record.is_occupied()), callback, start: None }
    }

    /// Records the supervisor if this is `post_start`: ractor links an actor after its `pre_start`.
    pub(super) fn started_under<L: Library>(
        self,
        supervisor: impl FnOnce() -> Option<L::Cell>,
    ) -> Self {
        if let (Some(record), Callback::PostStart) = (&self.record, self.callback) {
            let supervisor = supervisor().map(any_actor::<L>);
            callbacks::started(record, supervisor.as_ref().map(|actor| actor.key().pid));
            supervisor.into_iter().for_each(remember);
        }
        self
    }

    /// Runs the code of the program.
    pub fn run<T, F>(&self, body: F) -> impl Future<Output = F::Output>
    where
        F: Future<Output = Result<T, Failure>>,
    {
        watched(self.record.as_deref(), self.callback, body)
    }

    /// Takes the outcome of [`Self::run`], and returns it.
    pub fn finish<T>(mut self, outcome: Result<T, Failure>) -> Result<T, Failure> {
        if outcome.is_ok()
            && let Some(Start::Worker(worker)) = self.start.take()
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
            Some(Start::Actor(ending)) => ending.end(),
            Some(Start::Worker(worker)) => worker.has_failed(),
            None => {}
        }
    }
}
