//! The history of a node's actors: which have ended and why, and which are restarted again and
//! again.

use std::{
    collections::{BTreeMap, BTreeSet, VecDeque},
    sync::{Arc, LazyLock, Mutex, MutexGuard},
    time::Duration,
};

use arsenal_core::{lean::CollectInserting as _, locks::IgnorePoison as _};
use dashmap::DashMap;

use super::{TakenMessage, clock, node_scope::NodeScope, record::Record};

/// Maximum number of remembered ends: this many failures, and as many other ends.
pub(crate) const ENDS_MAX: usize = 1000;

/// Maximum number of remembered [`Lineage`]s. The one that failed longest ago is forgotten first.
const LINEAGES_MAX: usize = 10_000;

/// Maximum time between two failures of the same burst.
const BURST_GAP: Duration = Duration::from_secs(60);

static HISTORIES: LazyLock<DashMap<NodeScope, Arc<History>>> = LazyLock::new(DashMap::new);

/// The ended actors of one node.
#[derive(Debug, Default)]
#[doc(hidden)]
pub struct History(Mutex<StoredHistory>);

#[derive(Debug, Default)]
struct StoredHistory {
    failures: VecDeque<Arc<Ended>>,
    others: VecDeque<Arc<Ended>>,
    lineages: BTreeMap<Lineage, Failures>,
    /// Failures since the start of the node, by actor type.
    failed: BTreeMap<&'static str, u64>,
    /// Actors that replaced failed ones since the start of the node.
    restarts: u64,
    /// Failures and restarts that have not been fetched yet.
    unreported: VecDeque<FailureOrRestart>,
}

/// The children of one type under one supervisor. ractor does not restart actors and does not
/// report which actor replaces which, so this key is the closest approximation of a restarted
/// child.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Lineage {
    supervisor: u64,
    actor: &'static str,
}

#[derive(Clone, Copy, Debug, Default)]
struct Failures {
    failed: u32,
    /// Number of actors that were started in the place of a failed one.
    replaced: u32,
    /// Number of consecutive failures, each within [`BURST_GAP`] of the previous one.
    burst: u32,
    last_at: u64,
}

/// An actor that has ended.
#[derive(Clone, Debug)]
#[doc(hidden)]
pub struct Ended {
    /// Local part of its id in ractor.
    pub local: u64,
    /// The name that Arsenal gave the actor.
    pub name: Option<String>,
    /// The type of its handler, with its modules.
    pub actor: &'static str,
    /// Local part of its supervisor's id.
    pub supervisor: Option<u64>,
    pub(crate) restarts: u32,
    pub(crate) started_at: u64,
    pub(crate) at: u64,
    pub(crate) handled: u64,
    /// The message or the callback in which it failed.
    pub failed_in: Option<&'static str>,
    /// Number of messages that were left in its mailbox, if they were counted.
    pub lost: Option<u64>,
    pub(crate) last_messages: Vec<TakenMessage>,
    /// True for an entity that was stopped for lack of messages.
    pub(crate) was_idle: bool,
    /// The reason.
    pub end: End,
}

/// A failure or restart, for readers that poll.
#[derive(Clone, Debug)]
#[doc(hidden)]
pub enum FailureOrRestart {
    /// The actor failed.
    Failed(Arc<Ended>),
    /// The actor replaced one that had failed.
    Restarted {
        /// Local part of its id in ractor.
        local: u64,
        /// The type of its handler, with its modules.
        actor: &'static str,
        /// Local part of its supervisor's id.
        supervisor: Option<u64>,
        /// Number of failed actors of its type that were replaced so far.
        restarts: u32,
    },
}

/// Actors of one type under one supervisor that failed recently.
#[derive(Clone, Debug)]
#[doc(hidden)]
pub struct FailedLately {
    pub(crate) supervisor: Option<u64>,
    pub(crate) actor: &'static str,
    /// The failed actors, the latest first.
    pub(crate) failures: Vec<Arc<Ended>>,
    /// Number of failures after which no other actor of this type was started under this
    /// supervisor.
    pub(crate) unreplaced: u32,
    /// Number of failures in the current burst, see [`BURST_GAP`]; zero if the burst is over.
    pub(crate) burst: u32,
}

