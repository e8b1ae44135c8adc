//! The state machine that directs one run of an experiment. Pure.
//!
//! The *stage* is the code that connects the runner to real or simulated nodes. It calls [`Runner::advance`] with the
//! time, carries out the [`StageCommand`]s that it returns, and hands the answers back. So real nodes and the simulator
//! share all decisions. A run passes through each [`Phase`] in order.
//!
//! A *lease* tells a node which faults are to be active now. It expires unless the runner renews it.
//!
//! | File | Part of the runner |
//! |---|---|
//! | `calls`, `steps`, `loads` | the calls of operations: setup, load and cleanup |
//! | `faults`, `renewals` | the faults that are due, and the leases that carry them to the nodes |
//! | `readings`, `findings`, `checks` | what the nodes observe, and the states of the checks |
//! | `steady_state` | the waits for the checks before and after the faults |
//! | `verdict`, `goals` | the end of the run |
//! | `journal`, `replay` | the report |

mod actors;
mod calls;
mod checks;
mod faults;
mod findings;
mod goals;
mod journal;
mod loads;
mod readings;
mod renewals;
mod replay;
mod steady_state;
mod steps;
#[cfg(test)]
mod tests;
mod verdict;

use std::{
    collections::{BTreeMap, BTreeSet},
    mem,
    time::Duration,
};

use arsenal_core::duration::milliseconds;

pub(crate) use self::findings::blocking_finding;
pub use self::goals::Goal;
use self::{
    actors::ActorRecovery, calls::PendingCall, checks::Check, faults::StartedFault,
    journal::Journal, loads::Load, renewals::Peer, verdict::Conclusion,
};
use crate::{
    call::{CallOutcome, OperationCall},
    lease::{Renewal, RenewalReply},
    plan::{Damage, Plan},
    report::{CallCounts, ExperimentStage, ExperimentSummary, ExperimentVerdict as Verdict},
};

/// The longest time for which the nodes are told that the run is over. A node that does not hear it ends its faults
/// when its lease expires.
const RELEASE_TIMEOUT_MS: u64 = 1000;

/// A piece of work that the runner gives to the stage.
#[derive(Clone, Debug)]
pub enum StageCommand {
    /// Calls an operation on a node.
    Call {
        /// The number by which the runner recognises the outcome.
        call_id: u64,
        /// The index of the node.
        node: usize,
        /// The operation and its arguments.
        call: OperationCall,
    },
    /// Gives a node its next lease.
    Renew {
        /// The index of the node.
        node: usize,
        /// The lease.
        renewal: Renewal,
    },
}

/// The result of a [`StageCommand`], which the stage passes to [`Runner::on_reply`].
///
/// A command need not have a reply: the runner times a call out by itself, and soon sends the next lease.
#[derive(Clone, Debug)]
pub enum StageReply {
    /// A call has ended.
    Call {
        /// The number from the command.
        call_id: u64,
        /// The outcome of the call.
        outcome: CallOutcome,
    },
    /// A node has answered its renewal.
    Renew {
        /// The index of the node.
        node: usize,
        /// The answer of the node.
        reply: RenewalReply,
    },
}

/// The phases of a run, in their order. A verdict skips the phases up to `Release`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Phase {
    /// Runs the step of `setup` with this index.
    Setup(usize),
    /// Waits until all checks hold.
    Steady,
    /// Sends the load and injects the faults, until the `duration` is over and the last call has ended.
    Faults,
    /// Waits until all checks hold again.
    Settling,
    /// Tells the nodes that the run is over, and waits until they have ended their faults.
    Release,
    /// Runs the step of `cleanup` with this index.
    Cleanup(usize),
    /// Nothing remains to be done.
    Over,
}

/// One run of an experiment. Its times of the type `Duration` count from the creation of the runner.
#[derive(Debug)]
pub struct Runner {
    plan: Plan,
    /// The summary as it was at the start, with the verdict `running`.
    summary: ExperimentSummary,
    /// The time of the last call of `advance`.
    now: Duration,
    phase: Phase,
    phase_started_at: Duration,
    /// The start of the load, from which the times of the plan and of the report count.
    load_started_at: Option<Duration>,
    /// The commands that the next call of `advance` returns.
    commands: Vec<StageCommand>,

    /// The runner's knowledge of each node, by the index of the node.
    peers: Vec<Peer>,
    /// The sequence number of the latest leases.
    lease_sequence: u64,
    next_renewal_at: Duration,

    /// The calls that have no outcome yet, by their ids.
    pending_calls: BTreeMap<u64, PendingCall>,
    last_call_id: u64,
    /// The time before which a step that did not run is not sent again.
    next_retry_at: Duration,
    loads: Vec<Load>,
    /// The outcomes of the calls of all loads, by the slice of time in which the calls were sent.
    slices: Vec<CallCounts>,

    /// The faults that have started, including those that have ended, by their indexes in the plan.
    started_faults: BTreeMap<usize, StartedFault>,
    /// The indexes in the plan of the faults that are active now.
    active_faults: Vec<usize>,
    /// The state that the active faults give to nodes, links and disks.
    damage: Damage,
    /// The nodes that a real runner sees down, whether or not a fault is the cause.
    down_nodes: BTreeSet<usize>,

    /// The built-in checks, followed by the checks of the file.
    checks: Vec<Check>,
    /// The state of the check `actors`, which is the last one if the run has it.
    actor_recovery: Option<ActorRecovery>,
    /// The ids of the findings from before the faults. Those that are only warnings do not fail a check.
    preexisting_findings: BTreeSet<String>,
    journal: Journal,
    /// The verdict, once there is one.
    conclusion: Option<Conclusion>,
    /// A sentence about the first step of the cleanup that has failed.
    cleanup_failure: Option<String>,
    /// Remarks for the report.
    notes: Vec<String>,
}

