//! The identity, supervisor and end of an actor.

use std::sync::atomic::Ordering::Relaxed;

use super::{NOBODY, Record};
use crate::recording::{
    TypeRecord,
    control::Control,
    history::{End, History},
};

impl Record {
    /// Returns the data that the actor shares with the others of its type.
    pub(crate) fn of_type(&self) -> &'static TypeRecord {
        self.own.of_type.expect("`Record::new` sets it")
    }

    pub(crate) fn supervisor(&self) -> Option<u64> {
        Some(self.supervisor.load(Relaxed)).filter(|local| *local != NOBODY)
    }

    pub(crate) fn started_under(&self, supervisor: Option<u64>, restarts: u32) {
        self.supervisor.store(supervisor.unwrap_or(NOBODY), Relaxed);
        self.restarts.store(restarts, Relaxed);
    }

    pub(crate) fn restarts(&self) -> u32 {
        self.restarts.load(Relaxed)
    }

    pub(crate) fn is_protected(&self) -> bool {
        self.is_protected.load(Relaxed)
    }

    /// Returns true for an entity.
    pub fn is_entity(&self) -> bool {
        self.is_entity.load(Relaxed)
    }

    pub(crate) fn set_entity(&self) {
        self.is_entity.store(true, Relaxed);
    }

    /// Records that the entity is about to be stopped for lack of messages.
    pub fn note_idle_stop(&self) {
        self.stops_as_idle.store(true, Relaxed);
    }

    pub(crate) fn stops_as_idle(&self) -> bool {
        self.stops_as_idle.load(Relaxed)
    }

    pub(crate) fn protect(&self) {
        self.is_protected.store(true, Relaxed);
    }

    /// Sets the name by which the node or ractor knows the actor. Only the first call has an
    /// effect.
    pub(crate) fn set_name(&self, name: &str) {
        self.name.get_or_init(|| name.into());
    }

    /// Returns the type of the actor, without its modules.
    pub fn short_type(&self) -> &'static str {
        &self.of_type().short_name
    }

    /// Returns the name by which the node or ractor knows the actor.
    pub fn name(&self) -> Option<&str> {
        self.name.get().map(AsRef::as_ref)
    }

    /// Sets how the actor is going to end. Only the first call has an effect.
    pub(crate) fn ends(&self, end: End) {
        self.end.get_or_init(|| {
            if matches!(end, End::Failed { .. }) {
                // Recorded now, not when the actor has ended: its supervisor may replace it before.
                History::of(self.home).fails(self.supervisor(), self.types.actor);
            }
            self.ended_in.store(self.label().detail(), Relaxed);
            Box::new(end)
        });
    }

    pub(crate) fn end(&self) -> Option<End> {
        self.end.get().map(|end| (**end).clone())
    }

    /// Returns the name of the message or the callback in which the actor has failed, if it has.
    pub(crate) fn failed_in(&self) -> Option<&'static str> {
        let has_failed = matches!(**self.end.get()?, End::Failed { .. });
        has_failed.then(|| self.types.handler_name(self.ended_in.load(Relaxed))).flatten()
    }

    /// Records that a message was taken from the mailbox, and forwarded to the successor of the actor.
    pub(crate) fn note_forwarded(&self) {
        self.forwarded.fetch_add(1, Relaxed);
    }

    /// Returns the number of messages that were neither handled nor forwarded; `None` if the mailbox is not counted.
    pub(crate) fn unhandled(&self) -> Option<u64> {
        Some(self.depth()?.saturating_sub(self.forwarded.load(Relaxed).into()))
    }

    pub(crate) fn control_if_any(&self) -> Option<&Control> {
        self.control.get().map(AsRef::as_ref)
    }

    /// Returns the pending requests to the actor; creates them on first use.
    pub(crate) fn control(&self) -> &Control {
        self.control.get_or_init(Box::default)
    }
}
