//! The records of all instrumented actors of this process, by the local part of their ractor ids.
//!
//! This is one of the few statics: when a message is sent, ractor provides nothing but that id.
//! Each thread caches the records that it found last, so that sending to the same actors again
//! costs a comparison, and neither a lock nor a shared cache line.

use std::{
    cell::RefCell,
    collections::BTreeSet,
    sync::{
        Arc, LazyLock, RwLock,
        atomic::{AtomicBool, AtomicUsize, Ordering},
    },
};

use arsenal_core::{
    locks::IgnorePoison as _,
    profiling::{Label, Subject},
};
use dashmap::DashMap;

use super::{
    clock,
    node_scope::NodeScope,
    record::{Record, Types},
};

/// Number of records that a thread caches; a power of two.
const REMEMBERED: usize = 256;

static RECORDS: LazyLock<DashMap<u64, Arc<Record>>> = LazyLock::new(DashMap::new);

/// Number of records that do not belong to simulated nodes.
static OF_REAL_NODES: AtomicUsize = AtomicUsize::new(0);

/// Number of records that belong to simulated nodes.
static OF_SIMULATED_NODES: AtomicUsize = AtomicUsize::new(0);

/// The upper 32 bits that the numbers of actors have had, other than zero. They are few, but far apart: each further
/// version of ractor has a range of its own, and so have the stand-ins of workers.
static UPPER_HALVES: RwLock<BTreeSet<u64>> = RwLock::new(BTreeSet::new());

/// True once [`UPPER_HALVES`] has an entry. Most programs never take its lock.
static HAS_UPPER_HALVES: AtomicBool = AtomicBool::new(false);

/// Spare capacity, in records, that is not worth releasing.
const SPARE_MAX: usize = 10_000;

/// A cached lookup. The id is stored here, too, so that a lookup touches only the part of the
/// record that senders write.
struct Found {
    local: u64,
    /// `None` if there was no record in this tick: other actors may get a reference to an actor
    /// before it has started.
    record: Option<Arc<Record>>,
    tick: u32,
}

impl Found {
    const NOTHING: Self = Self { local: u64::MAX, record: None, tick: 0 };
}

thread_local! {
    static LAST_FOUND: RefCell<[Found; REMEMBERED]> =
        const { RefCell::new([Found::NOTHING; REMEMBERED]) };
}

/// Returns the record of an actor that is starting; creates it if necessary.
pub(crate) fn begin(local: u64, types: Types) -> Arc<Record> {
    if local >> 32 > 0 {
        note_upper_half(local >> 32);
    }
    let made = || {
        let record = Record::new(local, types);
        number_of(record.home).fetch_add(1, Ordering::Relaxed);
        Arc::new(record)
    };
    let record = Arc::clone(&*RECORDS.entry(local).or_insert_with(made));
    clock::start_ticking();
    record
}

fn note_upper_half(upper_half: u64) {
    let is_known = UPPER_HALVES.read().ignore_poison().contains(&upper_half);
    if !is_known {
        UPPER_HALVES.write().ignore_poison().insert(upper_half);
        HAS_UPPER_HALVES.store(true, Ordering::Relaxed);
    }
}

/// Removes the record of an actor that has ended.
pub(crate) fn end(local: u64) {
    if let Some((_, record)) = RECORDS.remove(&local) {
        number_of(record.home).fetch_sub(1, Ordering::Relaxed);
        record.count_last_durations();
    }
}

fn number_of(home: NodeScope) -> &'static AtomicUsize {
    if home.is_simulated() { &OF_SIMULATED_NODES } else { &OF_REAL_NODES }
}

/// Returns the number of actors with records, without those of simulated nodes.
pub(crate) fn of_real_nodes() -> usize {
    OF_REAL_NODES.load(Ordering::Relaxed)
}

/// Returns the number of actors of simulated nodes with records.
pub(crate) fn of_simulated_nodes() -> usize {
    OF_SIMULATED_NODES.load(Ordering::Relaxed)
}

/// Releases the memory of removed records, if it is much.
pub(crate) fn give_back() {
    if RECORDS.capacity() > 4 * RECORDS.len() + SPARE_MAX {
        RECORDS.shrink_to_fit();
    }
}

/// Returns the record of a running actor.
pub fn get(local: u64) -> Option<Arc<Record>> {
    RECORDS.get(&local).map(|record| Arc::clone(&record))
}

/// Returns the record of the actor whose code this thread runs.
pub(crate) fn current() -> Option<Arc<Record>> {
    of_label(Label::current())
}

/// Returns the record of the running actor that a label names.
pub fn of_label(label: Label) -> Option<Arc<Record>> {
    if !matches!(label.subject()?, Subject::Actor(_)) {
        return None;
    }
    // A label has only the lower half of the number of its actor.
    let with_upper_half = |upper_half: &u64| get(upper_half << 32 | label.instance());
    if HAS_UPPER_HALVES.load(Ordering::Relaxed) {
        let found = UPPER_HALVES.read().ignore_poison().iter().rev().find_map(with_upper_half);
        if found.is_some() {
            return found;
        }
    }
    get(label.instance())
}

/// Calls `look` for all records, in no particular order.
pub(crate) fn each(mut look: impl FnMut(&Arc<Record>)) {
    for record in RECORDS.iter() {
        look(&record);
    }
}

/// Calls `look` with the record of an actor that is sent a message, or handles one. Returns `None` if the actor has
/// no record.
#[inline]
pub(crate) fn look<T>(local: u64, look: impl FnOnce(&Arc<Record>) -> T) -> Option<T> {
    LAST_FOUND
        .try_with(|found| {
            let mut found = found.borrow_mut();
            let index = usize::try_from(local).unwrap_or_default() % REMEMBERED;
            let found = found.get_mut(index)?;
            if found.local != local || (found.record.is_none() && found.tick != clock::tick()) {
                *found = Found::now(local);
            }
            found.record.as_ref().map(look)
        })
        // The thread is ending.
        .unwrap_or_default()
}

impl Found {
    #[cold]
    fn now(local: u64) -> Self {
        Self { local, record: get(local), tick: clock::tick() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A search through all upper halves below this one would not end.
    const FAR_NUMBER: u64 = (u64::MAX << 32) - (1 << 32) + 0x7fff_0001;

    #[test]
    fn a_label_finds_its_record_however_far_apart_the_numbers_are() {
        let label = Label::of(Subject::Actor("far::Apart"));
        let near_number = 0x7fff_0002;
        for number in [FAR_NUMBER, near_number] {
            begin(number, Types::of_attribute::<(), (), ()>());
            let found = of_label(label.with_instance(number)).map(|record| record.local);
            end(number);
            assert_eq!(found, Some(number));
        }
    }
}
