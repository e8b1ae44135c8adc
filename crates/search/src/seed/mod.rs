//! The run of one seed, in its own process. The *seed* is the number that determines a simulation's random choices.
//!
//! One thread runs the simulated world, with randomness from the seed. The thread that started it is a watchdog: code
//! that spins or blocks would stop the virtual time, and only another thread can notice that and report it.

mod stage;
mod state;
mod transcript;

use std::{
    mem,
    sync::mpsc::{self, Receiver, RecvTimeoutError},
    time::Duration,
};

use arsenal_core::name::NodeName;
use arsenal_experiments::{
    file::{CLOCKS, Experiment, ExperimentFault, PANICS},
    plan::{Plan, Stage},
    report::{ExperimentReplay, ExperimentVerdict, truncated},
    runner::{Goal, Runner},
};
use arsenal_runtime::start::Config;
use serde::{Deserialize, Serialize};

pub use self::stage::time_ms;
use self::{
    state::{RunState, SharedState, watch_panics},
    transcript::Transcript,
};
use crate::{clocks, randomness::seeded, world::beginning};

/// The name of the check that fails if the virtual time stands still.
const TIME_PASSES: &str = "time passes";

/// The interval at which the watchdog looks at the virtual time.
const WATCHDOG_INTERVAL: Duration = Duration::from_millis(100);

/// Returns the configuration of a node of the program, apart from its name and its peers.
pub type MakeNode = Box<dyn Fn() -> Config + Send>;

/// The work that the search gives to the process of one seed.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct SeedJob {
    /// The experiment, with its seed.
    pub experiment: Experiment,
    /// The names of the simulated nodes.
    pub nodes: Vec<NodeName>,
    /// The real time that one virtual second may take, before the seed counts as hung.
    pub hung_after: Duration,
}

/// The answer of the process of one seed.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct SeedResult {
    /// The report of the run, with all that its nodes saw.
    pub(crate) replay: ExperimentReplay,
    /// The goals of the run, such as that a fault took effect, if they alone decide its verdict.
    pub(crate) goals: Option<Vec<Goal>>,
    /// The record by which two runs of the seed are compared.
    pub(crate) transcript: Transcript,
    /// A sentence about the first actor that has read a clock of the machine.
    pub(crate) clock_reader: Option<String>,
}

impl SeedResult {
    /// Returns the result of a seed of which nothing but this replay is known.
    pub(crate) fn from_replay(replay: ExperimentReplay) -> Self {
        Self { replay, goals: None, transcript: Transcript::default(), clock_reader: None }
    }
}

impl SeedJob {
    /// Runs the seed in this process, which must not have run another.
    ///
    /// `prepare` opens the states of the program, the values that its operations share. It runs on the thread of the
    /// world, so that its randomness comes from the seed too.
    ///
    /// # Errors
    ///
    /// The experiment has no plan with this seed.
    pub fn run(
        self,
        prepare: impl FnOnce() -> Result<MakeNode, String> + Send + 'static,
    ) -> Result<SeedResult, String> {
        let state = SharedState::new(self.runner()?);
        if !self.experiment.ignores(PANICS) {
            watch_panics();
        }
        if !self.experiment.ignores(CLOCKS) {
            clocks::watch();
        }

        let (end_sender, end_receiver) = mpsc::channel();
        let world_state = state.clone();
        let seed = self.experiment.seed;
        seeded(seed, move || {
            let world = prepare()
                .and_then(|make_node| stage::run(&world_state, seed, self.nodes, make_node));
            // The end is reported before the world is dropped, because its destructors are no part of the run.
            let outcome = world.as_ref().map(|_| ()).map_err(String::clone);
            drop(end_sender.send(outcome));
        });

        let outcome = watch_world(&state, &end_receiver, self.hung_after);
        let mut state = state.lock();
        if let Err(reason) = outcome {
            // If a panic was the cause, it is the better verdict. The first verdict counts.
            state.fail_on_panic();
            let problem = format!("The nodes cannot run: {reason}.");
            state.runner.end(ExperimentVerdict::Inconclusive, problem);
        }
        Ok(result_of(&mut state))
    }

    /// Returns the listed and the random faults of this seed.
    pub(crate) fn planned_faults(&self) -> Vec<ExperimentFault> {
        self.plan().map_or_default(|plan| plan.faults)
    }

    /// Returns a runner at the start of this seed.
    pub(crate) fn runner(&self) -> Result<Runner, String> {
        let id = format!("{}-seed-{}", self.experiment.name, self.experiment.seed);
        let started_at = humantime::format_rfc3339(beginning()).to_string();
        Ok(Runner::new(self.plan()?, id, started_at))
    }

    /// Returns the plan of this seed, or the messages of its mistakes.
    fn plan(&self) -> Result<Plan, String> {
        let stage = Stage::simulated(self.nodes.clone());
        Plan::new(self.experiment.clone(), stage).map_err(|error| {
            error.violations().iter().map(|violation| violation.message.as_str()).collect()
        })
    }
}

/// Returns true if a run has failed because its virtual time stood still.
pub(crate) fn has_hung(replay: &ExperimentReplay) -> bool {
    replay.report.failed_check.as_deref() == Some(TIME_PASSES)
}

/// Waits until the world reports its end, or fails the run once its time has stood still for `hung_after`.
///
/// The error is the reason why the nodes could not run.
fn watch_world(
    state: &SharedState,
    end: &Receiver<Result<(), String>>,
    hung_after: Duration,
) -> Result<(), String> {
    let mut last_virtual_seconds = 0;
    let mut stalled_for = Duration::ZERO;
    loop {
        match end.recv_timeout(WATCHDOG_INTERVAL) {
            Ok(outcome) => return outcome,
            Err(RecvTimeoutError::Disconnected) => {
                return Err(String::from("a panic ended the simulation"));
            }
            // The intervals are added up instead of reading a clock, so that a suspended process has not hung.
            Err(RecvTimeoutError::Timeout) => stalled_for += WATCHDOG_INTERVAL,
        }
        let mut state = state.lock();
        if state.virtual_seconds > last_virtual_seconds {
            last_virtual_seconds = state.virtual_seconds;
            stalled_for = Duration::ZERO;
        } else if stalled_for >= hung_after {
            let detail = describe_hang(&state, hung_after);
            state.runner.fail(TIME_PASSES, &detail);
            return Ok(());
        }
    }
}

/// Says that the seed has hung, and names the handlers that are running, one of which is probably the cause.
fn describe_hang(state: &RunState, hung_after: Duration) -> String {
    let description = format!(
        "the seed hung, as one virtual second took more than {hung_after:?}. Some code spins, blocks or waits for a thread"
    );
    let handlers = state.running_handlers();
    if handlers.is_empty() {
        description
    } else {
        format!("{description}; in a handler: {}", truncated(&handlers.join(", ")))
    }
}

/// Completes the transcript of a run that has ended with its readings and its verdict, and returns the result.
fn result_of(state: &mut RunState) -> SeedResult {
    // The world may have hung or panicked during the cleanup.
    let replay = state.runner.replay_if_runner_ends();
    let mut transcript = mem::take(&mut state.transcript);
    for event in &replay.events {
        let text =
            format!("{} sees `{}` {} {}", event.node, event.subject, event.state, event.text);
        transcript.add(event.at_ms, &text);
    }
    let summary = &replay.report.summary;
    transcript.add(summary.duration_ms, summary.problem.as_deref().unwrap_or("it passes"));

    SeedResult {
        goals: state.runner.deciding_goals(),
        transcript,
        clock_reader: clocks::first_reader(),
        replay,
    }
}