impl Runner {
    /// Prepares a run with this id. `started_at` is the time of its start for the report (RFC 3339).
    pub fn new(plan: Plan, id: String, started_at: String) -> Self {
        let experiment = &plan.experiment;
        let summary = ExperimentSummary {
            id,
            name: experiment.name.clone(),
            verdict: Verdict::Running,
            problem: None,
            stage: if plan.is_real() { ExperimentStage::Real } else { ExperimentStage::Simulated },
            runner: plan.runner_name(),
            started_at,
            duration_ms: 0,
        };
        let mut checks = Check::all_of(experiment);
        let actor_recovery = ActorRecovery::add_to(&mut checks, &plan);
        Self {
            summary,
            now: Duration::ZERO,
            phase: Phase::Setup(0),
            phase_started_at: Duration::ZERO,
            load_started_at: None,
            commands: Vec::new(),
            peers: vec![Peer::default(); plan.stage.nodes.len()],
            lease_sequence: 0,
            next_renewal_at: Duration::ZERO,
            pending_calls: BTreeMap::new(),
            last_call_id: 0,
            next_retry_at: Duration::ZERO,
            loads: experiment.load.iter().map(|load| Load::new(load, experiment.seed)).collect(),
            slices: Vec::new(),
            started_faults: BTreeMap::new(),
            active_faults: Vec::new(),
            damage: Damage::default(),
            down_nodes: BTreeSet::new(),
            checks,
            actor_recovery,
            preexisting_findings: BTreeSet::new(),
            journal: Journal::default(),
            conclusion: None,
            cleanup_failure: None,
            notes: Vec::new(),
            plan,
        }
    }

    /// Moves the run to the time `now` since its creation, and returns the commands that are due.
    pub fn advance(&mut self, now: Duration) -> Vec<StageCommand> {
        self.now = now;
        self.time_out_calls();
        match self.phase {
            Phase::Setup(_) | Phase::Cleanup(_) => self.send_next_step(),
            Phase::Steady => self.await_steady_state(),
            Phase::Faults => self.run_load_and_faults(),
            Phase::Settling => self.await_recovery(),
            Phase::Release => self.await_release(),
            Phase::Over => {}
        }
        let nodes_take_part = (Phase::Steady..=Phase::Release).contains(&self.phase);
        if nodes_take_part && now >= self.next_renewal_at {
            self.renew_leases();
        }
        mem::take(&mut self.commands)
    }

    /// Takes the result of a command. It counts as having arrived at the time of the last [`Self::advance`].
    pub fn on_reply(&mut self, reply: StageReply) {
        match reply {
            StageReply::Call { call_id, outcome } => self.on_call_outcome(call_id, outcome),
            StageReply::Renew { node, reply } => self.on_renewal_reply(node, reply),
        }
    }

    /// Returns the state that the stage has to give to nodes, links and disks.
    ///
    /// A stage of real nodes applies only the outages, because each node injects the faults of its own links.
    pub const fn damage(&self) -> &Damage {
        &self.damage
    }

    /// Returns true once the run has a verdict. The cleanup may still be running.
    pub const fn has_verdict(&self) -> bool {
        self.conclusion.is_some()
    }

    /// Returns true once nothing remains to be done.
    pub fn is_over(&self) -> bool {
        self.phase == Phase::Over
    }

    /// Returns the time since the start of the load, or 0 before it.
    pub fn time_ms(&self) -> u64 {
        self.load_started_at.map_or(0, |start| milliseconds(self.now.saturating_sub(start)))
    }

    /// Describes what the run is doing, for people who wait for it.
    pub(crate) fn activity(&self) -> String {
        match self.phase {
            Phase::Setup(_) => String::from("setup"),
            Phase::Steady => String::from("waiting for the checks to hold"),
            Phase::Faults if self.active_faults.is_empty() => String::from("no fault"),
            Phase::Faults => {
                let faults: Vec<String> = self.active().map(ToString::to_string).collect();
                faults.join(", ")
            }
            Phase::Settling => String::from("waiting for the recovery"),
            Phase::Release | Phase::Cleanup(_) | Phase::Over => String::from("cleanup"),
        }
    }

    /// Starts a phase. The nodes learn of it with an immediate renewal.
    fn enter(&mut self, phase: Phase) {
        self.phase = phase;
        self.phase_started_at = self.now;
        self.next_renewal_at = self.now;
    }

    /// Returns the time since the start of the current phase.
    fn time_in_phase_ms(&self) -> u64 {
        milliseconds(self.now.saturating_sub(self.phase_started_at))
    }

    /// Does the work of [`Phase::Faults`].
    fn run_load_and_faults(&mut self) {
        self.update_faults();
        self.send_load();

        // A fault that could not start has ended the run.
        let is_running = self.phase == Phase::Faults;
        let is_time_up = self.time_ms() >= self.plan.experiment.duration.millis();
        let is_quiet = self.pending_calls.is_empty() && self.active_faults.is_empty();
        if is_running && is_time_up && is_quiet {
            // Only readings from after the faults can show the recovery.
            for check in &mut self.checks {
                check.latest_readings.clear();
            }
            self.enter(Phase::Settling);
        }
    }

    /// Does the work of [`Phase::Release`].
    fn await_release(&mut self) {
        let all_have_left = self.peers.iter().all(|peer| !peer.knows_run);
        if all_have_left || self.time_in_phase_ms() >= RELEASE_TIMEOUT_MS {
            self.enter(Phase::Cleanup(0));
        }
    }
}
