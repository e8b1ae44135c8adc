//! The faults of actors, for sandboxes and experiments. Each ends by itself.

use std::{
    sync::atomic::{AtomicU64, Ordering},
    time::Duration,
};

use arsenal_core::lean::SharedSort as _;
use tokio::time::Instant;

use super::{AnyActor, Pattern, ProcessTable, Signal};
use crate::recording::{Disturbance, clock, records, short_type};

/// A fault of an actor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ActorFault {
    /// It ends at once.
    Kill,
    /// It takes no messages.
    Pause,
    /// Each message waits for this time.
    Delay(Duration),
    /// This percentage of its messages is lost.
    Drop(u32),
}

/// A fault that some actors have until a time.
#[derive(Debug)]
pub struct ActorLease {
    id: u64,
    fault: ActorFault,
    actors: Vec<u64>,
}

impl ActorLease {
    /// Begins a fault. Actors that are not instrumented can only be killed.
    pub fn begin(
        fault: ActorFault,
        actors: impl Iterator<Item = AnyActor>,
        until: Instant,
    ) -> Self {
        static LAST: AtomicU64 = AtomicU64::new(0);
        let mut lease =
            Self { id: LAST.fetch_add(1, Ordering::Relaxed), fault, actors: Vec::new() };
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

    /// Renews the fault, or ends it with the current time.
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
        let fits = |text: &str| pattern.as_ref().map_or(text == wanted, |it| it.matches(text));
        let mut all = Vec::new();
        self.each_record(|record| all.push((record.local, record.types.actor)));
        all.shared_sort();
        let chosen = all.into_iter().filter_map(|(local, actor_type)| {
            let actor = self.source.get(local)?;
            let is_meant = fits(&short_type(actor_type))
                || self.names().of(local).is_some_and(|name| fits(name.as_str()))
                || actor.name().is_some_and(|name| fits(&name));
            is_meant.then_some(actor)
        });
        chosen
            .filter(|top| !self.ever_below(top).iter().any(|it| self.is_protected(&**it)))
            .collect()
    }

    /// Returns the type and the message of each actor that is in a handler.
    pub fn running_handlers(&self) -> Vec<String> {
        let mut handlers = Vec::new();
        self.each_record(|record| {
            if let Some(handling) = record.handling(clock::nanos()) {
                let message = handling.message.map(|it| format!(" ({it})")).unwrap_or_default();
                handlers.push(format!("{}{message}", short_type(record.types.actor)));
            }
        });
        handlers
    }
}
