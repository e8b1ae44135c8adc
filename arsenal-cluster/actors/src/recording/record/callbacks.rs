//! The part of a record that says which callback other than `handle` is running.

use std::sync::atomic::Ordering::{Acquire, Relaxed, Release};

use super::Record;
use crate::recording::clock;

/// A callback of an actor other than `handle`. A record stores the number of the variant, and zero for no
/// callback.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
#[doc(hidden)]
pub enum Callback {
    PreStart = 1,
    PostStart,
    HandleSupervisorEvt,
    PostStop,
}

impl Callback {
    /// All callbacks, in the order of an actor's life.
    pub(crate) const ALL: [Self; 4] =
        [Self::PreStart, Self::PostStart, Self::HandleSupervisorEvt, Self::PostStop];

    /// Returns the name of the function in ractor. Lists show this name where they show the message of a handler.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::PreStart => "pre_start",
            Self::PostStart => "post_start",
            Self::HandleSupervisorEvt => "handle_supervisor_evt",
            Self::PostStop => "post_stop",
        }
    }

    /// Returns the callback with this name.
    pub(crate) fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|callback| callback.name() == name)
    }
}

impl Record {
    /// Returns true while the handler or a callback runs. A callback that begins meanwhile is a nested call: from a
    /// wrapper, or from the actor's own code.
    #[inline]
    pub(crate) fn is_occupied(&self) -> bool {
        let own = &self.own;
        own.taken.load(Relaxed) != own.handled.load(Relaxed) || own.callback.load(Relaxed) != 0
    }

    /// Records that a callback begins.
    pub(crate) fn begin_callback(&self, callback: Callback) {
        self.own.callback_since.store(clock::tick(), Relaxed);
        // `Release` pairs with the `Acquire` in `callback`: a reader that sees the callback also sees its start.
        self.own.callback.store(callback as u8, Release);
    }

    /// Records that the running callback has ended.
    pub(crate) fn end_callback(&self) {
        self.own.callback.store(0, Relaxed);
        self.own.waits_since.store(0, Relaxed);
    }

    /// Returns the running callback, and the tick in which it began.
    pub(crate) fn callback(&self) -> Option<(Callback, u32)> {
        let running = self.own.callback.load(Acquire);
        let callback = Callback::ALL.into_iter().find(|callback| *callback as u8 == running)?;
        Some((callback, self.own.callback_since.load(Relaxed)))
    }
}