/// The way in which an actor ended.
#[derive(Clone, Debug, PartialEq, Eq)]
#[doc(hidden)]
pub enum End {
    /// The actor was stopped or drained.
    Stopped,
    /// The actor was killed, either directly or with its supervisor.
    Killed,
    /// The actor failed with an error or a panic.
    Failed {
        /// The text of the error or panic.
        error: String,
        /// The source location of the panic.
        location: Option<String>,
    },
}

impl History {
    /// Returns the history of a node; creates it on first use.
    pub(crate) fn of(home: NodeScope) -> Arc<Self> {
        // The history exists on all calls but the first, and a read takes no lock that excludes
        // other readers.
        let known = HISTORIES.get(&home).map(|history| Arc::clone(&history));
        known.unwrap_or_else(|| Arc::clone(&HISTORIES.entry(home).or_default()))
    }

    /// Removes the history of a node that has ended.
    pub fn forget(home: NodeScope) {
        HISTORIES.remove(&home);
    }

    /// Records that an actor has started. If the actor replaces a failed one, returns the number of
    /// replacements of the same type under the same supervisor, including this one; otherwise
    /// returns zero.
    #[doc(hidden)]
    pub fn started(&self, supervisor: Option<u64>, actor: &'static str) -> u32 {
        let mut stored = self.stored();
        let Some(supervisor) = supervisor else { return 0 };
        let Some(failures) = stored.lineages.get_mut(&Lineage { supervisor, actor }) else {
            return 0;
        };
        if failures.replaced == failures.failed {
            return 0;
        }
        failures.replaced += 1;
        let replaced = failures.replaced;
        stored.restarts += 1;
        replaced
    }

    /// Records that an actor has ended, and forgets the failures of its children.
    pub fn ended(&self, record: &Record, end: End) {
        let mut stored = self.stored();
        let supervisor = record.supervisor();
        let actor = record.types.actor;
        let ended = Ended {
            local: record.local,
            name: record.name().map(str::to_owned),
            actor,
            supervisor,
            restarts: record.restarts(),
            started_at: record.started_at,
            at: clock::nanos(),
            handled: record.counts().handled,
            failed_in: record.failed_in(),
            lost: record.unhandled(),
            last_messages: record.last_messages(),
            was_idle: end == End::Stopped && record.stops_as_idle(),
            end,
        };
        let below = |supervisor| Lineage { supervisor, actor: "" };
        let own: Vec<Lineage> = stored
            .lineages
            .range(below(record.local)..below(record.local + 1))
            .map(|(lineage, _)| *lineage)
            .collect();
        for lineage in own {
            stored.lineages.remove(&lineage);
        }
        if !matches!(ended.end, End::Failed { .. }) {
            drop(remember(&mut stored.others, ended));
            return;
        }
        *stored.failed.entry(actor).or_default() += 1;
        let ended = remember(&mut stored.failures, ended);
        stored.add_unreported(FailureOrRestart::Failed(ended));
    }

    /// Records that an actor is about to end with a failure.
    pub(crate) fn fails(&self, supervisor: Option<u64>, actor: &'static str) {
        let mut stored = self.stored();
        if let Some(supervisor) = supervisor {
            stored.failed(Lineage { supervisor, actor }, clock::nanos());
        }
    }

    /// Returns the remembered failures, the latest first. No text is copied, because actors that
    /// end wait for the lock meanwhile.
    pub(crate) fn failures(&self) -> Vec<Arc<Ended>> {
        self.stored().failures.iter().rev().cloned().collect()
    }

