//! The life of one entity on one node. One task runs it from the start to the end, so that no two steps overlap.
//!
//! The futures of the rare steps are boxed, because each waiting entity holds the future of its whole life.

use std::{sync::Arc, time::Duration};

use arsenal_core::{defect::Defect, name::NodeName};
use arsenal_directory::agreement::{Command, Revision};
use arsenal_runtime::node::{entities_scope, handle::EntityRefusal};
use ractor::ActorStatus;
use tokio::time::{Instant, sleep, sleep_until};

use super::{
    EntityHost,
    kind::{Course, Kind},
    resident::{LOOK_EVERY, Process, Resident},
    starting::{Arrival, Started},
    summary::Ending,
};
use crate::supervisor::{
    Departure,
    lives::Life,
    moving::{Leaving, Moved},
};

/// Maximum time for one answer of the voters.
pub(super) const DECIDED_WITHIN: Duration = Duration::from_secs(2);

/// The duration from which a start is logged, because senders may have given up.
const SLOW_START: Duration = Duration::from_secs(2);

/// The delay before a move, a stop or the return of a strict name is tried again.
const RETRY_AFTER: Duration = Duration::from_secs(1);

/// The time for an entity to handle its waiting messages before a move. Those that are left follow it.
const AT_REST_WITHIN: Duration = Duration::from_millis(500);

/// The time for the last messages before a stop, and for the last handler before a move.
const WINDS_DOWN_WITHIN: Duration = Duration::from_secs(2);

/// The time for the last handler of a replaced process. Its waiting messages are lost if it is killed.
const DEPOSED_WITHIN: Duration = Duration::from_mins(1);

/// The task of an entity.
pub(super) struct Keeper {
    pub(super) host: Arc<EntityHost>,
    pub(super) kind: Arc<Kind>,
    pub(super) resident: Arc<Resident>,
    /// The epoch with which the voters have given the name to this node.
    pub(super) epoch: Option<Revision>,
}

impl Keeper {
    /// Starts the entity, and looks after it until it has ended or moved.
    pub(super) async fn live(mut self, arrival: Option<Box<Arrival>>) {
        let began_at = Instant::now();
        let started = match arrival {
            Some(arrival) => Box::pin(self.arrive(*arrival)).await,
            None => Box::pin(self.start()).await,
        };
        if started.is_ok() && began_at.elapsed() >= SLOW_START {
            let problem = format!(
                "its start took {:.1} s, and its messages waited meanwhile",
                began_at.elapsed().as_secs_f64()
            );
            self.kind.tally().trouble(&self.resident.name, &problem);
        }
        let outcome = match started {
            Ok(started) => self.serve(started).await,
            Err(refusal) => Err(refusal),
        };
        if let Err(refusal) = &outcome {
            self.kind.tally().not_started(&self.resident.name, refusal);
        }
        self.end(outcome).await;
    }

    /// Gives a strict name back for which no process was started.
    pub(super) async fn release_unused(mut self) {
        self.epoch =
            self.host.node.directory().agreement().may_act(entities_scope(), &self.resident.name);
        self.end(Ok(())).await;
    }

    async fn serve(&mut self, started: Started) -> Result<(), EntityRefusal> {
        let process = &started.process;
        let idle_after = self.kind.rules.idle_after;
        self.kind.tally().started(process.record.short_type());
        self.resident.open(process);
        let began_at = Instant::now();
        let mut look_at = began_at + idle_after;
        let ending = loop {
            tokio::select! {
                biased;
                _ended = process.cell.wait(None) => break Ending::ByItself,
                () = self.resident.nudged() => {}
                () = sleep_until(look_at) => {}
            }
            if let Some(ending) = Box::pin(self.look(&started)).await {
                break ending;
            }
            let retry_at = Instant::now() + RETRY_AFTER;
            let idle_at = self.resident.last_message_at() + idle_after;
            let is_settled = self.kind.course() == Course::Hosting && idle_at > Instant::now();
            look_at = if is_settled { idle_at } else { retry_at };
        };
        self.resident.close();
        self.host.node.processes().found_ended(process.record.local);
        self.kind.tally().ended(ending);
        if ending == Ending::WithNode {
            self.life().ends_with_node();
        }
        // Otherwise the waiting senders would start one process after the other.
        if ending == Ending::ByItself
            && process.record.handled() == 0
            && began_at.elapsed() < RETRY_AFTER
        {
            return Err(EntityRefusal::Failed(String::from("it ended right after its start")));
        }
        Ok(())
    }

