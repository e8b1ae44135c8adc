//! The actor whose code is running, for names that belong to a sandbox.
//!
//! ractor runs each actor in a task of its own. Only while there are sandboxes, the tasks of new actors are noted.

use std::sync::{
    LazyLock,
    atomic::{AtomicUsize, Ordering},
};

use dashmap::DashMap;
use tokio::task::{Id, try_id};

/// Number of [`TasksNoted`].
static NOTING: AtomicUsize = AtomicUsize::new(0);

/// The local numbers of actors by task.
static ACTORS: LazyLock<DashMap<Id, u64>> = LazyLock::new(DashMap::new);

/// Guard: the tasks of actors that start are noted until this is dropped.
#[derive(Debug)]
#[doc(hidden)]
pub struct TasksNoted(());

impl Default for TasksNoted {
    fn default() -> Self {
        NOTING.fetch_add(1, Ordering::Relaxed);
        Self(())
    }
}

impl Drop for TasksNoted {
    fn drop(&mut self) {
        NOTING.fetch_sub(1, Ordering::Relaxed);
    }
}

/// Notes the task of an actor that has just started. Forgotten on drop.
#[derive(Debug)]
pub(crate) struct NotedTask(Id);

impl NotedTask {
    pub(crate) fn of(local: u64) -> Option<Self> {
        if NOTING.load(Ordering::Relaxed) == 0 {
            return None;
        }
        let task = try_id()?;
        ACTORS.insert(task, local);
        Some(Self(task))
    }
}

impl Drop for NotedTask {
    fn drop(&mut self) {
        ACTORS.remove(&self.0);
    }
}

/// Returns the actor whose handler runs this code, if its task was noted.
#[doc(hidden)]
pub fn current_actor() -> Option<u64> {
    if NOTING.load(Ordering::Relaxed) == 0 {
        return None;
    }
    ACTORS.get(&try_id()?).map(|local| *local)
}
