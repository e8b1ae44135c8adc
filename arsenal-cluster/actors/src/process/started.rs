//! The processes that a node has started itself: their supervisors, child specs and labels, and what is forgotten when
//! they end.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::MutexGuard,
};

use arsenal_core::locks::IgnorePoison as _;

use super::{
    NameTaken, ProcessName, ProcessTable,
    child_specs::{ChildSpec, ChildSpecs},
    ends::PendingEnds,
    sandbox::SandboxShares,
};
use crate::recording::records;

/// The processes that were started through Arsenal, by local number.
#[derive(Debug, Default)]
pub(super) struct Started {
    pub(super) by_arsenal: BTreeSet<u64>,
    /// The child specs of the processes that were started from a blueprint.
    pub(super) recipes: ChildSpecs,
    /// The labels of Arsenal's internal processes.
    pub(super) labels: BTreeMap<u64, &'static str>,
    /// Pairs of a supervisor and a child. A supervisor that ends together with its children is not
    /// notified of their ends, so its own end counts as theirs.
    below: BTreeSet<(u64, u64)>,
    supervisors: BTreeMap<u64, u64>,
    pub(super) sandboxes: SandboxShares,
    /// The full names of the types of which the node has started entities.
    pub(super) entity_types: Vec<&'static str>,
    pub(super) half_told: PendingEnds,
}

impl Started {
    /// True if a process was started through Arsenal and is not known to have ended.
    pub(super) fn has(&self, local: u64) -> bool {
        self.by_arsenal.contains(&local)
    }

    /// Records the end of a process. Returns the numbers of all processes that are forgotten with
    /// it, including its own; `None` if its end was already known, or its start was not.
    pub(super) fn end(&mut self, local: u64) -> Option<Vec<u64>> {
        self.has(local).then(|| self.forget(local))
    }

    /// Forgets a process and all below it. Returns their numbers.
    pub(super) fn forget(&mut self, local: u64) -> Vec<u64> {
        let mut forgotten = vec![local];
        let mut next = 0;
        while let Some(&local) = forgotten.get(next) {
            next += 1;
            self.by_arsenal.remove(&local);
            self.labels.remove(&local);
            self.recipes.forget(local);
            self.sandboxes.remove(&local);
            if let Some(supervisor) = self.supervisors.remove(&local) {
                self.below.remove(&(supervisor, local));
            }
            let below = self.below.range((local, 0)..=(local, u64::MAX));
            forgotten.extend(below.map(|(_, child)| *child));
        }
        forgotten
    }
}

impl ProcessTable {
    /// Returns the number of running processes that were started through Arsenal.
    pub(super) fn started_by_arsenal(&self) -> usize {
        self.table().by_arsenal.len()
    }

    /// Records that this node started a process, with its supervisor if it has one.
    #[doc(hidden)]
    pub fn started(&self, local: u64, supervisor: Option<u64>) {
        let mut started = self.table();
        started.by_arsenal.insert(local);
        if let Some(supervisor) = supervisor {
            started.supervisors.insert(local, supervisor);
            started.below.insert((supervisor, local));
        }
    }

    /// Gives a process its name.
    ///
    /// # Errors
    ///
    /// If another process of this node has the name.
    pub fn name(&self, name: ProcessName, local: u64) -> Result<(), NameTaken> {
        let text = name.clone();
        self.names().register(name, local)?;
        if let Some(record) = records::get(local) {
            record.set_name(text.as_str());
        }
        Ok(())
    }

    /// Stores the child spec that a process was started from, unless the process has already ended.
    #[doc(hidden)]
    pub fn set_recipe(&self, local: u64, recipe: ChildSpec) {
        let mut started = self.table();
        if started.has(local) {
            started.recipes.keep(local, recipe);
        }
    }

    /// Sets the label of one of Arsenal's internal processes, which is shown in place of a type.
    #[doc(hidden)]
    pub fn set_label(&self, local: u64, label: &'static str) {
        self.table().labels.insert(local, label);
    }

    /// Returns the local numbers of all internal processes that Arsenal itself started.
    pub(super) fn labelled(&self) -> BTreeSet<u64> {
        self.table().labels.keys().copied().collect()
    }

    /// Returns the label of an internal process; `None` for a process of the program.
    pub(super) fn label(&self, local: u64) -> Option<&'static str> {
        self.table().labels.get(&local).copied()
    }

    /// Forgets an ended process and all that it supervised. The end is not logged.
    pub fn ended(&self, local: u64) {
        let ending = self.ending();
        let forgotten = {
            let mut started = self.table();
            started.half_told.forget(local);
            started.forget(local)
        };
        self.forget_names(forgotten, ending);
    }

    /// Takes the lock that is held from the recording of an end until the names of the process are free.
    pub(super) fn ending(&self) -> MutexGuard<'_, ()> {
        self.ending.lock().ignore_poison()
    }

    /// Frees the names of ended processes, and then releases the lock from [`Self::ending`].
    pub(super) fn forget_names(&self, locals: Vec<u64>, _ending: MutexGuard<'_, ()>) {
        for local in locals {
            self.names().forget(local);
        }
    }

    /// Locks the data about the processes that were started through Arsenal.
    pub(super) fn table(&self) -> MutexGuard<'_, Started> {
        self.started.lock().ignore_poison()
    }
}

#[cfg(test)]
mod tests {
    use std::time::UNIX_EPOCH;

    use arsenal_core::clock::WallClock;

    use super::*;

    #[test]
    fn the_end_of_a_supervisor_is_the_end_of_all_below_it() {
        let table = ProcessTable::new("a".parse().unwrap(), 1, false, WallClock::set(UNIX_EPOCH));
        for (local, supervisor) in
            [(1, None), (2, Some(1)), (3, Some(2)), (4, Some(2)), (5, Some(1))]
        {
            table.started(local, supervisor);
            table.names().register(format!("n{local}").parse().unwrap(), local).unwrap();
        }
        table.ended(4);
        table.ended(2);
        assert_eq!(table.counts().started_by_arsenal, 2);
        let names: Vec<_> = table.names().list("", None, 9).into_iter().map(|row| row.1).collect();
        assert_eq!(names, [1, 5]);
        table.ended(1);
        assert_eq!(table.counts().started_by_arsenal, 0);
        assert!(table.names().is_empty() && table.table().below.is_empty());
    }
}
