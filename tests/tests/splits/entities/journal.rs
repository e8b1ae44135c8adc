//! Judges a run by what its senders and its entities report. It also stands for their database.

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex, MutexGuard},
    time::Duration,
};

use arsenal_cluster::handle::{HandleError, Ran};

/// The time after a move in which the old node may still hold messages of the entity.
const FORWARDED_WITHIN: Duration = Duration::from_millis(500);

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Entity {
    pub(super) is_strict: bool,
    pub(super) is_stored: bool,
    pub(super) id: u8,
}

#[derive(Clone, Default)]
pub(super) struct Journal(Arc<Mutex<Entries>>);

impl Journal {
    pub(super) fn lock(&self) -> MutexGuard<'_, Entries> {
        self.0.lock().unwrap()
    }
}

#[derive(Default)]
pub(super) struct Entries {
    pub(super) now: Duration,
    /// True from the first kill or cut on. Until then no state may be lost, and no message may fail.
    pub(super) has_faults: bool,
    pub(super) problems: Vec<String>,
    messages: Vec<Message>,
    processes: Vec<Process>,
    histories: BTreeMap<Entity, History>,
}

#[derive(Debug)]
struct Message {
    to: Entity,
    sent_at: Duration,
    outcome: Option<Result<(), HandleError>>,
    times_handled: u32,
    /// True if it was under way to, or waiting on, a node that was killed.
    may_be_lost: bool,
}

#[derive(Clone, Copy, Debug)]
struct Process {
    entity: Entity,
    slot: usize,
    epoch: Option<u64>,
    ended_at: Option<Duration>,
}

#[derive(Default)]
struct History {
    handled: u64,
    stored: u64,
    last_actor: Option<usize>,
}

impl Entries {
    pub(super) fn sent(&mut self, to: Entity) -> usize {
        self.messages.push(Message {
            to,
            sent_at: self.now,
            outcome: None,
            times_handled: 0,
            may_be_lost: false,
        });
        self.messages.len() - 1
    }

    pub(super) fn answered(&mut self, message: usize, outcome: Result<(), HandleError>) {
        if let (Err(error), false) = (&outcome, self.has_faults) {
            self.problem(&format!("message {message} failed without a fault: {error}"));
        }
        self.messages[message].outcome = Some(outcome);
    }

    pub(super) fn described(&mut self, entity: Entity, slot: usize, epoch: Option<u64>) -> usize {
        self.processes.push(Process { entity, slot, epoch, ended_at: None });
        self.processes.len() - 1
    }

    pub(super) fn ended(&mut self, process: usize) {
        tracing::info!(process, "ends");
        self.processes[process].ended_at = Some(self.now);
    }

    pub(super) fn load(&mut self, process: usize) -> u64 {
        self.history(process).stored
    }

    pub(super) fn save(&mut self, process: usize, count: u64) {
        self.history(process).stored = count;
    }

    /// Of a strict entity, each process that acts has a higher epoch than the one before. So none acts beside its successor.
    pub(super) fn acts(&mut self, process: usize) {
        let current = self.processes[process];
        let before =
            self.history(process).last_actor.replace(process).filter(|before| *before != process);
        if let Some(before) = before.map(|before| self.processes[before])
            && current.entity.is_strict
            && before.epoch >= current.epoch
        {
            self.problem(&format!("{current:?} acts after {before:?}"));
        }
    }

    pub(super) fn handles(&mut self, process: usize, message: usize, count: u64) {
        tracing::info!(process, number = message, count, entity = ?self.processes[process].entity, "handles");
        self.acts(process);
        self.messages[message].times_handled += 1;
        self.history(process).handled += 1;
        let handled = self.history(process).handled;
        if !self.has_faults && count != handled {
            self.problem(&format!(
                "{:?} counts {count} of {handled} messages",
                self.processes[process]
            ));
        }
    }

    pub(super) fn killed(&mut self, slot: usize) {
        let was_there = |process: &&Process| {
            process.slot == slot
                && process.ended_at.is_none_or(|at| at + FORWARDED_WITHIN > self.now)
        };
        let entities: Vec<Entity> =
            self.processes.iter().filter(was_there).map(|process| process.entity).collect();
        let is_recent = |message: &Message| message.sent_at + Duration::from_secs(8) > self.now;
        for message in &mut self.messages {
            message.may_be_lost |= entities.contains(&message.to) && is_recent(message);
        }
    }

    /// Returns the number of live processes of an entity.
    pub(super) fn processes_of(&self, entity: Entity) -> usize {
        self.processes
            .iter()
            .filter(|process| process.entity == entity && process.ended_at.is_none())
            .count()
    }

    /// Returns a message that was not handled as often as its sender was told.
    pub(super) fn wrong_message(&self) -> Option<String> {
        let is_wrong = |message: &Message| match (&message.outcome, message.times_handled) {
            (_, 2..) => true,
            (Some(Ok(())), 0) => !message.may_be_lost,
            (Some(Err(error)), 1) => error.ran() == Ran::No,
            _ => false,
        };
        let number = self.messages.iter().position(is_wrong)?;
        Some(format!("message {number} is {:?}", self.messages[number]))
    }

    pub(super) fn problem(&mut self, text: &str) {
        self.problems.push(format!("at {:?}: {text}", self.now));
    }

    pub(super) fn summary(&self) -> String {
        let acknowledged =
            || self.messages.iter().filter(|message| message.outcome == Some(Ok(())));
        format!(
            "{} messages, {} acknowledged, {} lost with a killed node, {} processes",
            self.messages.len(),
            acknowledged().count(),
            acknowledged().filter(|message| message.times_handled == 0).count(),
            self.processes.len()
        )
    }

    fn history(&mut self, process: usize) -> &mut History {
        self.histories.entry(self.processes[process].entity).or_default()
    }
}
