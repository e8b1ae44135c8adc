//! Actors that were unlinked from their supervisor, so that each can end in its own time.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Mutex, MutexGuard},
};

use arsenal_core::locks::IgnorePoison as _;

use super::{AnyActor, ProcessStatus, ProcessTable};

/// Unlinked actors that are alive, by the local number of their former supervisor.
#[derive(Debug, Default)]
pub(super) struct Unlinked(Mutex<BTreeMap<u64, Vec<AnyActor>>>);

impl Unlinked {
    fn held(&self) -> MutexGuard<'_, BTreeMap<u64, Vec<AnyActor>>> {
        self.0.lock().ignore_poison()
    }
}

impl ProcessTable {
    /// Records that these actors were unlinked from a supervisor, which is no longer notified of
    /// their ends.
    pub(super) fn note_let_go(&self, supervisor: &AnyActor, cells: &[AnyActor]) {
        if !cells.is_empty() {
            let mut held = self.let_go.held();
            held.entry(supervisor.key().pid).or_default().extend(cells.iter().cloned());
        }
    }

    /// Forgets the actors that have ended since.
    pub(super) fn forget_let_go(&self) {
        self.let_go.held().retain(|_, cells| {
            cells.retain(|cell| cell.status() < ProcessStatus::Stopped);
            !cells.is_empty()
        });
    }

    /// Returns an actor, all below it, and all that were below it until they were unlinked.
    #[doc(hidden)]
    pub fn ever_below(&self, top: &AnyActor) -> Vec<AnyActor> {
        let held = self.let_go.held();
        let mut seen = BTreeSet::from([top.key()]);
        let mut cells = vec![top.clone()];
        let mut next = 0;
        while let Some(cell) = cells.get(next) {
            let let_go = held.get(&cell.key().pid).into_iter().flatten().cloned();
            let below = cell.children().into_iter().chain(let_go);
            let new: Vec<_> = below.filter(|cell| seen.insert(cell.key())).collect();
            cells.extend(new);
            next += 1;
        }
        cells
    }
}
