//! The ways in which a run gets its verdict. The first verdict counts, and it ends all faults.

use arsenal_core::lean::SharedSort as _;

use super::{Phase, Runner, Verdict};
use crate::{
    call::CallOutcome,
    file::{ExperimentFault, Span},
    plan::Damage,
    report::CheckState,
};

/// The maximum number of faults that the description of a failure names.
const NAMED_FAULTS_MAX: usize = 3;

/// The verdict of a run, with its circumstances.
#[derive(Debug)]
pub(super) struct Conclusion {
    pub(super) verdict: Verdict,
    /// The reason why the run has not passed.
    pub(super) problem: Option<String>,
    /// The check that has failed the run.
    pub(super) failed_check: Option<FailedCheck>,
    /// The time of the verdict, from the start of the load.
    pub(super) at_ms: u64,
    /// True if the run has reached its regular end, at which all checks held again.
    pub(super) has_recovered: bool,
}

/// The failure of a check.
#[derive(Debug)]
pub(super) struct FailedCheck {
    pub(super) name: String,
    /// The time of the failed reading. It can be long before the verdict, if the node was behind a cut.
    pub(super) at_ms: u64,
}

impl Runner {
    /// Ends the run early, unless it already has a verdict.
    pub fn end(&mut self, verdict: Verdict, problem: String) {
        self.conclude(Conclusion {
            verdict,
            problem: Some(problem),
            failed_check: None,
            at_ms: self.time_ms(),
            has_recovered: false,
        });
    }

    /// Ends the run because the check with this name has failed now, unless the run already has a verdict.
    pub fn fail(&mut self, check_name: &str, detail: &str) {
        self.fail_at(self.time_ms(), check_name, detail);
    }

    /// Ends the run because the check with this name has failed at `at_ms`.
    pub(super) fn fail_at(&mut self, at_ms: u64, check_name: &str, detail: &str) {
        if self.has_verdict() {
            return;
        }
        // The checks that the simulator makes itself, such as `panics`, are not in this list.
        if let Some(check) = self.checks.iter_mut().find(|check| check.report.name == check_name) {
            check.report.state = CheckState::Failed;
            check.report.detail = Some(detail.to_owned());
        }
        let time = Span::from_millis(at_ms);
        let history = self.describe_faults_until(at_ms);
        let problem = format!("The check `{check_name}` failed at {time}, {history}: {detail}.");
        self.conclude(Conclusion {
            verdict: Verdict::Failed,
            problem: Some(problem),
            failed_check: Some(FailedCheck { name: check_name.to_owned(), at_ms }),
            at_ms: self.time_ms(),
            has_recovered: false,
        });
    }

    /// Ends a run in which all checks hold again. It passes if it has also met all its goals, such as that its faults
    /// took effect and that each load had a successful call.
    pub(super) fn finish(&mut self) {
        self.note_errors_of_unsuccessful_loads();
        for check in &mut self.checks {
            // Only a `sometimes` check can be in another state here.
            if check.report.state != CheckState::Held {
                let worst = check.worst_reading(&self.plan.stage.nodes);
                check.report.detail = worst.map(|reading| reading.detail);
            }
        }

        let missed_goals = self.goals().into_iter().filter(|goal| !goal.is_met);
        let problems: Vec<String> = missed_goals.map(|goal| goal.problem_if_missed).collect();
        let has_passed = problems.is_empty();
        self.conclude(Conclusion {
            verdict: if has_passed { Verdict::Passed } else { Verdict::Inconclusive },
            problem: (!has_passed).then(|| problems.join(" ")),
            failed_check: None,
            at_ms: self.time_ms(),
            has_recovered: true,
        });
    }

    /// Notes the most frequent error of each load of which no call has succeeded.
    fn note_errors_of_unsuccessful_loads(&mut self) {
        for load in &self.loads {
            let report = &load.report;
            if report.counts.acknowledged == 0
                && let Some((error, _)) = report.errors.iter().max_by_key(|(_, count)| **count)
            {
                self.notes.push(format!(
                    "The most frequent error of the load `{}` was {error}.",
                    report.name
                ));
            }
        }
    }

    /// Sets the verdict, ends all faults and calls, and goes on to the cleanup if that is to run.
    fn conclude(&mut self, conclusion: Conclusion) {
        if self.has_verdict() {
            return;
        }
        let has_recovered = conclusion.has_recovered;
        self.conclusion = Some(conclusion);
        self.active_faults.clear();
        self.damage = Damage::default();

        let is_setup_complete = self.phase >= Phase::Steady;
        let has_cleanup = !self.plan.experiment.cleanup.is_empty();
        if !self.plan.is_real() {
            // A simulated world needs no cleanup. A run that would pass tries it anyway, so that a search finds a broken
            // cleanup before that leaves something behind on real nodes.
            self.enter(if has_recovered && has_cleanup { Phase::Release } else { Phase::Over });
        } else if is_setup_complete {
            self.enter(Phase::Release);
        } else {
            // A step may have failed because its name was taken. The cleanup would remove what somebody else has made.
            if has_cleanup {
                let note = "The cleanup did not run, because the setup was not complete.";
                self.notes.push(String::from(note));
            }
            self.enter(Phase::Over);
        }

        let call_ids: Vec<u64> = self.pending_calls.keys().copied().collect();
        for call_id in call_ids {
            let outcome = CallOutcome::Unknown(String::from("the run ended before the answer"));
            self.on_call_outcome(call_id, outcome);
        }
    }

    /// Names the last faults that had started by this time, as in ``after `kill c at 5s for 10s` ``.
    fn describe_faults_until(&self, time_ms: u64) -> String {
        let started = self.started_faults.values().map(|started| &started.fault);
        let mut faults: Vec<&ExperimentFault> =
            started.filter(|fault| fault.start_ms() <= time_ms).collect();
        if faults.is_empty() {
            return String::from("without any fault");
        }
        faults.shared_sort_by_key(|fault| fault.at);

        let unnamed_count = faults.len().saturating_sub(NAMED_FAULTS_MAX);
        let last_faults = faults.iter().skip(unnamed_count);
        let names: Vec<String> =
            last_faults.map(|fault| format!("`{}`", fault.with_times())).collect();
        let names = names.join(", ");
        if unnamed_count == 0 {
            format!("after {names}")
        } else {
            format!("after {} faults, most recently {names}", faults.len())
        }
    }
}
