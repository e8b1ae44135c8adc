//! Runs the seeds of an experiment until one does not pass, and gives the search its verdict.
//!
//! A run also has *goals*: things that must have happened, such as a fault that took effect. In a search, it is enough
//! that one seed meets a goal.

mod minimize;
mod repetition;
mod shrink;

use std::{
    collections::BTreeMap,
    io,
    ops::ControlFlow,
    sync::atomic::{AtomicU64, Ordering},
    time::Duration,
};

use arsenal_core::duration::milliseconds;
use arsenal_experiments::{
    file::{Experiment, SEED_MAX},
    report::{ExperimentReplay, ExperimentSummary, ExperimentVerdict as Verdict, truncated},
    runner::Goal,
};
use tokio::time::Instant;

use crate::{
    processes::{SeedProcess, in_parallel},
    randomness::is_repeatable,
    seed::{SeedJob, SeedResult},
};

/// The name of the check that fails if the process of a seed crashes.
const CRASHES: &str = "crashes";

/// The settings of a search.
#[derive(Clone, Debug)]
pub struct Search {
    /// The job of the first seed. The following jobs differ only in their seeds.
    pub first_job: SeedJob,
    /// The command that starts the process of a seed.
    pub process: SeedProcess,
    /// The number of seeds to run.
    pub seed_count: u64,
    /// The number of seeds that run at a time.
    pub parallelism: usize,
    /// One of so many passing seeds is run twice, to prove that it repeats.
    pub repeat_every: u64,
    /// True to run all seeds, even after a seed has not passed.
    pub keeps_going: bool,
    /// The real time that shrinking may take.
    pub shrink_time_max: Duration,
}

/// A step of a search, for people who wait for it.
#[derive(Clone, Copy, Debug)]
pub enum SearchEvent {
    /// A seed has ended.
    SeedEnded {
        /// The seed.
        seed: u64,
        /// The verdict of the seed.
        verdict: Verdict,
        /// The number of seeds that have ended, including this seed.
        ended_count: u64,
    },
    /// Shrinking has found a smaller experiment that still fails.
    Shrunk {
        /// The number of faults of the smaller experiment.
        fault_count: usize,
    },
}

/// The function that is told of each [`SearchEvent`], from any thread.
type Observer<'a> = &'a (dyn Fn(SearchEvent) + Sync);

/// The result of a search.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct SearchResult {
    /// The seeds that ran, in their order.
    pub seeds: Vec<SeedSummary>,
    /// The run that explains the result. Its verdict is the verdict of the search.
    pub replay: ExperimentReplay,
    /// The smallest experiment that still fails, if the verdict is `failed`.
    pub shrunk: Option<ShrunkExperiment>,
}

/// The outcome of one seed of a search.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct SeedSummary {
    /// The seed.
    pub seed: u64,
    /// The verdict and the problem. The duration is the real time that the seed took, not the simulated time.
    pub run: ExperimentSummary,
    /// True if the seed ran twice, and both runs were identical.
    pub has_repeated: bool,
}

/// The result of shrinking a failure.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct ShrunkExperiment {
    /// The smallest experiment that was seen to fail. It lists all its faults.
    pub experiment: Experiment,
    /// The number of faults of the seed that failed first.
    pub original_fault_count: usize,
}

/// Everything that the search keeps of a seed until all seeds have ended.
struct SeedRecord {
    summary: SeedSummary,
    /// The goals of the seed, or none if it did not reach its end.
    goals: Vec<Goal>,
    /// The replay of the first seed, and of each seed that has not passed. All replays would take too much memory.
    replay: Option<ExperimentReplay>,
}

impl Search {
    /// Runs the search, and tells `observer` of its progress.
    ///
    /// # Errors
    ///
    /// The program cannot start itself.
    pub fn run(&self, observer: Observer<'_>) -> io::Result<SearchResult> {
        let mut records = self.run_seeds(observer)?;
        let missed_goals = goals_missed_by_all(&records);

        // A failure is the most useful verdict to show, and a pass the least: the key orders `Failed`, `Aborted`,
        // `Inconclusive`, `Passed`. Of equal verdicts, the first seed counts.
        let worst = records.iter_mut().min_by_key(|record| {
            let verdict = record.summary.run.verdict;
            (verdict == Verdict::Passed, verdict)
        });
        // Only a search without seeds has no worst seed. That seed has not passed or is the first, so it has its replay.
        let worst = worst.ok_or(io::ErrorKind::InvalidInput)?;
        let mut replay = worst.replay.take().ok_or(io::ErrorKind::InvalidInput)?;

        if worst.summary.run.verdict == Verdict::Passed && !missed_goals.is_empty() {
            // Each seed has passed only on the condition that another seed meets these goals.
            let problem = format!("In all seeds: {}", missed_goals.join(" "));
            for record in &mut records {
                record.summary.run.verdict = Verdict::Inconclusive;
                record.summary.run.problem = Some(problem.clone());
            }
            replay.conclude(Verdict::Inconclusive, problem);
        }
        let has_failed = replay.report.summary.verdict == Verdict::Failed;
        let shrunk = has_failed.then(|| self.minimize(&mut replay, observer));

        let seeds = records.into_iter().map(|record| record.summary).collect();
        Ok(SearchResult { seeds, replay, shrunk })
    }

