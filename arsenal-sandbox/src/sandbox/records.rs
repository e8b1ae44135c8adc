//! The sandboxes of this node that the voters do not know yet.

use std::{
    collections::BTreeMap,
    sync::{Mutex, MutexGuard},
};

use arsenal_core::locks::IgnorePoison as _;

use super::{Sandbox, SandboxId};

/// Sandboxes that this node has created while the voters did not decide. The janitor tells them.
#[derive(Debug, Default)]
pub struct Records(Mutex<BTreeMap<SandboxId, Record>>);

#[derive(Debug)]
struct Record {
    sandbox: Sandbox,
    /// True if it was deleted. The voters may still learn of it from an earlier message, so they have to forget it.
    is_deleted: bool,
    /// True while the request that creates it asks the voters. A second writer could make its answer untrue.
    is_requested: bool,
}

/// Guard: the janitor leaves a new sandbox to its request until this is dropped.
pub(super) struct Requested<'a> {
    records: &'a Records,
    id: SandboxId,
}

impl Drop for Requested<'_> {
    fn drop(&mut self) {
        if let Some(record) = self.records.records().get_mut(&self.id) {
            record.is_requested = false;
        }
    }
}

impl Records {
    pub(super) fn insert(&self, sandbox: Sandbox) -> Requested<'_> {
        let id = sandbox.id.clone();
        self.records()
            .insert(id.clone(), Record { sandbox, is_deleted: false, is_requested: true });
        Requested { records: self, id }
    }

    /// Returns a sandbox that the janitor has to tell the voters.
    pub(super) fn untold(&self) -> Option<Sandbox> {
        let records = self.records();
        let untold = records.values().find(|record| !record.is_deleted && !record.is_requested);
        untold.map(|record| record.sandbox.clone())
    }

    /// Marks a sandbox as deleted.
    pub(super) fn delete(&self, id: &SandboxId) {
        if let Some(record) = self.records().get_mut(id) {
            record.is_deleted = true;
        }
    }

    /// Forgets a sandbox that the voters know now, unless it was deleted meanwhile.
    pub(super) fn agreed(&self, id: &SandboxId) {
        self.records().retain(|known, record| known != id || record.is_deleted);
    }

    /// Forgets a deleted sandbox that the voters have forgotten.
    pub(super) fn forgotten(&self, id: &SandboxId) {
        self.records().remove(id);
    }

    /// Returns the deleted sandboxes.
    pub(super) fn deleted(&self) -> Vec<SandboxId> {
        let records = self.records();
        let deleted = records.iter().filter(|(_, record)| record.is_deleted);
        deleted.map(|(id, _)| id.clone()).collect()
    }

    /// True if the sandbox is here.
    pub(super) fn contains(&self, id: &SandboxId) -> bool {
        self.records().get(id).is_some_and(|record| !record.is_deleted)
    }

    pub(super) fn get(&self, id: &SandboxId) -> Option<Sandbox> {
        let records = self.records();
        let record = records.get(id).filter(|record| !record.is_deleted);
        record.map(|record| record.sandbox.clone())
    }

    pub(super) fn all(&self) -> Vec<Sandbox> {
        let records = self.records();
        let here = records.values().filter(|record| !record.is_deleted);
        here.map(|record| record.sandbox.clone()).collect()
    }

    /// Returns the ids of all of them.
    pub(crate) fn ids(&self) -> Vec<SandboxId> {
        self.all().into_iter().map(|sandbox| sandbox.id).collect()
    }

    fn records(&self) -> MutexGuard<'_, BTreeMap<SandboxId, Record>> {
        self.0.lock().ignore_poison()
    }
}
