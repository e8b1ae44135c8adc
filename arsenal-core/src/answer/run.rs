//! The answer of a long operation: its run, which clients follow until it has a result.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Value, value::RawValue};

use super::columns;
use crate::{error::Problem, membership::Ran};

/// The path below which each run has its address.
pub const RUNS_PATH: &str = "/api/v1/operations/runs";

/// One run of a long operation.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
#[schemars(transform = columns([
    "id", "operation", "state", "Done=progress.done", "Total=progress.total", "Age=started_at",
    "Step=progress.step",
]))]
#[schemars(rename = "OperationRun")]
pub struct Run {
    /// The id, for `operation.inspect_run` and `operation.cancel_run`.
    pub id: String,
    /// The name of the operation; absent if the run is lost.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub operation: Option<String>,
    /// The state of the run.
    pub state: RunState,
    /// Says whether the operation ran; absent until the run has ended.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ran: Option<Ran>,
    /// The caller that started the run; absent if the run is lost.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub started_by: Option<String>,
    /// The time of the start (RFC 3339); absent if the run is lost.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub started_at: Option<String>,
    /// The time from the start until now, or until the end of the run, in ms; absent if the run is
    /// lost.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub elapsed_ms: Option<u64>,
    /// The last progress that the operation reported.
    #[serde(default)]
    pub progress: Progress,
    /// The answer of the operation, once it has returned one. A cancelled run may have one, too.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<Value>")]
    pub result: Option<Box<RawValue>>,
    /// The reason why the run has failed or is lost.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub error: Option<Box<Problem>>,
}

/// The state of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[schemars(rename = "OperationRunState")]
pub enum RunState {
    /// The operation is running.
    Running,
    /// The operation was asked to stop, and is still running.
    Cancelling,
    /// The operation has returned its result.
    Succeeded,
    /// The operation has returned an error, has panicked or has reached its time limit.
    Failed,
    /// The operation has stopped early, because it was asked to.
    Cancelled,
    /// The server that ran the operation has stopped or does not answer, so the outcome is unknown.
    Lost,
}

impl RunState {
    /// Returns true if there is nothing to wait for.
    pub const fn has_ended(self) -> bool {
        !matches!(self, Self::Running | Self::Cancelling)
    }
}

/// The progress of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "OperationRunProgress")]
#[non_exhaustive]
pub struct Progress {
    /// Number of units of work that are done.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub done: Option<u64>,
    /// Total number of units of work, if it is known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub total: Option<u64>,
    /// A description of the current step.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub step: Option<String>,
}

impl Run {
    /// Returns a run of which nothing is known but the reason for that.
    pub(crate) fn lost(id: String, problem: Problem) -> Self {
        Self {
            id,
            operation: None,
            state: RunState::Lost,
            ran: Some(Ran::Unknown),
            started_by: None,
            started_at: None,
            elapsed_ms: None,
            progress: Progress::default(),
            result: None,
            error: Some(Box::new(problem)),
        }
    }
}
