//! The problems of the processes of one node, grouped by type: as much data as findings need,
//! however many processes there are.

mod factories;
mod failed;
mod unhealthy;
mod waiting;

use std::sync::Arc;

use arsenal_core::error::OperationError;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

pub use self::{factories::FactoryBacklog, waiting::WaitingProcess};
use super::{HealthStatus, ProcessId, ProcessTable};

/// Maximum number of groups of each kind that a node reports, the worst first.
const GROUPS_MAX: usize = 50;

#[doc(hidden)]
pub use arsenal_core::health::PROCESSES_NAMED_MAX;

/// The unhealthy and the failed processes of one node.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct ProcessTroubles {
    /// Number of processes that were checked.
    pub processes: usize,
    /// Running processes that are unhealthy.
    pub unhealthy: Vec<UnhealthyProcesses>,
    /// Processes that failed recently.
    pub failed: Vec<FailedProcesses>,
    /// Processes whose handlers wait for the replies of others, at most 200.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub waiting: Vec<WaitingProcess>,
    /// Factories that fall behind.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub factories: Vec<FactoryBacklog>,
    /// Number of processes without counters.
    #[serde(default)]
    pub unobserved: usize,
    /// Number of processes with counters whose mailboxes are not measured.
    #[serde(default)]
    pub uncounted: usize,
    /// The reason for that, if the program has asked for waiting times.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub why_uncounted: Option<String>,
}

/// Processes of one type with the same problem.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct UnhealthyProcesses {
    /// The Rust type of the actors, without its modules.
    #[serde(rename = "type")]
    pub actor_type: String,
    /// The problem.
    pub trouble: ProcessTrouble,
    /// The worst status in the group.
    pub status: HealthStatus,
    /// Number of processes in the group.
    pub count: usize,
    /// Time at which the problem began, if known (RFC 3339).
    pub since: Option<String>,
    /// The processes with the largest numbers, at most ten.
    pub worst: Vec<UnhealthyProcess>,
}

/// A problem of running processes.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum ProcessTrouble {
    /// A handler does not return.
    Stuck {
        /// The message that the handler processes, if its name is known, or the name of another callback.
        message: Option<String>,
        /// True if the handler is waiting for something; otherwise it keeps a thread busy.
        waits: bool,
        /// Running time of the longest of these handlers, in ms.
        longest_ms: u64,
    },
    /// Messages arrive faster than they are handled.
    Behind {
        /// Number of waiting messages in all mailboxes of the group.
        mailbox_depth: u64,
        /// Waiting time of the oldest message, in ms.
        oldest_ms: u64,
        /// Recent growth of the mailboxes of the type, in messages per second, if known.
        growth_per_s: Option<f64>,
        /// Share of its life for which the worst of the processes kept a thread busy, 0 to 1.
        busy_share: f64,
    },
    /// Messages wait for a long time. They are not counted.
    Late {
        /// The longest time for which the last message of a process had waited, in ms.
        waited_ms: u64,
        /// Share of its life for which the worst of the processes kept a thread busy, 0 to 1.
        busy_share: f64,
    },
    /// One message follows the other without a break. The waiting messages are not counted.
    NeverIdle {
        /// The longest time without a break, in ms.
        longest_ms: u64,
        /// Share of its life for which the worst of the processes kept a thread busy, 0 to 1.
        busy_share: f64,
    },
    /// The processes are paused.
    Paused {
        /// Remaining time of the pause, in ms.
        rest_ms: u64,
    },
    /// A problem reported by a newer node that this node does not know.
    #[serde(other)]
    Other,
}

/// A process of a group.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct UnhealthyProcess {
    /// The id of the process.
    pub pid: ProcessId,
    /// True if `process.restart` can restart the process.
    pub can_restart: bool,
    /// True if a kill is refused, or would not interrupt the running callback.
    #[serde(default)]
    pub resists_kill: bool,
}

/// Processes of one type under one supervisor that failed recently.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct FailedProcesses {
    /// The Rust type of the actors, without its modules.
    #[serde(rename = "type")]
    pub actor_type: String,
    /// The supervisor of the processes, if they had one.
    pub supervisor: Option<ProcessId>,
    /// Number of failures in the last 15 minutes.
    pub count: usize,
    /// Number of failures after which no other process of the type was started under the
    /// supervisor.
    pub unreplaced: u32,
    /// Number of failures in a row, each within a minute of the last; 0 if the last failure is more
    /// than a minute ago.
    pub in_a_row: u32,
    /// Severity of the failures in a row; absent if there are too few.
    pub loop_status: Option<HealthStatus>,
    /// Time of the first failure in the row, or of the first in the last 15 minutes (RFC 3339).
    pub since: String,
    /// Time since the last failure, in ms.
    pub last_ago_ms: u64,
    /// The error of the last failure.
    pub error: String,
    /// The place in the source of its panic; absent if it was an error.
    pub location: Option<String>,
    /// Number of messages that the last failed process had handled.
    pub handled: u64,
    /// The failed processes, the latest first, at most ten.
    pub processes: Vec<ProcessId>,
}

impl ProcessTable {
    /// Returns the problems of the processes of this node.
    ///
    /// # Errors
    ///
    /// `internal` if the node is shutting down.
    pub async fn troubles(self: &Arc<Self>) -> Result<ProcessTroubles, OperationError> {
        self.run_blocking(|table| {
            let factories = table.backlogs_of_factories();
            let others = table.unhealthy(&factories);
            ProcessTroubles { failed: table.failed_lately(), factories, ..others }
        })
        .await
    }
}
