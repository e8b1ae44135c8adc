//! An entity on its node, as the senders of its messages see it: a gate in front of its mailbox.

use std::{
    pin::pin,
    sync::{Arc, Mutex, MutexGuard},
    time::Duration,
};

use arsenal_actors::instrument::Record;
use arsenal_core::{locks::IgnorePoison as _, process::ProcessName};
use arsenal_runtime::node::handle::EntityRefusal;
use futures_util::future::BoxFuture;
use ractor::{ActorCell, ActorStatus};
use tokio::{
    sync::Notify,
    time::{Instant, sleep},
};

/// The interval at which the keeper looks at a process for which it waits.
pub(super) const LOOK_EVERY: Duration = Duration::from_millis(5);

/// An entity, from before its process starts until its name is free again. A node has at most one for each name.
#[derive(Debug)]
pub(super) struct Resident {
    pub(super) name: ProcessName,
    entrance: Mutex<Entrance>,
    /// Wakes the senders that wait at the gate.
    gate_changed: Notify,
    /// Wakes the keeper.
    nudges: Notify,
}

/// The running actor of an entity.
#[derive(Clone, Debug)]
pub(super) struct Process {
    pub(super) cell: ActorCell,
    pub(super) record: Arc<Record>,
}

#[derive(Debug)]
struct Entrance {
    gate: Gate,
    last_message_at: Instant,
}

#[derive(Debug)]
enum Gate {
    /// The entity starts, stops or moves.
    Closed,
    Open(Process),
    /// The node has forgotten the entity. The error is the reason why it did not start.
    Gone(Result<(), EntityRefusal>),
}

impl Process {
    /// Waits until no handler runs and no message waits. Returns false if that takes longer.
    pub(super) async fn comes_to_rest(&self, within: Duration) -> bool {
        self.until(Record::is_at_rest, within).await
    }

    /// Waits until no handler runs. Returns false if that takes longer.
    pub(super) async fn ends_handler(&self, within: Duration) -> bool {
        self.until(|record| !record.has_running_handler(), within).await
    }

    async fn until(&self, holds: fn(&Record) -> bool, within: Duration) -> bool {
        let began_at = Instant::now();
        while !holds(&self.record) && self.cell.get_status() < ActorStatus::Draining {
            if began_at.elapsed() >= within {
                return false;
            }
            sleep(LOOK_EVERY).await;
        }
        true
    }
}

impl Resident {
    pub(super) fn new(name: ProcessName) -> Self {
        let entrance = Mutex::new(Entrance { gate: Gate::Closed, last_message_at: Instant::now() });
        Self { name, entrance, gate_changed: Notify::new(), nudges: Notify::new() }
    }

    /// Returns the actor for a message, which keeps the entity from being idle; `None` if it takes no message now.
    pub(super) fn let_in(&self) -> Option<ActorCell> {
        let mut entrance = self.entrance();
        let Gate::Open(Process { cell, record }) = &entrance.gate else { return None };
        if cell.get_status() >= ActorStatus::Draining || record.is_screened_off() {
            // The keeper has not noticed yet.
            entrance.gate = Gate::Closed;
            self.nudge();
            return None;
        }
        let cell = cell.clone();
        entrance.last_message_at = Instant::now();
        Some(cell)
    }

    /// Waits until the entity takes messages, or is gone.
    pub(super) fn settled(self: Arc<Self>) -> BoxFuture<'static, Result<(), EntityRefusal>> {
        Box::pin(async move {
            loop {
                let mut changed = pin!(self.gate_changed.notified());
                // Registered before the check, so that no change in between is missed.
                changed.as_mut().enable();
                match &self.entrance().gate {
                    Gate::Open(_) => return Ok(()),
                    Gate::Gone(outcome) => return outcome.clone(),
                    Gate::Closed => {}
                }
                changed.await;
            }
        })
    }

    pub(super) fn open(&self, process: &Process) {
        self.set(Gate::Open(process.clone()));
    }

    pub(super) fn close(&self) {
        self.entrance().gate = Gate::Closed;
    }

    /// Closes the gate if no message has passed it for this time. Returns true if so.
    pub(super) fn close_if_idle_for(&self, time: Duration) -> bool {
        let mut entrance = self.entrance();
        let is_idle = entrance.last_message_at.elapsed() >= time;
        if is_idle {
            entrance.gate = Gate::Closed;
        }
        is_idle
    }

    /// Sends the waiting senders on, or gives them the reason why the entity did not start.
    pub(super) fn dismiss(&self, outcome: Result<(), EntityRefusal>) {
        self.set(Gate::Gone(outcome));
    }

    pub(super) fn last_message_at(&self) -> Instant {
        self.entrance().last_message_at
    }

    /// Has the keeper look at the entity again.
    pub(super) fn nudge(&self) {
        self.nudges.notify_one();
    }

    pub(super) async fn nudged(&self) {
        self.nudges.notified().await;
    }

    fn set(&self, gate: Gate) {
        self.entrance().gate = gate;
        self.gate_changed.notify_waiters();
    }

    fn entrance(&self) -> MutexGuard<'_, Entrance> {
        self.entrance.lock().ignore_poison()
    }
}
