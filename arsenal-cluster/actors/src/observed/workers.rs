//! Records the workers of factories that implement ractor's trait `Worker`.
//!
//! The callbacks of that trait get the factory and the number of the worker, but not the actor of the worker,
//! so the actor has to be inferred. A factory starts its workers one after the other, and links each worker
//! after its `pre_start`. From then until the next worker starts, the worker is the youngest child of its
//! factory.
//!
//! During `pre_start`, the worker is no child yet, so a stand-in has the record.

use std::{
    any::TypeId,
    collections::BTreeMap,
    future::pending,
    sync::{
        Arc, LazyLock, Mutex,
        atomic::{AtomicU64, Ordering::Relaxed},
    },
};

use arsenal_core::locks::IgnorePoison as _;
use dashmap::DashMap;
use futures_util::future::BoxFuture;

use super::{
    Call, Observed, Receipt, calls::PendingStart, declare_limits_of, ending::EndWatcher, types_of,
};
use crate::{
    callbacks,
    library::{
        ActorHandle, ActorKey, AnyActor, IDS_PER_VERSION, Library, ListingGuard, ProcessStatus,
        Signal, any_actor,
    },
    recording::{Arrival, Callback, Record, Types, is_disabled, panics, records},
};

/// The number of the next stand-in. The numbers are in the range of a 999th version of ractor, which no program
/// links.
static NEXT_STAND_IN: AtomicU64 = AtomicU64::new(999 * IDS_PER_VERSION);

/// The number of the actor of each worker.
static ACTORS: LazyLock<DashMap<WorkerSlot, u64>> = LazyLock::new(DashMap::new);

/// The youngest worker of each factory, until its actor is identified. The key is the number of the factory.
static YOUNGEST: Mutex<BTreeMap<u64, UnidentifiedWorker>> = Mutex::new(BTreeMap::new());

/// The position of a worker in its factory. A worker that replaces another worker gets the same slot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct WorkerSlot {
    /// The number of the actor of the factory.
    factory: u64,
    /// The number of the worker in the factory.
    number: usize,
}

/// A worker that is past its `pre_start`, and whose actor is not known yet.
#[derive(Clone, Copy)]
struct UnidentifiedWorker {
    slot: WorkerSlot,
    types: Types,
    /// The message type of the actor, which tells workers from other children of the factory.
    message_type: TypeId,
}

/// A worker, as its callbacks know it.
#[derive(Debug)]
pub struct Worker<'a, L: Library> {
    /// The actor of the factory.
    pub factory: &'a L::Cell,
    /// The number of the worker in the factory.
    pub number: usize,
}

impl<L: Library> Worker<'_, L> {
    /// Begins the `pre_start` of the worker `W`, with the jobs `M` and the state `S`. `message_type` is the type of
    /// the messages of the worker's actor.
    pub fn pre_start<W: Observed, M: 'static, S>(self, message_type: TypeId) -> Call {
        declare_limits_of::<W>();
        // The factory gets the jobs, so a description of their type says nothing about this mailbox.
        let types = Types { message_spec: None, is_worker: true, ..types_of::<W, M, S>() };
        let Some(slot) = self.slot() else { return Call::of(None, Callback::PreStart) };
        let factory = any_actor::<L>(self.factory.clone());
        // This is the last moment at which the previous worker is the youngest child.
        identify_youngest(&factory, None);
        panics::note_panics();
        let record = records::begin(NEXT_STAND_IN.fetch_add(1, Relaxed), types);
        record.started_under(Some(slot.factory), 0);
        record.protect();
        let stand_in = AnyActor::Other(Arc::new(StandIn { local: record.local, factory }));
        let starting = StartingWorker {
            record: Arc::clone(&record),
            slot,
            message_type,
            _listing: ListingGuard::new(stand_in),
        };
        Call::with_start(record, PendingStart::Worker(starting))
    }

    /// Begins the `post_start` or the `post_stop` of the worker.
    pub fn later(self, callback: Callback) -> Call {
        if callback == Callback::PostStart {
            identify_youngest(&any_actor::<L>(self.factory.clone()), Some(self.number));
        }
        Call::of(self.record(), callback).started_under::<L>(|| Some(self.factory.clone()))
    }

    /// Takes note of a job that the worker is about to handle.
    pub fn receipt<M>(self, job: &M, name: impl FnOnce(&M) -> Option<String>) -> Receipt {
        Receipt::with(self.record(), Arrival::UNKNOWN, job, name)
    }

    /// Returns the slot of the worker; `None` if the factory runs on another node, or if observing is off.
    fn slot(&self) -> Option<WorkerSlot> {
        if is_disabled() {
            return None;
        }
        Some(WorkerSlot { factory: L::local(self.factory)?, number: self.number })
    }

    /// Returns the record of the worker's actor, once that actor is identified.
    fn record(&self) -> Option<Arc<Record>> {
        let local = *ACTORS.get(&self.slot()?)?;
        records::get(local)
    }
}

