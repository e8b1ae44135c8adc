//! Judges the findings that a node reports: the built-in checks `findings` and `detectors`, and the guard that aborts a
//! real run if something breaks outside of its targets.
//!
//! A *finding* is a current problem of the cluster. A *detector* is a function of the program that reports findings,
//! with the code `Custom`. A *lagging* finding describes the last minutes, so it remains for a while after any fault.

use arsenal_node::findings::{FindingCode, FindingLevel};

use super::{
    Phase, Runner, Verdict,
    checks::{CheckReading, DETECTORS_INDEX, FINDINGS_INDEX},
    journal::GONE,
    readings::{Origin, Trouble},
};
use crate::{
    file::{Experiment, json_name},
    lease::{ObservedFinding, is_lagging},
    report::{CheckState, ReplayEvent, ReplayEventKind as EventKind},
};

impl Runner {
    /// Takes the current findings of a node. `gap` is the reason why the list may be incomplete.
    pub(super) fn on_findings(
        &mut self,
        origin: &Origin,
        findings: &[ObservedFinding],
        gap: Option<&str>,
    ) {
        // In this phase, the load and the faults have not begun.
        if self.phase == Phase::Steady {
            self.preexisting_findings.extend(findings.iter().map(|finding| finding.id.clone()));
        }
        self.record_findings(origin, findings);

        let relevant: Vec<&ObservedFinding> =
            findings.iter().filter(|finding| self.is_relevant(finding)).collect();
        let mut critical = relevant.clone();
        critical.retain(|finding| finding.level == FindingLevel::Critical);
        let of_detector = critical.iter().find(|finding| finding.code == FindingCode::Custom);

        self.on_check_reading(origin, FINDINGS_INDEX, reading_of(relevant.first().copied(), gap));
        self.on_check_reading(origin, DETECTORS_INDEX, reading_of(of_detector.copied(), gap));

        if origin.can_abort
            && let Some(unexplained) = critical
                .iter()
                .find(|finding| !self.is_explained_by_fault(Trouble::Finding, &finding.nodes))
        {
            let finding = describe(unexplained);
            let problem = format!("There is a critical finding that no fault explains: {finding}.");
            self.end(Verdict::Aborted, problem);
        }
    }

    /// Adds the findings of a node to the journal, and marks its earlier findings that are no longer listed as gone.
    fn record_findings(&mut self, origin: &Origin, findings: &[ObservedFinding]) {
        for id in self.journal.open_findings_of(&origin.node) {
            if findings.iter().all(|finding| finding.id != id) {
                self.journal.add(origin.event(EventKind::Finding, &id, String::from(GONE)));
            }
        }
        for finding in findings {
            let event = ReplayEvent {
                text: finding.summary.clone(),
                about: finding.nodes.clone(),
                is_bad: self.is_relevant(finding),
                ..origin.event(EventKind::Finding, &finding.id, json_name(finding.level))
            };
            self.journal.add(event);
        }
    }

    /// Returns true if a finding counts against the run: it is not lagging, not ignored, and no warning from before.
    fn is_relevant(&self, finding: &ObservedFinding) -> bool {
        let is_old_warning = finding.level == FindingLevel::Warning
            && self.preexisting_findings.contains(&finding.id);
        !is_exempt(finding, &self.plan.experiment) && !is_old_warning
    }
}

/// Describes the first of the findings from before a run that keeps the run from its steady state.
pub(crate) fn blocking_finding(
    findings: &[ObservedFinding],
    experiment: &Experiment,
) -> Option<String> {
    // Each warning from before a run is tolerated.
    let mut critical = findings.iter().filter(|finding| finding.level == FindingLevel::Critical);
    critical.find(|finding| !is_exempt(finding, experiment)).map(describe)
}

/// Returns true if a finding never counts against an experiment, because it is lagging or ignored.
fn is_exempt(finding: &ObservedFinding, experiment: &Experiment) -> bool {
    is_lagging(finding.code) || experiment.ignore.iter().any(|name| is_named(finding, name))
}

/// Returns true if an item of `ignore` names a finding: its id, or the parts of its id up to a colon.
///
/// The id of a detector's finding begins with `custom:`, which the item may leave out.
fn is_named(finding: &ObservedFinding, name: &str) -> bool {
    let matches = |id: &str| {
        id.strip_prefix(name).is_some_and(|rest| rest.is_empty() || rest.starts_with(':'))
    };
    matches(&finding.id) || finding.id.strip_prefix("custom:").is_some_and(matches)
}

/// Returns the reading of a built-in check. Without an offending finding, it holds only if the list was complete.
fn reading_of(offending: Option<&ObservedFinding>, gap: Option<&str>) -> CheckReading {
    match (offending, gap) {
        (Some(finding), _) => CheckReading { state: CheckState::Failed, detail: describe(finding) },
        (None, Some(gap)) => CheckReading::unknown(gap.to_owned()),
        (None, None) => CheckReading { state: CheckState::Held, detail: String::new() },
    }
}

/// Returns the summary of a finding with its id, which the user can put into `ignore`.
fn describe(finding: &ObservedFinding) -> String {
    format!("{} [{}]", finding.summary, finding.id)
}
