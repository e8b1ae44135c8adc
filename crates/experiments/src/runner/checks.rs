//! The state of one check, gathered from the readings of all nodes.
//!
//! A *reading* is the result of evaluating a check once on one node. Each run has two built-in checks: `detectors`
//! fails if the program's own detectors report a critical problem, and `findings` fails if a new problem of the cluster
//! remains in the end.

use arsenal_core::name::NodeName;
use litemap::LiteMap;

use crate::{
    file::{CheckHolds, DETECTORS, Experiment, FINDINGS, Span},
    report::{CheckReport, CheckState},
};

/// The index of the built-in check `detectors` among the checks of the runner.
pub(super) const DETECTORS_INDEX: usize = 0;

/// The index of the built-in check `findings`.
pub(super) const FINDINGS_INDEX: usize = 1;

/// The index of the first check of the file. These checks follow the built-in checks.
pub(super) const FIRST_OWN_INDEX: usize = 2;

/// A check during a run.
#[derive(Debug)]
pub(super) struct Check {
    /// The name of the check, and its results so far.
    pub(super) report: CheckReport,
    /// The time after the load and the faults within which the check must hold again.
    pub(super) recovery_limit: Span,
    /// The index of the load that the check `counts`.
    pub(super) counted_load: Option<usize>,
    /// For `counts`: the number that each node read before the load began.
    pub(super) initial_values: LiteMap<NodeName, f64>,
    /// The latest reading of each node. The readings are cleared when the wait for the recovery begins.
    pub(super) latest_readings: LiteMap<NodeName, CheckReading>,
}

/// The result of reading a check once.
#[derive(Clone, Debug)]
pub(super) struct CheckReading {
    pub(super) state: CheckState,
    /// The value that was read, or the reason why there is none.
    pub(super) detail: String,
}

impl Check {
    /// Returns the built-in checks, followed by the checks of the experiment.
    pub(super) fn all_of(experiment: &Experiment) -> Vec<Self> {
        let recovery = experiment.limits.recovery;
        let mut checks = vec![
            Self::new(DETECTORS, CheckHolds::Always, recovery),
            Self::new(FINDINGS, CheckHolds::Finally, recovery),
        ];
        for definition in &experiment.checks {
            let recovery_limit = definition.within.unwrap_or(recovery);
            let mut check = Self::new(&definition.name, definition.holds, recovery_limit);
            check.counted_load = experiment.load_counted_by(definition);
            checks.push(check);
        }
        checks
    }

    /// Returns a check that has no reading yet.
    pub(super) fn new(name: &str, holds: CheckHolds, recovery_limit: Span) -> Self {
        let report = CheckReport {
            name: name.to_owned(),
            holds,
            state: CheckState::Unknown,
            held: 0,
            failed: 0,
            unknown: 0,
            detail: None,
        };
        Self {
            report,
            recovery_limit,
            counted_load: None,
            initial_values: LiteMap::new_vec(),
            latest_readings: LiteMap::new_vec(),
        }
    }

    /// Counts a reading in the report. One good reading is enough for a `sometimes` check.
    pub(super) fn count_reading(&mut self, state: CheckState) {
        match state {
            CheckState::Held => self.report.held += 1,
            CheckState::Failed => self.report.failed += 1,
            CheckState::Unknown => self.report.unknown += 1,
        }
        if self.report.holds == CheckHolds::Sometimes && state == CheckState::Held {
            self.report.state = CheckState::Held;
        }
    }

    /// Returns the worst of the latest readings of these nodes, or `None` if the check holds on all of them.
    ///
    /// A node without a reading counts as `unknown`. Of equally bad readings, that of the first node is returned.
    pub(super) fn worst_reading(&self, nodes: &[NodeName]) -> Option<CheckReading> {
        let mut worst: Option<CheckReading> = None;
        for node in nodes {
            let latest = self.latest_readings.get(node);
            let state = latest.map_or(CheckState::Unknown, |reading| reading.state);
            let worst_state = worst.as_ref().map_or(CheckState::Held, |reading| reading.state);
            if state > worst_state {
                let detail = latest.map_or("no reading", |reading| &reading.detail);
                worst = Some(CheckReading { state, detail: format!("{detail} (seen by {node})") });
            }
        }
        worst
    }

    /// Returns true if the check must hold before and after the faults, which a `sometimes` check need not.
    pub(super) fn is_part_of_steady_state(&self) -> bool {
        self.report.holds != CheckHolds::Sometimes
    }
}

impl CheckReading {
    /// Returns a reading for which there was no answer.
    pub(super) const fn unknown(reason: String) -> Self {
        Self { state: CheckState::Unknown, detail: reason }
    }
}
