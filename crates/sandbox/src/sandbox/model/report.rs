//! The reports of what nodes have done for a sandbox. Unlike the record, they are not stored.

use std::collections::BTreeMap;

use arsenal_core::{answer::Shortfall, name::NodeName};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::sandbox::{SandboxId, definition::is_default, runs::AppliedFault};

/// The report of a node on its share.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct ShareReport {
    /// Number of requested actors that should run.
    pub wanted: u32,
    /// Number of requested actors that are running.
    pub running: u32,
    /// Number of requested actors that have ended by themselves, and are not restarted.
    #[serde(default, skip_serializing_if = "is_default")]
    pub done: u32,
    /// Number of all actors, including those that the requested actors spawned.
    pub actors: u32,
    /// Number of failures of actors so far.
    #[serde(default, skip_serializing_if = "is_default")]
    pub failures: u32,
    /// Number of restarts after failures.
    pub restarts: u32,
    /// Number of actors that cannot be paused, because they are not instrumented.
    #[serde(default, skip_serializing_if = "is_default")]
    pub not_paused: u32,
    /// The last error of an actor.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_error: Option<String>,
    /// The error of an actor whose last start has failed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub start_error: Option<String>,
    /// The reason why the node has ended all actors of the share; absent if it has not.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub gave_up: Option<String>,
    /// The reason why the sandbox's new program does not run on the node. The previous program runs
    /// instead.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub program_error: Option<String>,
    /// The active faults.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub faults: Vec<AppliedFault>,
    /// Number of waiting messages.
    #[serde(default)]
    pub waiting_messages: u64,
    /// CPU time over the last second, in percent of one processor; known with `isolation` = `process`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cpu_percent: Option<f32>,
    /// The node that runs the actors, with `isolation` = `process`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub runs_on: Option<NodeName>,
    /// Memory in bytes; known with `isolation` = `process`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub memory_bytes: Option<u64>,
}

impl ShareReport {
    /// Returns the number of processes that should run and do not.
    pub const fn missing(&self) -> u32 {
        self.wanted.saturating_sub(self.running).saturating_sub(self.done)
    }
}

/// The result of deleting a sandbox.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct SandboxDeleted {
    /// The id of the sandbox.
    pub id: SandboxId,
    /// Number of actors that were ended.
    pub stopped: usize,
    /// The nodes that did not answer, or on which actors do not end. The actors there are ended as
    /// soon as possible.
    #[schemars(transform = Shortfall::Unanswered)]
    pub pending: Vec<NodeName>,
    /// The reason for each of these nodes.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub reasons: BTreeMap<NodeName, String>,
}
