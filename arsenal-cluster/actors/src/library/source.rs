//! Finds the actors of all versions of ractor.
//!
//! Without its feature `cluster`, ractor has no list of its actors, and with that feature, an actor leaves the
//! list before its `post_stop`. So instrumented actors *list* themselves here. Other actors of foreign versions
//! are *discovered*: by their names and groups, and as supervisors and children of actors that are known.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, LazyLock, Mutex},
};

use arsenal_core::{
    lean::{CollectInserting as _, SharedSort as _, inserted},
    locks::IgnorePoison as _,
};
use dashmap::DashMap;

use super::{ActorKey, ActorSource, AnyActor, GroupPlace, ProcessStatus, foreign::libraries};
use crate::recording::clock;

/// The number of discovered actors from which on [`remember`] removes the actors that have ended.
const PRUNE_MIN: usize = 64;

/// The actors that have listed themselves, by number.
static LISTED: LazyLock<DashMap<u64, AnyActor>> = LazyLock::new(DashMap::new);

/// The actors of foreign versions that have not listed themselves, but were seen.
static DISCOVERED: Mutex<Discovered> =
    Mutex::new(Discovered { actors: BTreeMap::new(), pruned_to: 0, searched_at: None });

/// The actors that were discovered. They do not report their end, so ended actors are removed from time to
/// time.
struct Discovered {
    actors: BTreeMap<u64, AnyActor>,
    /// The number of actors that were left when the ended actors were last removed.
    pruned_to: usize,
    /// The tick of the last search.
    searched_at: Option<u64>,
}

/// A guard that keeps an actor in the list until the guard is dropped.
#[derive(Debug)]
pub(crate) struct ListingGuard(u64);

impl ListingGuard {
    pub(crate) fn new(actor: AnyActor) -> Self {
        let local = actor.key().pid;
        LISTED.insert(local, actor);
        Self(local)
    }
}

impl Drop for ListingGuard {
    fn drop(&mut self) {
        LISTED.remove(&self.0);
    }
}

/// Remembers a supervisor, so that it is also found while it has no children.
pub(crate) fn remember(actor: AnyActor) {
    let key = actor.key();
    if actor.is_linked() || !key.is_local() || LISTED.contains_key(&key.pid) {
        return;
    }
    let mut discovered = DISCOVERED.lock().ignore_poison();
    discovered.actors.insert(key.pid, actor);
    // A search removes ended actors, too, but a program may never cause one. Pruning only after the map has
    // doubled keeps the cost for each actor constant.
    if discovered.actors.len() >= PRUNE_MIN.max(2 * discovered.pruned_to) {
        discovered.actors.retain(|_, actor| is_alive(actor));
        discovered.pruned_to = discovered.actors.len();
    }
}

/// Returns the listed and the discovered actors that have this supervisor.
pub(super) fn known_below(supervisor: ActorKey) -> Vec<AnyActor> {
    let mut known: Vec<AnyActor> = LISTED.iter().map(|actor| actor.clone()).collect();
    known.extend(DISCOVERED.lock().ignore_poison().actors.values().cloned());
    known.retain(|actor| {
        is_alive(actor) && actor.supervisor().is_some_and(|parent| parent.key() == supervisor)
    });
    known.shared_sort_by_key(|actor| actor.key());
    known.dedup_by_key(|actor| actor.key());
    known
}

/// The actors of all versions of ractor.
#[derive(Debug)]
pub(crate) struct AllLibraries;

impl ActorSource for AllLibraries {
    fn all(&self) -> Vec<AnyActor> {
        let listed = LISTED.iter().filter(|actor| is_alive(actor)).map(|actor| actor.clone());
        let (linked, others): (Vec<_>, Vec<_>) = listed.partition(AnyActor::is_linked);
        let mut all = linked_registries().map_or_default(ActorSource::all);
        // ractor's own list lacks the actors that are in their `post_stop`.
        let stopping = linked.into_iter().filter(|actor| actor.status() == ProcessStatus::Stopping);
        let mut stopping: BTreeMap<_, _> =
            stopping.map(|actor| (actor.key(), actor)).collect_inserting();
        if !stopping.is_empty() {
            // An actor may have begun to stop after the registry was read, and must not appear twice.
            for actor in &all {
                stopping.remove(&actor.key());
            }
            all.extend(stopping.into_values());
        }
        all.extend(search(others));
        all
    }

