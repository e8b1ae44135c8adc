//! Two cheap ways to learn that names have changed: a wait for one name, and a version of all of them.

use std::{
    collections::BTreeMap,
    sync::{
        Arc, Mutex,
        atomic::{AtomicU64, Ordering},
    },
};

use arsenal_core::{locks::IgnorePoison as _, process::ProcessName};
use tokio::sync::watch;

use crate::Scope;

/// The names that somebody waits for. A wait ends when its sender is dropped.
#[derive(Debug, Default)]
pub(super) struct AwaitedNames(Mutex<BTreeMap<(Scope, ProcessName), watch::Sender<()>>>);

/// The next change of one name.
#[derive(Debug)]
pub struct NameChange(watch::Receiver<()>);

impl AwaitedNames {
    pub(super) fn next_change(&self, scope: &Scope, name: &ProcessName) -> NameChange {
        let mut awaited = self.0.lock().ignore_poison();
        let key = (scope.clone(), name.clone());
        // Only when the table grows past a power of two, so that a wait rarely pays for it.
        if awaited.len().is_power_of_two() && !awaited.contains_key(&key) {
            awaited.retain(|_, waits| !waits.is_closed());
        }
        NameChange(awaited.entry(key).or_default().subscribe())
    }

    /// Ends the waits for a name that has got or lost a process.
    pub(super) fn changed(&self, scope: &Scope, name: &ProcessName) {
        let mut awaited = self.0.lock().ignore_poison();
        if !awaited.is_empty() {
            awaited.remove(&(scope.clone(), name.clone()));
        }
    }

    /// Ends all waits, because the names of a node have come or gone.
    pub(super) fn all_changed(&self) {
        self.0.lock().ignore_poison().clear();
    }
}

impl NameChange {
    /// Waits until the name may have another process than when this value was created.
    pub async fn happened(mut self) {
        let _sender_is_gone = self.0.changed().await;
    }
}

/// Counts the changes of the names of a node, and their end.
#[derive(Debug, Default)]
pub(super) struct ChangeCounter(Arc<AtomicU64>);

/// The names of a node at one moment.
#[derive(Debug)]
pub struct NamesVersion {
    counter: Arc<AtomicU64>,
    count: u64,
}

impl ChangeCounter {
    pub(super) fn advance(&self) {
        self.0.fetch_add(1, Ordering::Release);
    }

    pub(super) fn version(&self) -> NamesVersion {
        NamesVersion { counter: Arc::clone(&self.0), count: self.0.load(Ordering::Acquire) }
    }
}

impl Drop for ChangeCounter {
    fn drop(&mut self) {
        self.advance();
    }
}

impl NamesVersion {
    /// Returns true if no name has changed since.
    #[inline]
    pub fn is_current(&self) -> bool {
        self.counter.load(Ordering::Acquire) == self.count
    }
}
