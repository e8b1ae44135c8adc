//! Records the messages that the handler of an observed actor gets. This code runs for each message.

use std::sync::Arc;

use futures_util::FutureExt as _;

use super::variants::discriminant_of;
use crate::{
    callbacks::{Failure, Given, handled, unrecorded},
    library::Library,
    recording::{Arrival, Record, Types, is_disabled, records},
    trace::Carried,
};

thread_local! {
    /// A record that stands in for the record of an actor that has none. Nothing is written to it. If observing is off, each
    /// message takes it, so threads must not share its reference count.
    static NO_RECORD: Arc<Record> = Arc::new(Record::new(u64::MAX, Types::of_attribute::<(), (), ()>()));
}

/// A message that an actor is about to handle.
#[derive(Debug)]
pub struct Receipt {
    record: Arc<Record>,
    /// The metadata of the message; `None` if the message is not counted here, because the actor has no record or
    /// because another of its callbacks has called the handler.
    arrival: Option<Arrival>,
}

/// The code of a handler, which owns the message.
struct Body<F>(F);

impl Receipt {
    /// Takes note of a message for the actor `cell`. `name` returns the name of the variant, and is called once for
    /// each variant.
    #[inline]
    pub fn of<L: Library, M: 'static>(
        cell: &L::Cell,
        message: &M,
        name: impl FnOnce(&M) -> Option<String>,
    ) -> Self {
        // This closure has another type for each handler, so each copy of `look` has one caller, and is inlined.
        let clone = |record: &Arc<Record>| Arc::clone(record);
        let find = |local| records::look(local, clone).or_else(|| look_again(local));
        Self::with(L::local(cell).and_then(find), Arrival::of_last_unboxed::<M>(), message, name)
    }

    /// Takes note of a message for the actor with this record.
    #[inline]
    pub(super) fn with<M>(
        record: Option<Arc<Record>>,
        mut arrival: Arrival,
        message: &M,
        name: impl FnOnce(&M) -> Option<String>,
    ) -> Self {
        let Some(record) = record else {
            return Self { record: NO_RECORD.with(Arc::clone), arrival: None };
        };
        if record.is_occupied() {
            return Self { record, arrival: None };
        }
        // A type that derives `ArsenalMessage` knows its variants. For any other type, they are learnt here.
        if record.types.message_spec.is_none() {
            arrival.variant = discriminant_of(message);
            record.name_message(arrival.variant, || name(message));
        }
        Self { record, arrival: Some(arrival) }
    }

    /// Runs the body of the handler, as the program wrote it.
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

    /// Runs the body of a worker's handler, and stores the key of the job that the body returns in `key`.
    pub fn run_job<K>(
        &self,
        key: &mut Option<K>,
        body: impl Future<Output = Result<K, Failure>>,
    ) -> impl Future<Output = Result<(), Failure>> {
        self.run(body.map(|outcome| outcome.map(|job_key| *key = Some(job_key))))
    }

    /// Returns the key that [`Self::run_job`] has stored.
    ///
    /// There is no key if Arsenal has dropped the job. That is an error, because the factory would otherwise wait
    /// for the job for ever.
    pub fn key_of_job<K>(key: Option<K>) -> Result<K, Failure> {
        key.ok_or_else(|| "the job was dropped by an operation of Arsenal".into())
    }
}

/// Looks for a record without the cache, which may remember that there was none from a message that was sent before the
/// actor started.
#[cold]
fn look_again(local: u64) -> Option<Arc<Record>> {
    if is_disabled() { None } else { records::get(local) }
}

impl<F> Given for Body<F> {
    // The attribute has no access to the state, which the body has borrowed.
    fn show_state(&mut self, _: &Record) {}

    /// Drops the message if the actor has lost its name. The body owns the message, so it cannot be forwarded from
    /// here.
    #[cfg(feature = "ractor")]
    fn screened(self, record: &Record, _: Option<&Carried>) -> Option<Self> {
        (!record.is_screened_off()).then_some(self)
    }

    #[cfg(not(feature = "ractor"))]
    fn screened(self, _: &Record, _: Option<&Carried>) -> Option<Self> {
        Some(self)
    }
}
