//! The names that a node has given to its processes.

use std::{
    collections::{BTreeMap, btree_map::Entry},
    fmt,
    sync::{Mutex, MutexGuard, OnceLock},
};

use arsenal_core::locks::IgnorePoison as _;

use super::ProcessName;

/// Maps names to local process numbers, and back.
#[derive(Default)]
pub struct Names {
    tables: Mutex<Tables>,
    listener: OnceLock<Box<dyn NameListener>>,
}

/// Somebody who keeps the names of processes, too: the directory of the cluster.
///
/// Called for each change in order, while the names are locked: it must be quick, and not use them.
#[doc(hidden)]
pub trait NameListener: Send + Sync + 'static {
    /// A process has a name.
    fn named(&self, name: &ProcessName, local: u64);

    /// A process has ended.
    fn ended(&self, local: u64);
}

#[derive(Debug, Default)]
struct Tables {
    by_name: BTreeMap<ProcessName, u64>,
    by_process: BTreeMap<u64, ProcessName>,
}

/// The name belongs to another process. Nothing was changed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the name `{0}` is taken on that node")]
pub struct NameTaken(pub ProcessName);

impl Names {
    /// Sets the listener, once.
    #[doc(hidden)]
    pub fn listen(&self, listener: impl NameListener) {
        self.listener.get_or_init(|| Box::new(listener));
    }

    /// Gives a process its name.
    pub fn register(&self, name: ProcessName, local: u64) -> Result<(), NameTaken> {
        let mut tables = self.tables();
        if tables.by_name.contains_key(&name) {
            return Err(NameTaken(name));
        }
        if let Some(listener) = self.listener.get() {
            listener.named(&name, local);
        }
        tables.by_process.insert(local, name.clone());
        tables.by_name.insert(name, local);
        Ok(())
    }

    /// Gives a process its name without telling the listener, unless another process has the name.
    pub(super) fn register_here(&self, name: ProcessName, local: u64) {
        let mut tables = self.tables();
        if let Entry::Vacant(place) = tables.by_name.entry(name.clone()) {
            place.insert(local);
            tables.by_process.insert(local, name);
        }
    }

    /// Forgets the name of a process that has ended.
    pub fn forget(&self, local: u64) {
        let mut tables = self.tables();
        if let Some(name) = tables.by_process.remove(&local) {
            tables.by_name.remove(&name);
        }
        if let Some(listener) = self.listener.get() {
            listener.ended(local);
        }
    }

    /// Returns the process that has this name.
    pub fn find(&self, name: &ProcessName) -> Option<u64> {
        self.tables().by_name.get(name).copied()
    }

    /// Returns the name of a process.
    pub fn of(&self, local: u64) -> Option<ProcessName> {
        self.tables().by_process.get(&local).cloned()
    }

    /// Returns the processes whose names satisfy the predicate.
    pub fn matching(&self, holds: impl Fn(&str) -> bool) -> Vec<u64> {
        let tables = self.tables();
        let found = tables.by_name.iter().filter(|(name, _)| holds(name.as_str()));
        found.map(|(_, local)| *local).collect()
    }

    /// Returns at most `limit` names that start with `prefix`, in order, after the name `after`.
    pub fn list(&self, prefix: &str, after: Option<&str>, limit: usize) -> Vec<(ProcessName, u64)> {
        let tables = self.tables();
        // Names are sorted, but a prefix need not be a valid name. So the range is found by
        // comparing texts.
        let rows = tables
            .by_name
            .iter()
            .skip_while(|(name, _)| name.as_str() < prefix)
            .take_while(|(name, _)| name.as_str().starts_with(prefix))
            .filter(|(name, _)| after.is_none_or(|after| name.as_str() > after));
        rows.take(limit).map(|(name, local)| (name.clone(), *local)).collect()
    }

    /// Returns the number of names.
    pub fn len(&self) -> usize {
        self.tables().by_name.len()
    }

    /// True if there are no names.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    fn tables(&self) -> MutexGuard<'_, Tables> {
        self.tables.lock().ignore_poison()
    }
}

impl fmt::Debug for Names {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_tuple("Names").field(&self.tables().by_name.len()).finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_unique_and_forgotten() {
        let names = Names::default();
        for (name, local) in [("a", 1), ("ab", 2), ("b", 3)] {
            names.register(name.parse().unwrap(), local).unwrap();
        }
        assert!(names.register("a".parse().unwrap(), 4).is_err());
        let listed = |prefix, after| {
            let rows = names.list(prefix, after, 10);
            rows.iter().map(|(name, _)| name.to_string()).collect::<Vec<_>>().join(" ")
        };
        assert_eq!(listed("a", None), "a ab");
        assert_eq!(listed("", Some("a")), "ab b");
        names.forget(1);
        assert_eq!(listed("", None), "ab b");
        assert_eq!(names.of(2).unwrap().as_str(), "ab");
        let find = |name: &str| names.find(&name.parse().unwrap());
        assert_eq!((find("ab"), find("a")), (Some(2), None));
    }
}