    /// Runs the seeds in parallel. Unless the search keeps going, the records end with the first that has not passed.
    fn run_seeds(&self, observer: Observer<'_>) -> io::Result<Vec<SeedRecord>> {
        let first_seed = self.first_job.experiment.seed;
        let seeds = (0..self.seed_count).map(|offset| seed_after(first_seed, offset));
        let can_repeat = is_repeatable();
        let ended_seeds = AtomicU64::new(0);

        let results = in_parallel(self.parallelism, seeds, |seed| {
            let record = match self.run_seed(seed, can_repeat) {
                Ok(record) => record,
                Err(error) => return ControlFlow::Break(Err(error)),
            };
            let verdict = record.summary.run.verdict;
            let ended_count = ended_seeds.fetch_add(1, Ordering::Relaxed) + 1;
            observer(SearchEvent::SeedEnded { seed, verdict, ended_count });
            if self.keeps_going || verdict == Verdict::Passed {
                ControlFlow::Continue(Ok(record))
            } else {
                ControlFlow::Break(Ok(record))
            }
        });
        results.into_iter().collect()
    }

    /// Runs one seed, and a second time if it is due to prove that it repeats.
    ///
    /// `can_repeat` is false if the program cannot seed its randomness, so that a second run would prove nothing.
    fn run_seed(&self, seed: u64, can_repeat: bool) -> io::Result<SeedRecord> {
        let experiment = Experiment { seed, ..self.first_job.experiment.clone() };
        let started_at = Instant::now();
        let mut result = self.run_in_process(&self.process, experiment.clone())?;
        let real_duration_ms = milliseconds(started_at.elapsed());

        if result.goals.is_some() {
            // A result has goals only if all its checks held and its cleanup succeeded, so at most a goal is missing.
            // Another seed may meet that goal, so the seed passes for now, and `run` judges the goals of all seeds.
            result.replay.report.summary.verdict = Verdict::Passed;
            result.replay.report.summary.problem = None;
        }
        let second_run = if can_repeat && self.is_due_to_repeat(seed, &result.replay) {
            Some(self.run_again(experiment)?)
        } else {
            None
        };
        let has_repeated = repetition::judge(&mut result, second_run.as_ref());

        let SeedResult { replay, goals, .. } = result;
        let run =
            ExperimentSummary { duration_ms: real_duration_ms, ..replay.report.summary.clone() };
        let keeps_replay = seed == self.first_job.experiment.seed || run.verdict != Verdict::Passed;
        Ok(SeedRecord {
            summary: SeedSummary { seed, run, has_repeated },
            goals: goals.unwrap_or_default(),
            replay: keeps_replay.then_some(replay),
        })
    }

    /// Runs an experiment in a new process, without showing what the process prints.
    fn run_quietly(&self, experiment: Experiment) -> io::Result<SeedResult> {
        let process = SeedProcess { shows_output: false, ..self.process.clone() };
        self.run_in_process(&process, experiment)
    }

    /// Runs an experiment in a new process. A crash of the process is a failure of the experiment, and not an error.
    fn run_in_process(
        &self,
        process: &SeedProcess,
        experiment: Experiment,
    ) -> io::Result<SeedResult> {
        let job = self.job_for(experiment);
        let result: Result<SeedResult, String> = match process.run(&job)? {
            Ok(result) => result,
            Err(crash) => result_of_crash(&job, &crash),
        };
        result.map_err(io::Error::other)
    }

    /// Returns a job like the first, for another seed or a smaller experiment.
    fn job_for(&self, experiment: Experiment) -> SeedJob {
        SeedJob { experiment, ..self.first_job.clone() }
    }
}

/// Returns the seed that comes `offset` places after `seed`. After the largest seed comes 0.
const fn seed_after(seed: u64, offset: u64) -> u64 {
    (seed + offset) & SEED_MAX
}

/// Returns the result of a seed whose process has ended without printing one. `crash` says how it ended.
fn result_of_crash(job: &SeedJob, crash: &str) -> Result<SeedResult, String> {
    let mut replay = job.runner()?.replay();
    replay.conclude(Verdict::Failed, format!("The seed crashed: {}", truncated(crash)));
    replay.report.failed_check = Some(CRASHES.to_owned());
    Ok(SeedResult::from_replay(replay))
}

/// Returns the sentence of each goal that no seed has met.
fn goals_missed_by_all(records: &[SeedRecord]) -> Vec<String> {
    let mut is_met_by_any: BTreeMap<&str, bool> = BTreeMap::new();
    for goal in records.iter().flat_map(|record| &record.goals) {
        *is_met_by_any.entry(&goal.problem_if_missed).or_default() |= goal.is_met;
    }
    is_met_by_any.retain(|_, is_met| !*is_met);
    is_met_by_any.into_keys().map(str::to_owned).collect()
}
