//! Asks a waiting future where it waits.
//!
//! The future is woken, and polled once with the waker of a [`Probe`]. Each lock, channel or timer that the future waits
//! for clones that waker, and the probe records the stack of the call of `clone`. The contract of `Future` allows a
//! poll at any time, so the extra poll changes nothing else.

use std::{fmt, sync::Mutex, task::Waker};

use super::Label;
use crate::locks::IgnorePoison as _;

/// A request to record where a future waits, during its next poll.
pub trait Probe: Send {
    /// Returns the waker for a single poll, after which the waker is dropped. The waker must wake `task`.
    fn waker(self: Box<Self>, task: &Waker) -> Waker;
}

/// The meeting point of a waiting future and a profiler: the future leaves its task, the profiler a probe.
#[derive(Default)]
pub struct Waiter(Mutex<WaiterState>);

/// The contents of a [`Waiter`].
#[derive(Default)]
struct WaiterState {
    /// The waker of the task that polls the future, from its first wait on.
    task: Option<Waker>,
    /// The probe for the next poll.
    probe: Option<Box<dyn Probe>>,
}

impl Waiter {
    /// Stores the waker of the task that polls the future.
    pub fn set_task(&self, task: &Waker) {
        let mut state = self.0.lock().ignore_poison();
        let is_stored = state.task.as_ref().is_some_and(|stored| stored.will_wake(task));
        if !is_stored {
            // `task` may be the waker of a probe of an outer future. A probe ignores clones that are made
            // without a label, so this clone is not mistaken for a wait.
            let _unlabelled = Label::NONE.enter();
            state.task = Some(task.clone());
        }
    }

    /// Returns true from the first wait of the future until [`Self::clear`].
    pub fn has_task(&self) -> bool {
        self.0.lock().ignore_poison().task.is_some()
    }

    /// Returns the task; `None` if the future does not wait.
    pub fn task(&self) -> Option<Waker> {
        self.0.lock().ignore_poison().task.clone()
    }

    /// Forgets the task and the probe.
    pub fn clear(&self) {
        // Wakers and probes run foreign code when they are dropped, so that happens without the lock.
        let state = std::mem::take(&mut *self.0.lock().ignore_poison());
        drop(state);
    }

    /// Leaves a probe for the next poll, in place of any earlier probe.
    ///
    /// Returns the task, which the caller must wake, or `None` if the future does not wait.
    pub fn ask(&self, probe: Box<dyn Probe>) -> Option<Waker> {
        let mut state = self.0.lock().ignore_poison();
        let task = state.task.clone()?;
        let earlier_probe = state.probe.replace(probe);
        // The lock is released first, as in `clear`.
        drop(state);
        drop(earlier_probe);
        Some(task)
    }

    /// Removes a probe that no poll has used.
    pub fn withdraw(&self) {
        let probe = self.0.lock().ignore_poison().probe.take();
        drop(probe);
    }

    /// Takes the probe, if there is one, and returns the waker with which to poll the future.
    pub fn probe(&self, task: &Waker) -> Option<Waker> {
        let probe = self.0.lock().ignore_poison().probe.take()?;
        // The probe clones `task`, which must not be mistaken for a wait; see `set_task`.
        let _unlabelled = Label::NONE.enter();
        Some(probe.waker(task))
    }
}

impl fmt::Debug for Waiter {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Waiter").finish_non_exhaustive()
    }
}