    /// Stops or moves the entity if that is due. Returns `None` if it goes on here.
    async fn look(&mut self, started: &Started) -> Option<Ending> {
        let process = &started.process;
        // Read first: a process that ends by itself loses its name, too.
        let has_name = self.has_name();
        if process.cell.get_status() >= ActorStatus::Draining {
            return Some(self.stop(process, Ending::ByItself).await);
        }
        if !has_name || process.record.is_screened_off() {
            return Some(self.depose(process).await);
        }
        let course = self.kind.course();
        if course == Course::Ending {
            return Some(self.stop(process, Ending::WithNode).await);
        }
        if self.is_ready_for_idle_stop(process).await {
            process.record.note_idle_stop();
            return Some(self.stop(process, Ending::Idle).await);
        }
        if course == Course::Hosting {
            return None;
        }
        let host = Arc::clone(&self.host);
        let turn = tokio::select! {
            biased;
            turn = host.moves.acquire() => turn,
            () = self.resident.nudged() => {
                // The reason of the nudge comes before the move.
                self.resident.nudge();
                return None;
            }
        };
        let target =
            host.preferred_host(&self.resident.name).filter(|node| *node != host.node.me().id.name);
        match target {
            Some(target) => Box::pin(self.move_to(target, started)).await,
            None if course == Course::Emptying => None,
            None => {
                drop(turn);
                Some(self.stop(process, Ending::WithNode).await)
            }
        }
    }

    /// Returns true, with the gate closed, if the entity is idle and has saved its state.
    async fn is_ready_for_idle_stop(&self, process: &Process) -> bool {
        if !process.record.is_at_rest()
            || !self.resident.close_if_idle_for(self.kind.rules.idle_after)
        {
            return false;
        }
        // It would also save while it stops, but then it could not go on after an error.
        let saved = self.save(process).await;
        if let Err(why) = &saved {
            self.kind.tally().failure(&self.resident.name, &format!("it was not stopped: {why}"));
            self.resident.open(process);
        }
        saved.is_ok()
    }

    /// Has a durable entity save its state between two messages.
    async fn save(&self, process: &Process) -> Result<(), String> {
        if !process.record.is_durable() {
            return Ok(());
        }
        let departure = self.departure(process);
        let saved = departure.state().await;
        departure.cancel();
        saved.map(drop)
    }

    /// Stops the process after its waiting messages. ractor gives a later message back to its sender.
    async fn stop(&self, process: &Process, ending: Ending) -> Ending {
        let Process { cell, record } = process;
        self.resident.close();
        record.resume();
        // A draining actor cannot send to itself, so its handlers may fail, and then it saves nothing.
        if !process.comes_to_rest(WINDS_DOWN_WITHIN).await {
            let _is_tried_again = self.save(process).await;
        }
        // An error means that the process is already ending.
        let _ends_already = cell.drain();
        let patience = Duration::from_millis(self.kind.child.shutdown_ms.into());
        let mut handled = record.handled();
        while cell.wait(Some(patience.max(LOOK_EVERY))).await.is_err() {
            // Only a process that makes no progress is killed.
            if record.handled() == handled {
                cell.kill();
            }
            handled = record.handled();
        }
        ending
    }

    /// Ends a process that another one replaces, and forwards its waiting messages.
    async fn depose(&self, process: &Process) -> Ending {
        self.resident.close();
        let why = if self.kind.is_strict() {
            self.life().lost_lease();
            "it ended without saving: its node had lost contact with the voters"
        } else {
            self.life().discarded_as_duplicate(&process.record);
            "it ended without saving: an older copy of the entity runs on another node"
        };
        self.kind.tally().trouble(&self.resident.name, why);
        if Defect::MailboxDropped.is_present() {
            process.cell.kill();
        }
        process.record.depose();
        let departure = self.departure(process);
        departure.forward();
        // Before the drain, in which a handler that sends to its own actor would fail.
        process.ends_handler(DEPOSED_WITHIN).await;
        departure.finish(Duration::from_millis(self.kind.child.shutdown_ms.into())).await;
        Ending::Replaced
    }

