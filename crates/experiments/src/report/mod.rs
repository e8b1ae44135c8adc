//! The results of experiments: a summary for lists, a report with numbers, and a replay with all that the nodes saw.
//!
//! Nodes store replays as JSON and read the replays of earlier releases, so a field is never removed or renamed.

mod compare;
mod export;

use std::{collections::BTreeMap, fmt};

use arsenal_core::{
    answer::{Shortfall, Unit, columns},
    name::NodeName,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

pub use self::{
    compare::{ComparedMeasure, ExperimentComparison},
    export::{ExperimentExport, ExperimentFormat, JunitCase, junit},
};
use crate::file::{CheckHolds, ExperimentFaultKind, json_name};

/// The maximum length in bytes of a text from outside in a report, such as an error or a value.
const TEXT_BYTES_MAX: usize = 240;

/// The outcome of an experiment.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum ExperimentVerdict {
    /// The run has not ended yet.
    Running,
    /// All faults took effect, all checks held, and the cleanup succeeded.
    Passed,
    /// A check failed.
    Failed,
    /// The run was stopped, or there was a problem that no fault explains.
    Aborted,
    /// The run proves nothing: the setup or the cleanup failed, there was no steady state or no
    /// fault, a fault had no target, or a check had no answer.
    Inconclusive,
}

/// The kind of nodes that an experiment ran on.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum ExperimentStage {
    /// The simulated nodes of a search.
    Simulated,
    /// The nodes of a cluster.
    Real,
}

/// The summary of a run.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["id", "name", "verdict", "stage", "Age=started_at", "problem"]))]
pub struct ExperimentSummary {
    /// The id of the run.
    pub id: String,
    /// The name of the experiment.
    pub name: String,
    /// The outcome of the run.
    pub verdict: ExperimentVerdict,
    /// The reason why the run has not passed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(transform = Shortfall::NotWorking)]
    pub problem: Option<String>,
    /// The kind of nodes on which the experiment ran.
    pub stage: ExperimentStage,
    /// The real node that directed the run.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub runner: Option<NodeName>,
    /// The time at which the run started (RFC 3339).
    pub started_at: String,
    /// The time from the start of the load to the verdict.
    pub duration_ms: u64,
}

/// The report of one run.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["id", "name", "verdict"]))]
pub struct ExperimentReport {
    /// The run and its outcome.
    #[serde(flatten)]
    pub summary: ExperimentSummary,
    /// The seed of the run.
    pub seed: u64,
    /// The name of the check that failed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub failed_check: Option<String>,
    /// The time of that failure, from the start of the load.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(transform = Unit::Milliseconds)]
    pub failed_at_ms: Option<u64>,
    /// Remarks that do not change the verdict.
    pub notes: Vec<String>,
    /// The faults that were injected.
    pub faults: Vec<FaultReport>,
    /// The results of the checks.
    pub checks: Vec<CheckReport>,
    /// The results of the loads.
    pub load: Vec<LoadReport>,
}

/// A fault, and its consequences.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns([
    "fault", "at_ms", "for_ms", "detect_ms", "recover_ms", "Acknowledged=load.acknowledged", "Rejected=load.rejected",
    "Failed=load.failed", "Unknown=load.unknown",
]))]
pub struct FaultReport {
    /// The kind and the target of the fault, as text.
    pub fault: String,
    /// The kind of the fault.
    pub kind: ExperimentFaultKind,
    /// The nodes that the fault was aimed at.
    pub nodes: Vec<NodeName>,
    /// The time at which the fault was injected, from the start of the load.
    #[schemars(transform = Unit::Milliseconds)]
    pub at_ms: u64,
    /// The duration of the fault.
    pub for_ms: u64,
    /// Number of actors that had the fault.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub actors: Option<usize>,
    /// The time until a node noticed a problem at the targets of the fault; absent if no node did.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub detect_ms: Option<u64>,
    /// The time from the end of the fault until members, findings, checks and load were as before; absent if they
    /// never were.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub recover_ms: Option<u64>,
    /// The calls during the fault.
    pub load: CallCounts,
}

/// The number of calls with each outcome.
#[derive(Copy, Default, Eq, Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct CallCounts {
    /// The operation succeeded.
    pub acknowledged: u64,
    /// The operation refused the request (4xx).
    pub rejected: u64,
    /// The operation did not run.
    pub failed: u64,
    /// The operation may have taken effect.
    pub unknown: u64,
}

/// The state of a check.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum CheckState {
    /// The condition is true.
    Held,
    /// There is no answer.
    Unknown,
    /// The condition is false.
    Failed,
}

