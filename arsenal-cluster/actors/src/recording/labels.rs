//! The labels of actors for a profiler, and the names behind them.

use std::sync::LazyLock;

use arsenal_core::profiling::{Label, Subject};
use dashmap::DashMap;

use super::{Arrival, Callback, Types};

/// By the address and the length of the name of the actor's type, which are quicker to hash than the name.
static KNOWN: LazyLock<DashMap<(usize, usize), (Label, Types)>> = LazyLock::new(DashMap::new);

impl Types {
    /// Returns the label that all actors of the type share.
    pub(super) fn label(&self) -> Label {
        let key = (self.actor.as_ptr().addr(), self.actor.len());
        let known = KNOWN.get(&key).map(|known| known.0);
        known.unwrap_or_else(|| {
            let label = Label::of(Subject::Actor(self.actor));
            KNOWN.insert(key, (label, *self));
            label
        })
    }
}

impl Callback {
    /// Returns the detail of its label: a number that no ordinary enum has for a variant.
    pub(super) const fn detail(self) -> u16 {
        Arrival::NO_VARIANT - self as u16
    }
}

/// Returns the name of the message or of the callback in the label of an actor, if it is known.
pub fn message_of(label: Label) -> Option<&'static str> {
    let callback = Callback::ALL.into_iter().find(|one| one.detail() == label.detail());
    callback.map(Callback::name).or_else(|| {
        let subject = label.subject()?;
        let known = KNOWN.iter().find(|known| Subject::Actor(known.1.actor) == subject)?;
        known.1.message_name(label.detail())
    })
}