    async fn move_to(
        &mut self,
        target: NodeName,
        Started { process, stamp }: &Started,
    ) -> Option<Ending> {
        // With an empty mailbox nothing is forwarded, so the messages of each sender keep their order.
        self.resident.close();
        if !process.comes_to_rest(AT_REST_WITHIN).await {
            // Its handler may be waiting for somebody who waits at the gate.
            self.resident.open(process);
        }
        let departure = self.departure(process);
        let mut state = departure.state().await;
        // An entity without a state to read has not been waited for.
        if state.is_ok() && !process.ends_handler(WINDS_DOWN_WITHIN).await {
            state = Err(String::from("its handler is busy"));
        }
        self.resident.close();
        let is_saved = state.is_ok() && process.record.is_durable();
        let leaving = Leaving {
            node: Arc::clone(&self.host.node),
            scope: entities_scope().clone(),
            name: self.resident.name.clone(),
            child: Arc::clone(&self.kind.child),
            cell: process.cell.clone(),
            stamp: self.epoch.unwrap_or(*stamp),
            to: target,
        };
        let Moved::Stayed { why, epoch } = leaving.go_with(departure, state).await else {
            return Some(Ending::Moved);
        };
        // When all nodes shut down at once, no move succeeds, and an entity that is saved loses nothing.
        if !is_saved || self.kind.course() < Course::Leaving {
            self.life().not_moved(&why);
            self.kind.tally().trouble(&self.resident.name, &format!("it was not moved: {why}"));
        }
        self.epoch = epoch.or(self.epoch);
        // Others have to see a new epoch. And the target may have taken the name before it was lost.
        if self.give_name(process, Some(*stamp)).is_none() {
            return Some(self.depose(process).await);
        }
        self.resident.open(process);
        None
    }

    /// Frees the name, and lets the next message start the entity again.
    async fn end(self, outcome: Result<(), EntityRefusal>) {
        if let Some(epoch) = self.epoch {
            Box::pin(self.release(epoch)).await;
        }
        self.kind.forget(&self.resident.name);
        self.resident.dismiss(outcome);
    }

    /// Gives a strict name back, and waits until the copy of this node shows that. Until then a new claim could get the
    /// same epoch, which a late release would take from a running process.
    async fn release(&self, epoch: Revision) {
        let name = &self.resident.name;
        let agreement = self.host.node.directory().agreement();
        let is_owned = || {
            agreement
                .look(|agreed| agreed.owner(entities_scope(), name))
                .is_some_and(|owner| owner.epoch == epoch)
        };
        // A node that ends gives all its names back at once, and starts no entity any more.
        while is_owned() && self.kind.course() != Course::Ending {
            let turn = self.host.decisions.acquire().await;
            let release =
                Command::Release { scope: entities_scope().clone(), name: name.clone(), epoch };
            // Without a lease, the voters take the name back by themselves.
            if self.has_lease() && self.host.node.decide(release, DECIDED_WITHIN).await.is_ok() {
                return;
            }
            drop(turn);
            if self.kind.course() == Course::Leaving || !is_owned() {
                return;
            }
            sleep(RETRY_AFTER).await;
        }
    }

    /// Returns false for a strict entity that may not act.
    pub(super) fn has_lease(&self) -> bool {
        let agreement = self.host.node.directory().agreement();
        self.epoch.is_none_or(|epoch| {
            agreement.may_act(entities_scope(), &self.resident.name) == Some(epoch)
        })
    }

    pub(super) fn life(&self) -> Life<'_> {
        self.host.lives.of(&self.resident.name, self.kind.blueprint.name)
    }

    fn has_name(&self) -> bool {
        self.host
            .node
            .directory()
            .names()
            .own_entry(entities_scope(), &self.resident.name)
            .is_some()
    }

    fn departure(&self, process: &Process) -> Departure {
        Departure::begin(&self.host.node, self.resident.name.clone(), process.cell.clone())
            .in_scope(entities_scope())
    }
}
