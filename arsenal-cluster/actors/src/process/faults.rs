//! Injects faults into actors, for sandboxes and experiments. Each fault is a lease, which ends by itself.

use std::{
    sync::atomic::{AtomicU64, Ordering},
    time::Duration,
};

use arsenal_core::lean::SharedSort as _;
use tokio::time::Instant;

use super::{AnyActor, Pattern, ProcessTable, Signal};
use crate::recording::{Callback, Disturbance, clock, records, short_type};

/// A fault of an actor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ActorFault {
    /// The actor ends at once.
    Kill,
    /// The actor takes no messages from its mailbox.
    Pause,
    /// Each message of the actor waits for this time.
    Delay(Duration),
    /// This percentage of the actor's messages is lost.
    Drop(u32),
}

/// A fault that some actors have until a time.
#[derive(Debug)]
pub struct ActorLease {
    /// Tells this lease from other leases on the same actor, so that a renewal replaces only its own disturbance.
    id: u64,
    fault: ActorFault,
    /// The numbers of the actors that have got the fault.
    actors: Vec<u64>,
}

impl ActorLease {
    /// Begins a fault. Actors that are not instrumented can only be killed.
    pub fn begin(
        fault: ActorFault,
        actors: impl Iterator<Item = AnyActor>,
        until: Instant,
    ) -> Self {
        static NEXT_ID: AtomicU64 = AtomicU64::new(0);
        let id = NEXT_ID.fetch_add(1, Ordering::Relaxed);
        let mut lease = Self { id, fault, actors: Vec::new() };
        for actor in actors {
            if fault == ActorFault::Kill {
                actor.signal(Signal::Kill);
            } else if records::get(actor.key().pid).is_none() {
                continue;
            }
            lease.actors.push(actor.key().pid);
        }
        lease.set_end(until);
        lease
    }

    /// Returns the number of actors that have got the fault.
    pub const fn actors(&self) -> usize {
        self.actors.len()
    }

    /// Moves the end of the fault: a later time renews the lease, and the current time ends the fault.
    pub fn set_end(&self, until: Instant) {
        let (delay, dropped_percent) = match self.fault {
            ActorFault::Kill => return,
            ActorFault::Pause => (None, 0),
            ActorFault::Delay(delay) => (Some(delay), 0),
            ActorFault::Drop(percent) => (None, percent),
        };
        for record in self.actors.iter().filter_map(|local| records::get(*local)) {
            if self.fault == ActorFault::Pause {
                record.pause(until.saturating_duration_since(Instant::now()));
            } else {
                record.disturb(Disturbance { lease: self.id, delay, dropped_percent, until });
            }
        }
    }
}

#[doc(hidden)]
impl ProcessTable {
    /// Returns the instrumented actors with this type or name, the oldest first. `*` stands for any text. Protected
    /// actors are left out, and so are their supervisors.
    pub fn fault_targets(&self, wanted: &str) -> Vec<AnyActor> {
        let pattern = wanted.contains('*').then(|| Pattern::new(wanted));
        let fits = |text: &str| match &pattern {
            Some(pattern) => pattern.matches(text),
            None => text == wanted,
        };
        let mut instrumented = Vec::new();
        self.each_record(|record| instrumented.push((record.local, record.types.actor)));
        instrumented.shared_sort();

        let mut targets = Vec::new();
        for (local, actor_type) in instrumented {
            let Some(actor) = self.source.get(local) else { continue };
            let is_wanted = fits(&short_type(actor_type))
                || self.names().of(local).is_some_and(|name| fits(name.as_str()))
                || actor.name().is_some_and(|name| fits(&name));
            if is_wanted && !self.has_protected_in_tree(&actor) {
                targets.push(actor);
            }
        }
        targets
    }

    /// Counts the [targets](Self::fault_targets) that are past `pre_start`. A replacement that hangs there has not come back.
    #[doc(hidden)]
    pub fn count_started_targets(&self, wanted: &str) -> usize {
        let targets = self.fault_targets(wanted);
        let records = targets.iter().filter_map(|actor| records::get(actor.key().pid));
        records.filter(|record| !matches!(record.callback(), Some((Callback::PreStart, _)))).count()
    }

    /// Returns true if an actor, or any actor below it, is protected. Ending the actor would end those, too.
    pub(super) fn has_protected_in_tree(&self, top: &AnyActor) -> bool {
        self.ever_below(top).iter().any(|actor| self.is_protected(&**actor))
    }

    /// Returns the type and the message of each actor that is in a handler.
    pub fn running_handlers(&self) -> Vec<String> {
        let mut handlers = Vec::new();
        self.each_record(|record| {
            if let Some(handling) = record.handling(clock::nanos()) {
                let actor_type = short_type(record.types.actor);
                handlers.push(match handling.message {
                    Some(message) => format!("{actor_type} ({message})"),
                    None => actor_type.into_owned(),
                });
            }
        });
        handlers
    }
}