/// Identifies the actor of the youngest worker of a factory, and begins the record of that actor.
///
/// Does nothing if that has happened already, or if `number` is given and the youngest worker has another number.
fn identify_youngest(factory: &AnyActor, number: Option<usize>) {
    let factory_id = factory.key().pid;
    // The lock is held to the end, so that the `post_start` of the worker cannot overtake this function.
    let mut youngest = YOUNGEST.lock().ignore_poison();
    let Some(&worker) = youngest.get(&factory_id) else { return };
    if number.is_some_and(|number| number != worker.slot.number) {
        return;
    }
    youngest.remove(&factory_id);
    let children = factory.children().into_iter();
    let workers = children.filter(|child| child.message_type() == worker.message_type);
    let Some(actor) = workers.max_by_key(|child| child.key()) else { return };
    let local = actor.key().pid;
    // The actor has a record if a wrapper has begun one, or if the worker has ended and this is an older worker.
    if records::get(local).is_none() {
        ACTORS.insert(worker.slot, local);
        EndWatcher::begin(actor, worker.types, Box::new(SlotGuard { slot: worker.slot, local }));
    }
}

/// A guard that removes an entry of [`ACTORS`] when the worker ends.
struct SlotGuard {
    slot: WorkerSlot,
    /// The number of the worker's actor.
    local: u64,
}

impl Drop for SlotGuard {
    fn drop(&mut self) {
        // The successor of the worker may have the slot already.
        ACTORS.remove_if(&self.slot, |_, local| *local == self.local);
    }
}

/// A worker in its `pre_start`.
#[derive(Debug)]
pub(super) struct StartingWorker {
    /// The record of the stand-in.
    record: Arc<Record>,
    slot: WorkerSlot,
    message_type: TypeId,
    _listing: ListingGuard,
}

impl StartingWorker {
    /// Discards the record of the stand-in, and leaves the worker to be identified once the factory has linked it.
    pub(super) fn has_started(self) {
        records::end(self.record.local);
        let worker = UnidentifiedWorker {
            slot: self.slot,
            types: self.record.types,
            message_type: self.message_type,
        };
        YOUNGEST.lock().ignore_poison().insert(self.slot.factory, worker);
    }

    /// Ends the record of the stand-in, so that the history has the failed start.
    pub(super) fn has_failed(self) {
        callbacks::end(&self.record);
    }
}

/// A handle that stands for the actor of a worker during its `pre_start`. Signals to it have no effect.
#[derive(Debug)]
struct StandIn {
    local: u64,
    factory: AnyActor,
}

impl ActorHandle for StandIn {
    fn key(&self) -> ActorKey {
        ActorKey { session: None, pid: self.local }
    }

    fn name(&self) -> Option<String> {
        None
    }

    fn status(&self) -> ProcessStatus {
        records::get(self.local).map_or(ProcessStatus::Stopped, |_| ProcessStatus::Starting)
    }

    fn supervisor(&self) -> Option<AnyActor> {
        Some(self.factory.clone())
    }

    fn children(&self) -> Vec<AnyActor> {
        Vec::new()
    }

    fn message_type(&self) -> TypeId {
        TypeId::of::<()>()
    }

    fn signal(&self, _: Signal) {}

    fn ended(&self) -> BoxFuture<'static, ()> {
        Box::pin(pending())
    }
}
