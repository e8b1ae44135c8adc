//! Proves that a seed repeats, by running it twice and comparing the transcripts of both runs.
//!
//! If a seed does not repeat, its failure cannot be replayed, and its pass does not say what the next run will do.

use std::{io, thread, time::Duration};

use arsenal_experiments::{
    file::Experiment,
    report::{ExperimentReplay, ExperimentVerdict as Verdict},
};
use tokio::time::Instant;

use super::Search;
use crate::seed::{SeedResult, has_hung};

/// The least real time between the two runs of the first seed, so that a clock in whole seconds shows a difference too.
const CLOCK_GAP: Duration = Duration::from_secs(1);

/// The advice if two runs of a seed differ.
const USUAL_CAUSES: &str = "The usual causes: `SystemTime::now` or `std::time::Instant` instead of the clocks of the node \
    and of tokio; threads and `spawn_blocking`; sockets and files; a `HashMap` that `main` has created; `fastrand`, \
    or `rand` before 0.9.";

/// The advice if an actor reads a clock of the machine, although no difference was seen.
const CLOCK_ADVICE: &str = "That clock is not simulated: use `tokio::time::Instant`. If the time \
    does not affect the program's behaviour, as in a log line, add \
    `ignore = [\"clocks\"]` to the experiment.";

impl Search {
    /// Returns true if a seed with this first run is to run again: each failing seed, and some of the other seeds.
    pub(super) fn is_due_to_repeat(&self, seed: u64, first_run: &ExperimentReplay) -> bool {
        // A seed that has hung ends at a real time, so its runs would always differ.
        if has_hung(first_run) {
            return false;
        }
        let offset = seed.abs_diff(self.first_job.experiment.seed);
        first_run.report.summary.verdict == Verdict::Failed
            || offset.is_multiple_of(self.repeat_every)
    }

    /// Runs a seed for the second time, after its first run has ended.
    pub(super) fn run_again(&self, experiment: Experiment) -> io::Result<SeedResult> {
        if experiment.seed == self.first_job.experiment.seed {
            // The first run may have read a clock just before its end, and the second may get there sooner.
            let gap_began_at = Instant::now();
            // `park_timeout` may return early.
            while gap_began_at.elapsed() < CLOCK_GAP {
                thread::park_timeout(CLOCK_GAP.saturating_sub(gap_began_at.elapsed()));
            }
        }
        self.run_quietly(experiment)
    }
}

/// Judges whether a seed is repeatable. If it is not, adds the causes to its problem, and takes away its pass.
///
/// Returns true if there was a second run, and nothing speaks against the seed.
pub(super) fn judge(first_run: &mut SeedResult, second_run: Option<&SeedResult>) -> bool {
    let Some(causes) = signs_of_nondeterminism(first_run, second_run) else {
        return second_run.is_some();
    };
    first_run.replay.report.summary.add_problem(&format!("The seed is not repeatable. {causes}"));
    false
}

/// Describes the difference between two runs and the actor that reads a real clock, or returns `None` without such signs.
fn signs_of_nondeterminism(
    first_run: &SeedResult,
    second_run: Option<&SeedResult>,
) -> Option<String> {
    let difference =
        second_run.and_then(|second| first_run.transcript.first_difference(&second.transcript));
    let has_passed = first_run.replay.report.summary.verdict == Verdict::Passed;
    match (difference, &first_run.clock_reader) {
        (Some(difference), Some(reader)) => Some(format!("{difference} {USUAL_CAUSES} {reader}")),
        (Some(difference), None) => Some(format!("{difference} {USUAL_CAUSES}")),
        // A real timeout may have expired in neither run, so a pass proves nothing. A failure is a failure anyway.
        (None, Some(reader)) if has_passed => Some(format!("{reader} {CLOCK_ADVICE}")),
        (None, _) => None,
    }
}
