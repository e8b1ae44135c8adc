//! The data that all actors of one type share: their declared limits, their usual times and their totals.
//!
//! The types of a program bound the number of these records, so they are never freed. Simulated actors read the limits,
//! but write nothing: the same seed must give the same run.

use std::{
    any::type_name,
    borrow::Cow,
    sync::{
        Arc, LazyLock, Mutex, OnceLock, RwLock,
        atomic::{AtomicU64, Ordering::Relaxed},
    },
};

use arsenal_core::{
    locks::IgnorePoison as _,
    profiling::{Label, Subject},
};
use dashmap::DashMap;
use litemap::LiteMap;

use super::{
    Types,
    message_record::{MessageRecord, POWERS, SLOTS, Slot},
    short_type,
    usual_times::UsualTime,
};
use crate::limits::{ActorLimits, LimitsPlace};

/// All records, in the order of their first use.
static ALL: Mutex<Vec<&'static TypeRecord>> = Mutex::new(Vec::new());

/// The records by the address and the length of a name, which are quicker to hash than the name. One name may have several
/// addresses.
static BY_ADDRESS: LazyLock<DashMap<(usize, usize), &'static TypeRecord>> =
    LazyLock::new(DashMap::new);

/// The record of an actor type.
#[derive(Debug)]
pub(crate) struct TypeRecord {
    /// The type with its modules.
    pub(crate) name: &'static str,
    /// The type as lists and findings show it.
    pub(crate) short_name: Cow<'static, str>,
    /// The label under which a profiler counts the actors.
    pub(super) label: Label,
    /// Set by the first actor.
    pub(crate) types: OnceLock<Types>,
    limits: RwLock<Option<Arc<ActorLimits>>>,
    /// The usual times, by the detail of the label of a message or a callback.
    habits: Mutex<LiteMap<u16, Habit>>,
    /// Number of actors that have ended, for whatever reason.
    pub(crate) ended: AtomicU64,
    /// The totals of each message that has occurred, by its [`Slot`].
    messages: [OnceLock<Box<MessageRecord>>; SLOTS as usize],
}

/// The times that a message or a callback has often needed.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Habit {
    /// The time from its beginning to its end.
    pub(super) duration: UsualTime,
    /// The time between two wake-ups.
    pub(super) silence: UsualTime,
}

/// Declares what is normal for all actors of the type `A`, in place of the keys of `#[observed]` and of earlier calls.
///
/// It works with every way to spawn and to instrument an actor, and also for actors that already run.
pub fn declare_limits<A: ?Sized>(limits: ActorLimits) {
    *TypeRecord::named(type_name::<A>()).limits.write().ignore_poison() = Some(Arc::new(limits));
}

/// Returns the durations of the handlers of all types: the shortest duration of each counter in nanoseconds, and the
/// number of handlers.
#[doc(hidden)]
pub fn handler_durations() -> impl Iterator<Item = (u64, u64)> {
    TypeRecord::durations_of(&TypeRecord::all())
}

impl TypeRecord {
    /// Returns the record of the type with this full name; creates it on first use.
    pub(crate) fn named(name: &'static str) -> &'static Self {
        let address = (name.as_ptr().addr(), name.len());
        if let Some(record) = BY_ADDRESS.get(&address) {
            return *record;
        }
        let mut all = ALL.lock().ignore_poison();
        let record = all.iter().copied().find(|record| record.name == name).unwrap_or_else(|| {
            let record: &Self = Box::leak(Box::new(Self::new(name)));
            all.push(record);
            record
        });
        BY_ADDRESS.insert(address, record);
        record
    }

    fn new(name: &'static str) -> Self {
        Self {
            name,
            short_name: short_type(name),
            label: Label::of(Subject::Actor(name)),
            types: OnceLock::new(),
            limits: RwLock::default(),
            habits: Mutex::default(),
            ended: AtomicU64::new(0),
            messages: [const { OnceLock::new() }; SLOTS as usize],
        }
    }

    /// Returns the records of all types.
    pub(crate) fn all() -> Vec<&'static Self> {
        ALL.lock().ignore_poison().clone()
    }

    /// Returns the declared limits, if there are any.
    pub(crate) fn limits(&self) -> Option<Arc<ActorLimits>> {
        self.limits.read().ignore_poison().clone()
    }

    /// Takes the limits of the attribute, unless the type has limits already.
    pub(crate) fn declare_once(&self, limits: fn() -> ActorLimits) {
        if self.limits.read().ignore_poison().is_none() {
            self.limits.write().ignore_poison().get_or_insert_with(|| Arc::new(limits()));
        }
    }

    pub(crate) fn limits_place(&self) -> LimitsPlace {
        self.types.get().map_or_default(|types| types.limits_place)
    }

    pub(super) fn habit(&self, detail: u16) -> Habit {
        self.habits.lock().ignore_poison().get(&detail).copied().unwrap_or_default()
    }

    pub(super) fn learn(&self, detail: u16, change: &dyn Fn(&mut Habit)) {
        change(self.habits.lock().ignore_poison().entry(detail).or_default());
    }

    /// Returns the totals of a message; creates them on first use.
    pub(super) fn message(&self, slot: Slot) -> &MessageRecord {
        let place = self.messages.get(usize::from(slot.0)).expect("a slot is below `SLOTS`");
        place.get_or_init(|| Box::new(MessageRecord::new()))
    }

    /// Returns the totals of the messages that have occurred.
    pub(crate) fn messages(&self) -> impl Iterator<Item = (Slot, &MessageRecord)> {
        (0..SLOTS)
            .zip(&self.messages)
            .filter_map(|(slot, place)| Some((Slot(slot), &**place.get()?)))
    }

    /// Returns what [`handler_durations`] does, for some types.
    pub(crate) fn durations_of(records: &[&Self]) -> impl Iterator<Item = (u64, u64)> + use<> {
        let mut sums = [0; POWERS];
        for (_, record) in records.iter().flat_map(|record| record.messages()) {
            for (sum, count) in sums.iter_mut().zip(&record.durations) {
                *sum += count.load(Relaxed);
            }
        }
        sums.into_iter().enumerate().map(|(power, count)| (1 << power, count))
    }
}