    /// Returns the number of failures since the start of the node, by actor type.
    pub(crate) fn failed_by_type(&self) -> BTreeMap<&'static str, u64> {
        self.stored().failed.clone()
    }

    /// Returns the number of actors that replaced failed ones since the start of the node.
    pub(crate) fn restarts(&self) -> u64 {
        self.stored().restarts
    }

    /// Returns the failures since a moment, by supervisor and type.
    pub(crate) fn failed_since(&self, since: u64, now: u64) -> Vec<FailedLately> {
        let stored = self.stored();
        let mut kinds: BTreeMap<_, Vec<Arc<Ended>>> = BTreeMap::new();
        for ended in stored.failures.iter().rev().take_while(|ended| ended.at >= since) {
            kinds.entry((ended.supervisor, ended.actor)).or_default().push(Arc::clone(ended));
        }
        let kind = |((supervisor, actor), failures): ((Option<u64>, &'static str), Vec<_>)| {
            let lineage = supervisor.map(|supervisor| Lineage { supervisor, actor });
            let known = lineage.and_then(|lineage| stored.lineages.get(&lineage));
            let unreplaced = match known {
                Some(known) => known.failed.saturating_sub(known.replaced),
                None => u32::try_from(failures.len()).unwrap_or(u32::MAX),
            };
            let burst = match known {
                Some(known) if known.goes_on(now) => known.burst,
                None if supervisor.is_none() => succession(&failures, now),
                Some(_) | None => 0,
            };
            FailedLately { supervisor, actor, failures, unreplaced, burst }
        };
        kinds.into_iter().map(kind).collect()
    }

    /// Returns the end of an actor, if it is recent enough to be remembered.
    pub fn end_of(&self, local: u64) -> Option<Ended> {
        let stored = self.stored();
        let ends = stored.failures.iter().chain(&stored.others);
        ends.rev().find(|ended| ended.local == local).map(|ended| Ended::clone(ended))
    }

    /// Returns the number of failed children of a supervisor, summed over their types.
    pub(crate) fn failed_below(&self, supervisor: u64) -> u32 {
        let stored = self.stored();
        stored.below(supervisor).fold(0, |sum, failures| sum.saturating_add(failures.failed))
    }

    /// Returns the number of failures in the current bursts below a supervisor, summed over the
    /// types of its children.
    pub(crate) fn burst_below(&self, supervisor: u64) -> u32 {
        self.stored().burst_below(supervisor, clock::nanos())
    }

    /// Returns the result of [`Self::burst_below`] for all supervisors with a current burst. Use
    /// this for a large number of supervisors.
    pub(crate) fn bursts(&self) -> BTreeMap<u64, u32> {
        self.stored().bursts(clock::nanos())
    }

    /// Returns the number of children that failed and were not replaced, by supervisor.
    #[doc(hidden)]
    pub fn unreplaced(&self) -> BTreeMap<u64, u32> {
        let stored = self.stored();
        let mut missing: BTreeMap<u64, u32> = BTreeMap::new();
        for (lineage, failures) in &stored.lineages {
            let unreplaced = failures.failed.saturating_sub(failures.replaced);
            if unreplaced > 0 {
                *missing.entry(lineage.supervisor).or_default() += unreplaced;
            }
        }
        missing
    }

    /// Returns the last end of an actor with this name, if it is recent enough to be remembered.
    pub(crate) fn end_of_named(&self, name: &str) -> Option<Ended> {
        let stored = self.stored();
        let ends = stored.failures.iter().chain(&stored.others);
        let named = ends.filter(|ended| ended.name.as_deref() == Some(name));
        named.max_by_key(|ended| ended.at).map(|ended| Ended::clone(ended))
    }

    /// Returns the remembered ends that pass a test.
    pub(crate) fn ends_where(&self, is_wanted: &dyn Fn(&Ended) -> bool) -> Vec<Arc<Ended>> {
        let stored = self.stored();
        stored
            .failures
            .iter()
            .chain(&stored.others)
            .filter(|ended| is_wanted(ended))
            .cloned()
            .collect()
    }

    /// Returns all supervisors with a failed child.
    pub(crate) fn supervisors_of_failed(&self) -> BTreeSet<u64> {
        self.stored().lineages.keys().map(|lineage| lineage.supervisor).collect_inserting()
    }

    fn stored(&self) -> MutexGuard<'_, StoredHistory> {
        self.0.lock().ignore_poison()
    }
}

impl History {
    /// Records that an actor has replaced one that had failed.
    pub(crate) fn restarted(&self, record: &Record) {
        let local = record.local;
        let actor = record.types.actor;
        let supervisor = record.supervisor();
        let restarts = record.restarts();
        self.stored().add_unreported(FailureOrRestart::Restarted {
            local,
            actor,
            supervisor,
            restarts,
        });
    }

    /// Takes the failures and restarts since the last call, as far as they are remembered.
    #[doc(hidden)]
    pub fn take_unreported(&self) -> VecDeque<FailureOrRestart> {
        std::mem::take(&mut self.stored().unreported)
    }
}

impl StoredHistory {
    /// Queues an event for [`History::take_unreported`]. If the queue is full, the oldest event is lost.
    fn add_unreported(&mut self, event: FailureOrRestart) {
        if self.unreported.len() == ENDS_MAX {
            self.unreported.pop_front();
        }
        self.unreported.push_back(event);
    }
}

