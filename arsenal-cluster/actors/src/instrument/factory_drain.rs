//! Draining of ractor's factories: a factory ends after its jobs.
//!
//! A factory moves all messages from its mailbox to its queue at once, and discards the queue when
//! its actor ends. Draining it like any other actor therefore loses the jobs. The drain message of
//! a factory has the job's type as a parameter, which only the lifecycle hooks know.

use std::{
    collections::BTreeMap,
    sync::{Mutex, MutexGuard},
};

use arsenal_core::locks::IgnorePoison as _;
use futures_util::future::{BoxFuture, FutureExt as _};
use ractor::{
    ActorCell, ActorProcessingErr, ActorRef, ActorStatus, Message,
    factory::{FactoryLifecycleHooks, FactoryMessage, JobKey},
};

use super::CountedFactory;
use crate::recording::records;

/// The handle that asks a factory to end after its jobs.
struct Drain {
    cell: ActorCell,
    tell: Box<dyn Fn() + Send>,
}

/// The known factories, by the local part of their actor ids.
static FACTORIES: Mutex<BTreeMap<u64, Drain>> = Mutex::new(BTreeMap::new());

fn factories() -> MutexGuard<'static, BTreeMap<u64, Drain>> {
    FACTORIES.lock().ignore_poison()
}

/// Asks a factory to accept no more jobs and to end after those that it has. Returns false if the
/// actor is not a known factory.
#[doc(hidden)]
pub fn drain_factory(cell: &ActorCell) -> bool {
    factories().get(&cell.get_id().pid()).map(|factory| (factory.tell)()).is_some()
}

/// True if the actor is a factory that would lose its jobs if it were drained.
#[doc(hidden)]
pub fn loses_jobs(cell: &ActorCell) -> bool {
    let pid = cell.get_id().pid();
    let is_factory = |message: &str| message.starts_with("ractor::factory::");
    !factories().contains_key(&pid)
        && records::get(pid).is_some_and(|record| is_factory(record.types.message))
}

impl<K: JobKey, M: Message> FactoryLifecycleHooks<K, M> for CountedFactory {
    fn on_factory_started(
        &self,
        factory: ActorRef<FactoryMessage<K, M>>,
    ) -> BoxFuture<'_, Result<(), ActorProcessingErr>> {
        let cell = factory.get_cell();
        let tell = Box::new(move || {
            // An error means that the factory has ended.
            let _has_ended = factory.cast(FactoryMessage::DrainRequests);
        });
        let mut factories = factories();
        factories.retain(|_, factory| factory.cell.get_status() < ActorStatus::Stopped);
        factories.insert(cell.get_id().pid(), Drain { cell, tell });
        async { Ok(()) }.boxed()
    }
}
