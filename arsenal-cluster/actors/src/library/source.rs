//! All actors that can be found.
//!
//! Without its feature `cluster`, ractor has no list of its actors, and with it, an actor leaves the list before its
//! `post_stop`. So observed actors list themselves here. Others are found by their names and groups, and as
//! supervisors and children of those that are known.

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

/// The number of found actors from which on the ended ones are removed without a search.
const PRUNED_FROM: usize = 64;

static LISTED: LazyLock<DashMap<u64, AnyActor>> = LazyLock::new(DashMap::new);

static FOUND: Mutex<Found> =
    Mutex::new(Found { actors: BTreeMap::new(), pruned_to: 0, searched_at: None });

/// Actors that are not listed, and do not tell when they end.
struct Found {
    actors: BTreeMap<u64, AnyActor>,
    /// Their number after the ended ones were last removed.
    pruned_to: usize,
    /// The tick of the last search.
    searched_at: Option<u64>,
}

/// Guard: an actor can be found until this is dropped.
#[derive(Debug)]
pub(crate) struct Listed(u64);

impl Listed {
    pub(crate) fn new(actor: AnyActor) -> Self {
        let local = actor.key().pid;
        LISTED.insert(local, actor);
        Self(local)
    }
}

impl Drop for Listed {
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
    let mut found = FOUND.lock().ignore_poison();
    found.actors.insert(key.pid, actor);
    // A program may never look at its actors.
    if found.actors.len() >= PRUNED_FROM.max(2 * found.pruned_to) {
        found.actors.retain(|_, actor| is_alive(actor));
        found.pruned_to = found.actors.len();
    }
}

/// Returns the listed and the found actors that have this supervisor.
pub(super) fn known_below(supervisor: ActorKey) -> Vec<AnyActor> {
    let mut known: Vec<AnyActor> = LISTED.iter().map(|actor| actor.clone()).collect();
    known.extend(FOUND.lock().ignore_poison().actors.values().cloned());
    known.retain(|actor| {
        is_alive(actor) && actor.supervisor().is_some_and(|it| it.key() == supervisor)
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
        let mut all = of_linked().map(ActorSource::all).unwrap_or_default();
        let stopping = linked.into_iter().filter(|it| it.status() == ProcessStatus::Stopping);
        let mut stopping: BTreeMap<_, _> =
            stopping.map(|actor| (actor.key(), actor)).collect_inserting();
        if !stopping.is_empty() {
            // They may have been in the registry a moment ago.
            for actor in &all {
                stopping.remove(&actor.key());
            }
            all.extend(stopping.into_values());
        }
        all.extend(search(others));
        all
    }

    fn get(&self, local: u64) -> Option<AnyActor> {
        let listed = || LISTED.get(&local).map(|actor| actor.clone());
        let known = of_linked().and_then(|linked| linked.get(local));
        known.or_else(|| listed().or_else(|| self.found(local)).filter(is_alive))
    }

    fn named(&self, name: &str) -> Option<AnyActor> {
        of_each(|source| Vec::from_iter(source.named(name))).into_iter().next()
    }

    fn names(&self) -> Vec<String> {
        of_each(|source| source.names())
    }

    fn groups(&self) -> Vec<GroupPlace> {
        // Groups of two versions may have the same name.
        inserted::<_, BTreeSet<_>>(of_each(|source| source.groups())).into_iter().collect()
    }

    fn members(&self, group: &GroupPlace) -> Vec<AnyActor> {
        of_each(|source| source.members(group))
    }
}

impl AllLibraries {
    /// Returns an actor that is not listed. Searches at most once in a tick, because lists ask for many that have ended.
    fn found(&self, local: u64) -> Option<AnyActor> {
        if libraries().is_empty() {
            return None;
        }
        let known = || FOUND.lock().ignore_poison().actors.get(&local).cloned();
        known().or_else(|| {
            let is_due = FOUND.lock().ignore_poison().searched_at != Some(now());
            is_due.then(|| self.all()).and_then(|_| known())
        })
    }
}

/// Returns these actors of foreign versions, and all that can be reached from them or from the registries.
fn search(mut next: Vec<AnyActor>) -> Vec<AnyActor> {
    let libraries = libraries();
    if libraries.is_empty() {
        return next;
    }
    next.extend(libraries.iter().flat_map(|source| source.all()));
    next.extend(FOUND.lock().ignore_poison().actors.values().cloned());
    let mut all = BTreeMap::new();
    while let Some(actor) = next.pop() {
        let key = actor.key();
        if key.is_local() && !actor.is_linked() && is_alive(&actor) && !all.contains_key(&key.pid) {
            next.extend(actor.supervisor());
            if actor.tells_children() {
                next.extend(actor.children());
            }
            all.insert(key.pid, actor);
        }
    }
    let unlisted = all.iter().filter(|(local, _)| !LISTED.contains_key(local));
    let unlisted: Vec<_> = unlisted.map(|(local, actor)| (*local, actor.clone())).collect();
    let mut found = FOUND.lock().ignore_poison();
    found.actors.retain(|_, actor| is_alive(actor));
    found.actors.extend(unlisted);
    (found.pruned_to, found.searched_at) = (found.actors.len(), Some(now()));
    all.into_values().collect()
}

fn is_alive(actor: &AnyActor) -> bool {
    actor.status() != ProcessStatus::Stopped
}

/// Returns the tick, also while no record keeps the coarse clock running.
fn now() -> u64 {
    clock::nanos() / clock::nanos_of(1)
}

/// Returns the answers of all versions, that of the linked one first.
fn of_each<T>(ask: impl Fn(&dyn ActorSource) -> Vec<T>) -> Vec<T> {
    let mut all = of_linked().map(&ask).unwrap_or_default();
    all.extend(libraries().iter().map(Arc::as_ref).flat_map(ask));
    all
}

fn of_linked() -> Option<&'static dyn ActorSource> {
    #[cfg(feature = "ractor")]
    let source: Option<&dyn ActorSource> = Some(&super::linked::Registries);
    #[cfg(not(feature = "ractor"))]
    let source = None;
    source
}
