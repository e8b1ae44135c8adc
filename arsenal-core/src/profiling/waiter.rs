//! Asks a waiting future where it waits.
//!
//! The future is woken and polled once with the waker of a [`Probe`]. Whatever it waits for clones that waker, and the
//! probe sees the stack of this call. Futures must bear a poll at any time, so nothing else changes.

use std::{fmt, sync::Mutex, task::Waker};

use super::Label;
use crate::locks::IgnorePoison as _;

/// A question to a future.
pub trait Probe: Send {
    /// Returns the waker for one poll, which must wake `task`. It is dropped after that poll.
    fn waker(self: Box<Self>, task: &Waker) -> Waker;
}

/// The task of a waiting future, and the question that it has not answered yet.
#[derive(Default)]
pub struct Waiter(Mutex<State>);

#[derive(Default)]
struct State {
    task: Option<Waker>,
    probe: Option<Box<dyn Probe>>,
}

impl Waiter {
    /// Notes the task that polls the future.
    pub fn set_task(&self, task: &Waker) {
        let mut state = self.0.lock().ignore_poison();
        if !state.task.as_ref().is_some_and(|known| known.will_wake(task)) {
            // An outer future may be probed just now. Without a label, this clone does not count as a wait.
            let _unlabelled = Label::NONE.enter();
            state.task = Some(task.clone());
        }
    }

    /// False before the first wait, and after [`Self::clear`].
    pub fn has_task(&self) -> bool {
        self.0.lock().ignore_poison().task.is_some()
    }

    /// Forgets the task and the question.
    pub fn clear(&self) {
        let state = std::mem::take(&mut *self.0.lock().ignore_poison());
        drop(state);
    }

    /// Leaves a question, in place of an earlier one. Returns the task to wake.
    pub fn ask(&self, probe: Box<dyn Probe>) -> Option<Waker> {
        let mut state = self.0.lock().ignore_poison();
        let task = state.task.clone()?;
        let earlier = state.probe.replace(probe);
        drop((state, earlier));
        Some(task)
    }

    /// Takes back a question that was not answered.
    pub fn withdraw(&self) {
        let probe = self.0.lock().ignore_poison().probe.take();
        drop(probe);
    }

    /// Takes the question, and returns the waker for the next poll.
    pub fn probe(&self, task: &Waker) -> Option<Waker> {
        let probe = self.0.lock().ignore_poison().probe.take()?;
        let _unlabelled = Label::NONE.enter();
        Some(probe.waker(task))
    }
}

impl fmt::Debug for Waiter {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Waiter").finish_non_exhaustive()
    }
}