impl Failures {
    /// True if a failure at this time would belong to the current burst.
    fn goes_on(&self, at: u64) -> bool {
        Duration::from_nanos(at.saturating_sub(self.last_at)) <= BURST_GAP
    }
}

impl StoredHistory {
    /// Returns the failures of a supervisor's children, one item for each type.
    pub(crate) fn below(&self, supervisor: u64) -> impl Iterator<Item = &Failures> {
        let from = |supervisor| Lineage { supervisor, actor: "" };
        let lineages = self.lineages.range(from(supervisor)..from(supervisor + 1));
        lineages.map(|(_, failures)| failures)
    }

    fn burst_below(&self, supervisor: u64, now: u64) -> u32 {
        let bursts = self.below(supervisor).filter(|failures| failures.goes_on(now));
        bursts.fold(0, |sum, failures| sum.saturating_add(failures.burst))
    }

    fn bursts(&self, now: u64) -> BTreeMap<u64, u32> {
        let mut bursts: BTreeMap<u64, u32> = BTreeMap::new();
        for (lineage, failures) in &self.lineages {
            if failures.goes_on(now) {
                let burst = bursts.entry(lineage.supervisor).or_default();
                *burst = burst.saturating_add(failures.burst);
            }
        }
        bursts
    }

    fn failed(&mut self, lineage: Lineage, at: u64) {
        if self.lineages.len() >= LINEAGES_MAX && !self.lineages.contains_key(&lineage) {
            self.forget_oldest();
        }
        let failures = self.lineages.entry(lineage).or_default();
        failures.failed = failures.failed.saturating_add(1);
        failures.burst = if failures.goes_on(at) { failures.burst.saturating_add(1) } else { 1 };
        failures.last_at = at;
    }
}

impl StoredHistory {
    /// Forgets the oldest tenth of all entries at once, because the search for the oldest is slow.
    fn forget_oldest(&mut self) {
        let mut ages: Vec<u64> = self.lineages.values().map(|failures| failures.last_at).collect();
        let count = LINEAGES_MAX / 10;
        if ages.len() > count {
            let (_, youngest, _) = ages.select_nth_unstable(count);
            let youngest = *youngest;
            self.lineages.retain(|_, failures| failures.last_at > youngest);
        }
    }
}

/// Returns the length of the current burst among actors without a known supervisor, the latest first: each has started
/// after the failure of the one before. This covers programs that restart by hand, and failures in `pre_start`.
fn succession(failures: &[Arc<Ended>], now: u64) -> u32 {
    let is_soon = |after: u64, at: u64| Duration::from_nanos(at.saturating_sub(after)) <= BURST_GAP;
    if !failures.first().is_some_and(|last| is_soon(last.at, now)) {
        return 0;
    }
    let pairs = failures.iter().zip(failures.iter().skip(1));
    let follows =
        pairs.take_while(|(next, one)| next.started_at >= one.at && is_soon(one.at, next.at));
    u32::try_from(follows.count() + 1).unwrap_or(u32::MAX)
}

fn remember(ends: &mut VecDeque<Arc<Ended>>, ended: Ended) -> Arc<Ended> {
    if ends.len() == ENDS_MAX {
        ends.pop_front();
    }
    let ended = Arc::new(ended);
    ends.push_back(Arc::clone(&ended));
    ended
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn failures_in_a_row_are_counted_until_there_was_a_longer_pause() {
        let second = |number: u64| number * 1_000_000_000;
        let mut stored = StoredHistory::default();
        let mut fails = |supervisor, actor, at| stored.failed(Lineage { supervisor, actor }, at);
        for at in [0, 60, 119] {
            fails(7, "Leaf", second(at));
        }
        fails(7, "Branch", second(100));
        fails(8, "Leaf", second(110));
        let burst = |stored: &StoredHistory, at| stored.burst_below(7, second(at));
        assert_eq!(burst(&stored, 120), 4);
        assert_eq!(stored.bursts(second(120)), BTreeMap::from([(7, 4), (8, 1)]));
        assert_eq!(stored.bursts(second(180)), BTreeMap::new());
        assert_eq!(burst(&stored, 161), 3, "the branches have recovered");
        assert_eq!(burst(&stored, 180), 0);
        stored.failed(Lineage { supervisor: 7, actor: "Leaf" }, second(200));
        assert_eq!(burst(&stored, 200), 1, "a new burst begins");
    }
}
