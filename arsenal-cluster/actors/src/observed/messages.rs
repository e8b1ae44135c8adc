//! The handler of an observed actor.

use std::sync::{Arc, LazyLock};

use futures_util::FutureExt as _;

use super::variants::discriminant_of;
use crate::{
    callbacks::{Failure, Given, handled, unrecorded},
    library::Library,
    recording::{Arrival, Record, Types, records},
    trace::Carried,
};

/// Stands in for the record of an actor that has none. Nothing is written to it.
static NOBODY: LazyLock<Arc<Record>> =
    LazyLock::new(|| Arc::new(Record::new(u64::MAX, Types::of_attribute::<(), (), ()>())));

/// A message that an actor is about to handle.
#[derive(Debug)]
pub struct Receipt {
    record: Arc<Record>,
    /// `None` if the message is not counted here: another callback of the actor has called the handler.
    arrival: Option<Arrival>,
}

/// The code of a handler, which owns the message.
struct Body<F>(F);

impl Receipt {
    /// Takes note of a message. `name` is asked once for each variant.
    #[inline]
    pub fn of<L: Library, M: 'static>(
        cell: &L::Cell,
        message: &M,
        name: impl FnOnce(&M) -> Option<String>,
    ) -> Self {
        // A closure has a type for each handler, so the search has one caller, and is inlined.
        let clone = |record: &Arc<Record>| Arc::clone(record);
        // The thread may remember that there was no record, from a message that was sent before the start.
        let find = |local| records::look(local, clone).or_else(|| records::get(local));
        Self::with(L::local(cell).and_then(find), Arrival::of_last::<M>(), message, name)
    }

    #[inline]
    pub(super) fn with<M>(
        record: Option<Arc<Record>>,
        mut arrival: Arrival,
        message: &M,
        name: impl FnOnce(&M) -> Option<String>,
    ) -> Self {
        let Some(record) = record else {
            return Self { record: Arc::clone(&NOBODY), arrival: None };
        };
        if record.is_occupied() {
            return Self { record, arrival: None };
        }
        if record.types.message_spec.is_none() {
            arrival.variant = discriminant_of(message);
            record.name_message(arrival.variant, || name(message));
        }
        Self { record, arrival: Some(arrival) }
    }

    /// Runs the code of the program.
    #[expect(clippy::inline_always, reason = "what is spared for each message counts")]
    #[inline(always)]
    pub fn run<F>(&self, body: F) -> impl Future<Output = F::Output>
    where
        F: Future<Output = Result<(), Failure>>,
    {
        match self.arrival {
            Some(arrival) => handled(&self.record, arrival, Body(body), |Body(body)| body),
            None => unrecorded(&self.record, body),
        }
    }

    /// Runs the code of a worker, which returns the key of its job.
    pub fn run_job<K>(
        &self,
        key: &mut Option<K>,
        body: impl Future<Output = Result<K, Failure>>,
    ) -> impl Future<Output = Result<(), Failure>> {
        self.run(body.map(|outcome| outcome.map(|done| *key = Some(done))))
    }

    /// Returns the key that [`Self::run_job`] has left, or else an error: a factory would wait for ever for its job.
    pub fn key_of_job<K>(key: Option<K>) -> Result<K, Failure> {
        key.ok_or_else(|| "the job was dropped by an operation of Arsenal".into())
    }
}

impl<F> Given for Body<F> {
    fn show_state(&mut self, _: &Record) {}

    /// Drops the message if the actor has lost its name. It cannot be sent on from here.
    #[cfg(feature = "ractor")]
    fn screened(self, record: &Record, _: Option<&Carried>) -> Option<Self> {
        (!record.is_screened_off()).then_some(self)
    }

    #[cfg(not(feature = "ractor"))]
    fn screened(self, _: &Record, _: Option<&Carried>) -> Option<Self> {
        Some(self)
    }
}