/// The results of a check over a whole run.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["name", "holds", "state", "held", "failed", "unknown", "detail"]))]
pub struct CheckReport {
    /// The name of the check.
    pub name: String,
    /// The times at which the check must hold.
    pub holds: CheckHolds,
    /// The outcome of the check.
    pub state: CheckState,
    /// Number of readings in which the check held.
    pub held: u64,
    /// Number of readings in which the check failed. A `finally` check may fail until the recovery, and a `sometimes`
    /// check at any time, without failing the run.
    pub failed: u64,
    /// Number of readings without an answer.
    pub unknown: u64,
    /// The reason why the check did not hold.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub detail: Option<String>,
}

/// The results of a load over a whole run.
#[derive(Default, Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns([
    "name", "Acknowledged=counts.acknowledged", "Rejected=counts.rejected", "Failed=counts.failed",
    "Unknown=counts.unknown", "skipped", "p50_ms", "p99_ms",
]))]
pub struct LoadReport {
    /// The name of the load.
    pub name: String,
    /// The outcomes of the calls.
    pub counts: CallCounts,
    /// Number of calls that were not sent, because no node could take them or too many calls were waiting.
    pub skipped: u64,
    /// Median latency of the acknowledged calls.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub p50_ms: Option<f64>,
    /// The 99th percentile of the latencies of the acknowledged calls.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub p99_ms: Option<f64>,
    /// Number of the calls that were not acknowledged, by their error.
    pub errors: BTreeMap<String, u64>,
}

/// A run with everything that its nodes observed.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[schemars(extend("x-arsenal-document" = true))]
pub struct ExperimentReplay {
    /// The report of the run.
    pub report: ExperimentReport,
    /// The nodes of the run.
    pub nodes: Vec<NodeName>,
    /// The changes that the nodes saw, in the order of time.
    pub events: Vec<ReplayEvent>,
    /// Number of changes that were left out, because the replay had reached its maximum size.
    pub omitted: u64,
    /// The length of each of the `slices`.
    pub slice_ms: u64,
    /// The calls of all loads, by the time at which they were sent.
    pub slices: Vec<CallCounts>,
}

/// A change in the view of one node. The new state holds until the next event with the same node, kind and subject.
#[derive(Eq, Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct ReplayEvent {
    /// The time, from the start of the load.
    #[schemars(transform = Unit::Milliseconds)]
    pub at_ms: u64,
    /// The node that saw the change.
    pub node: NodeName,
    /// The kind of the subject.
    pub kind: ReplayEventKind,
    /// The other node, the finding or the check.
    pub subject: String,
    /// The new state of the subject.
    pub state: String,
    /// The summary of a finding, or the value of a check.
    pub text: String,
    /// The nodes that the change concerns.
    pub about: Vec<NodeName>,
    /// True if the state is worse than before the faults.
    pub is_bad: bool,
}

/// The subject of a change.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum ReplayEventKind {
    /// The side of the cluster that the node is on.
    Quorum,
    /// Another node.
    Member,
    /// A finding.
    Finding,
    /// A check.
    Check,
}

impl fmt::Display for ExperimentVerdict {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&json_name(self))
    }
}

impl ExperimentSummary {
    /// Adds a sentence to the problem of a run that has ended. A run that has passed becomes inconclusive.
    pub fn add_problem(&mut self, sentence: &str) {
        if self.verdict == ExperimentVerdict::Passed {
            self.verdict = ExperimentVerdict::Inconclusive;
        }
        self.problem = Some(match self.problem.take() {
            Some(earlier) => format!("{earlier} {sentence}"),
            None => sentence.to_owned(),
        });
    }
}

impl ExperimentReplay {
    /// Returns a replay without faults, checks and events, for a run of which only the summary is known.
    pub fn empty(summary: ExperimentSummary, seed: u64, nodes: Vec<NodeName>) -> Self {
        let report = ExperimentReport {
            summary,
            seed,
            failed_check: None,
            failed_at_ms: None,
            notes: Vec::new(),
            faults: Vec::new(),
            checks: Vec::new(),
            load: Vec::new(),
        };
        Self { report, nodes, events: Vec::new(), omitted: 0, slice_ms: 1000, slices: Vec::new() }
    }

    /// Sets a verdict other than `passed`, with the problem that explains it.
    pub fn conclude(&mut self, verdict: ExperimentVerdict, problem: String) {
        self.report.summary.verdict = verdict;
        self.report.summary.problem = Some(problem);
    }
}

/// Returns the beginning of a text that is too long for a report, with an ellipsis. A short text is returned unchanged.
pub fn truncated(text: &str) -> String {
    let mut offsets = text.char_indices().map(|(offset, _)| offset);
    match offsets.find(|offset| *offset >= TEXT_BYTES_MAX) {
        Some(end) => format!("{}…", text.get(..end).unwrap_or_default()),
        None => text.to_owned(),
    }
}

/// Converts a count or a time to a floating-point number.
#[expect(clippy::cast_precision_loss, reason = "counts and times are far below 2^52")]
pub(crate) const fn to_f64(count: u64) -> f64 {
    count as f64
}