    fn get(&self, local: u64) -> Option<AnyActor> {
        if let Some(actor) = linked_registries().and_then(|linked| linked.get(local)) {
            return Some(actor);
        }
        let listed = LISTED.get(&local).map(|actor| actor.clone());
        listed.or_else(|| self.discover(local)).filter(is_alive)
    }

    fn named(&self, name: &str) -> Option<AnyActor> {
        ask_each_version(|source| Vec::from_iter(source.named(name))).into_iter().next()
    }

    fn names(&self) -> Vec<String> {
        ask_each_version(|source| source.names())
    }

    fn groups(&self) -> Vec<GroupPlace> {
        // Groups of two versions may have the same name.
        let distinct: BTreeSet<_> = inserted(ask_each_version(|source| source.groups()));
        distinct.into_iter().collect()
    }

    fn members(&self, group: &GroupPlace) -> Vec<AnyActor> {
        ask_each_version(|source| source.members(group))
    }
}

impl AllLibraries {
    /// Returns an actor that has not listed itself. If the actor is not known yet, searches all actors.
    fn discover(&self, local: u64) -> Option<AnyActor> {
        if libraries().is_empty() {
            return None;
        }
        let look_up = || DISCOVERED.lock().ignore_poison().actors.get(&local).cloned();
        if let Some(actor) = look_up() {
            return Some(actor);
        }
        // At most one search in a tick, because lists ask for many actors that have ended.
        let has_just_searched =
            DISCOVERED.lock().ignore_poison().searched_at == Some(current_tick());
        if has_just_searched {
            return None;
        }
        // The search notes all that it finds in `DISCOVERED`.
        drop(self.all());
        look_up()
    }
}

/// Returns the given actors of foreign versions, and all actors that can be reached from them or from the
/// registries. Notes the unlisted actors among them as discovered.
fn search(mut to_visit: Vec<AnyActor>) -> Vec<AnyActor> {
    let libraries = libraries();
    if libraries.is_empty() {
        return to_visit;
    }
    to_visit.extend(libraries.iter().flat_map(|source| source.all()));
    to_visit.extend(DISCOVERED.lock().ignore_poison().actors.values().cloned());
    let mut all = BTreeMap::new();
    while let Some(actor) = to_visit.pop() {
        let key = actor.key();
        if key.is_local() && !actor.is_linked() && is_alive(&actor) && !all.contains_key(&key.pid) {
            to_visit.extend(actor.supervisor());
            if actor.tells_children() {
                to_visit.extend(actor.children());
            }
            all.insert(key.pid, actor);
        }
    }
    let unlisted = all.iter().filter(|(local, _)| !LISTED.contains_key(local));
    let unlisted: Vec<_> = unlisted.map(|(local, actor)| (*local, actor.clone())).collect();
    let mut discovered = DISCOVERED.lock().ignore_poison();
    discovered.actors.retain(|_, actor| is_alive(actor));
    discovered.actors.extend(unlisted);
    discovered.pruned_to = discovered.actors.len();
    discovered.searched_at = Some(current_tick());
    all.into_values().collect()
}

fn is_alive(actor: &AnyActor) -> bool {
    actor.status() != ProcessStatus::Stopped
}

/// Returns the current tick. Unlike `clock::tick`, this advances before there has been a record.
fn current_tick() -> u64 {
    clock::nanos() / clock::nanos_of(1)
}

/// Asks the registries of all versions, the linked version first, and concatenates the answers.
fn ask_each_version<T>(ask: impl Fn(&dyn ActorSource) -> Vec<T>) -> Vec<T> {
    let mut all = linked_registries().map_or_default(&ask);
    all.extend(libraries().iter().map(Arc::as_ref).flat_map(ask));
    all
}

/// Returns the registries of the linked ractor; `None` if Arsenal links no ractor.
fn linked_registries() -> Option<&'static dyn ActorSource> {
    #[cfg(feature = "ractor")]
    let source: Option<&dyn ActorSource> = Some(&super::linked::Registries);
    #[cfg(not(feature = "ractor"))]
    let source = None;
    source
}
