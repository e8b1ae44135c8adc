//! The labels under which a profiler counts actors, and the way back from a label to the name of a message.
//!
//! A label has a subject, which is the type of the actor, and a detail: the variant of the message, or the
//! callback.

use arsenal_core::profiling::{Label, Subject};

use super::{Arrival, Callback, TypeRecord};

impl Callback {
    /// Returns the detail that stands for the callback in a label: a number so high that no ordinary enum has such
    /// a variant.
    pub(super) const fn detail(self) -> u16 {
        Arrival::NO_VARIANT - self as u16
    }
}

/// Returns the name of the message or of the callback in the label of an actor, if it is known.
pub fn message_of(label: Label) -> Option<&'static str> {
    let mut callbacks = Callback::ALL.into_iter();
    if let Some(callback) = callbacks.find(|callback| callback.detail() == label.detail()) {
        return Some(callback.name());
    }
    let Subject::Actor(actor_type) = label.subject()? else { return None };
    TypeRecord::named(actor_type).types.get()?.message_name(label.detail())
}
