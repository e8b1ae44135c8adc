//! The workers of factories that implement `Worker`.
//!
//! The callbacks of that trait get the factory and the number of the worker, but not its actor. A factory starts its
//! workers one after the other, and links each after its `pre_start`. So a worker is the youngest child of its factory
//! from then until the next one starts. During its `pre_start`, a stand-in has the record.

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

use super::{Call, Observed, Receipt, calls::Start, ending::Ending};
use crate::{
    callbacks,
    library::{
        ActorHandle, ActorKey, AnyActor, Library, Listed, NUMBERS_OF_EACH, ProcessStatus, Signal,
        any_actor,
    },
    recording::{Arrival, Callback, Record, Types, panics, records},
};

/// The number of the next stand-in. No program links so many versions of ractor.
static STAND_INS: AtomicU64 = AtomicU64::new(999 * NUMBERS_OF_EACH);

/// The number of the actor of each worker.
static ACTORS: LazyLock<DashMap<Place, u64>> = LazyLock::new(DashMap::new);

/// For each factory, the worker that is past its `pre_start` and whose actor is not known yet.
static YOUNGEST: Mutex<BTreeMap<u64, (Place, Types, TypeId)>> = Mutex::new(BTreeMap::new());

/// The number of a factory, and that of a worker in it.
type Place = (u64, usize);

/// A worker, as its callbacks know it.
#[derive(Debug)]
pub struct Worker<'a, L: Library> {
    /// Its factory.
    pub factory: &'a L::Cell,
    /// Its number in the factory.
    pub number: usize,
}

impl<L: Library> Worker<'_, L> {
    /// Begins the `pre_start` of the worker `W`, with the jobs `M` and the state `S`. `message_type` is that of its
    /// actor.
    pub fn pre_start<W: Observed, M: 'static, S>(self, message_type: TypeId) -> Call {
        // The factory gets the jobs, so a description of their type says nothing about this mailbox.
        let types = Types {
            message_spec: None,
            is_worker: true,
            ends_with_child: !W::SUPERVISES,
            ..Types::of_attribute::<W, M, S>()
        };
        let Some(place) = self.place() else { return Call::of(None, Callback::PreStart) };
        let factory = any_actor::<L>(self.factory.clone());
        find_youngest(&factory, None);
        panics::note_panics();
        let record = records::begin(STAND_INS.fetch_add(1, Relaxed), types);
        record.started_under(Some(place.0), 0);
        record.protect();
        let stand_in = AnyActor::Other(Arc::new(StandIn { local: record.local, factory }));
        let unstarted = Unstarted {
            record: Arc::clone(&record),
            place,
            message_type,
            _listed: Listed::new(stand_in),
        };
        Call::with_start(record, Start::Worker(unstarted))
    }

    /// Begins its `post_start` or `post_stop`.
    pub fn later(self, callback: Callback) -> Call {
        if callback == Callback::PostStart {
            find_youngest(&any_actor::<L>(self.factory.clone()), Some(self.number));
        }
        Call::of(self.record(), callback).started_under::<L>(|| Some(self.factory.clone()))
    }

    /// Takes note of a job.
    pub fn receipt<M>(self, job: &M, name: impl FnOnce(&M) -> Option<String>) -> Receipt {
        Receipt::with(self.record(), Arrival::UNKNOWN, job, name)
    }

    fn place(&self) -> Option<Place> {
        Some((L::local(self.factory)?, self.number))
    }

    fn record(&self) -> Option<Arc<Record>> {
        let local = *ACTORS.get(&self.place()?)?;
        records::get(local)
    }
}

/// Begins the record of the youngest worker of a factory, if it has none yet, and has this number or any.
fn find_youngest(factory: &AnyActor, number: Option<usize>) {
    let of = factory.key().pid;
    // Held to the end: the `post_start` of the worker must not overtake this.
    let mut youngest = YOUNGEST.lock().ignore_poison();
    let Some(&(place, types, message_type)) = youngest.get(&of) else { return };
    if number.is_some_and(|number| number != place.1) {
        return;
    }
    youngest.remove(&of);
    let workers =
        factory.children().into_iter().filter(|child| child.message_type() == message_type);
    let actor = workers.max_by_key(|child| child.key());
    // It has a record if a wrapper has begun one, or if the worker has ended and this is an older one.
    if let Some(actor) = actor.filter(|actor| records::get(actor.key().pid).is_none()) {
        let local = actor.key().pid;
        ACTORS.insert(place, local);
        Ending::begin(actor, types, Box::new(Placed(place, local)));
    }
}

/// An entry of [`ACTORS`], until it is dropped.
struct Placed(Place, u64);

impl Drop for Placed {
    fn drop(&mut self) {
        // The successor of the worker may have the place already.
        ACTORS.remove_if(&self.0, |_, local| *local == self.1);
    }
}

/// A worker in its `pre_start`.
#[derive(Debug)]
pub(super) struct Unstarted {
    record: Arc<Record>,
    place: Place,
    message_type: TypeId,
    _listed: Listed,
}

impl Unstarted {
    pub(super) fn has_started(self) {
        records::end(self.record.local);
        YOUNGEST
            .lock()
            .ignore_poison()
            .insert(self.place.0, (self.place, self.record.types, self.message_type));
    }

    pub(super) fn has_failed(self) {
        callbacks::end(&self.record);
    }
}

/// Stands for the actor of a worker in its `pre_start`. Nothing can be done to it.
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
