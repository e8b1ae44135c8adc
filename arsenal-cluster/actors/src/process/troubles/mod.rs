//! The problems of the processes of one node, grouped by type: as much data as findings need,
//! however many processes there are.

mod factories;
mod failed;
mod group;
mod growing;
mod onsets;
pub(super) mod released;
mod unhealthy;
mod waiting;

use std::sync::Arc;

use arsenal_core::{error::OperationError, locks::IgnorePoison as _};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

pub(crate) use self::growing::{GrowingActors, Origin};
pub(super) use self::onsets::Onsets;
use self::onsets::Recovery;
pub use self::{factories::FactoryBacklog, waiting::WaitingProcess};
use super::{HandlerVerdict, HealthStatus, ProcessId, ProcessTable};
use crate::{
    limits::LimitsPlace,
    recording::{TypeRecord, clock, records, running_factories},
};

/// Maximum number of groups of each kind that a node reports, the worst first.
const GROUPS_MAX: usize = 50;

/// Maximum number of characters of a name in a finding.
const NAME_CHARS_MAX: usize = 60;

#[doc(hidden)]
pub use arsenal_core::health::PROCESSES_NAMED_MAX;

/// The unhealthy and the failed processes of one node.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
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
    /// The types that have thresholds, although no such actor has run in this program.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(skip)]
    pub(crate) unknown_types: Vec<String>,
    /// Types whose number of actors only rises.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(skip)]
    pub(crate) growing: Vec<GrowingActors>,
    /// The names of the first processes of the groups, as far as they have names.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(skip)]
    pub(crate) names: Vec<KnownName>,
    /// The local numbers of processes whose handlers can be judged once a profiler has found what they wait for.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(skip)]
    pub unprobed: Vec<u64>,
    /// Further facts about each entry of `failed`, in the same order.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(skip)]
    pub(crate) failure_details: Vec<FailureDetails>,
    /// The types whose problems have ended lately.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(skip)]
    pub(crate) recoveries: Vec<Recovery>,
}

/// The facts about failures that the released [`FailedProcesses`] cannot hold.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct FailureDetails {
    /// The message or the callback of the last failure.
    pub(crate) message: Option<String>,
    /// Number of messages that were left in the mailboxes.
    pub(crate) lost: u64,
    /// A sentence about the supervisor, if that has stopped because of them.
    pub(crate) given_up: Option<String>,
}

/// The name of a process, short enough for a sentence.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct KnownName {
    pub(crate) local: u64,
    pub(crate) name: String,
}

/// Processes of one type with the same problem.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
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
    #[serde(default)]
    #[schemars(skip)]
    pub(crate) diagnosis: Diagnosis,
}

/// The evidence for the cause of a problem. Earlier releases report none of it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Diagnosis {
    /// The verdict on the longest of the handlers.
    pub(crate) handler: Option<HandlerVerdict>,
    /// The type of the actor for which the processes mostly wait, or its id if it runs on another node.
    pub(crate) callee: Option<String>,
    /// True if the backlog of the type keeps growing.
    pub(crate) keeps_growing: bool,
    pub(crate) limits_place: LimitsPlace,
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
    /// The id of the actor.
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
    pub async fn troubles(self: &Arc<Self>) -> Result<released::ProcessTroubles, OperationError> {
        self.run_blocking(Self::diagnose).await.map(Into::into)
    }

    /// Returns the problems with all that is known about them. With many processes, this takes long.
    #[doc(hidden)]
    pub fn diagnose(&self) -> ProcessTroubles {
        let factories = self.backlogs_of_factories();
        let (failed, failure_details): (Vec<_>, _) = self.failed_lately().into_iter().unzip();
        let running = self.unhealthy(&factories);

        let worst = running.unhealthy.iter().filter_map(|group| Some(&group.worst.first()?.pid));
        let last_failed = failed.iter().filter_map(|group| group.processes.first());
        let named = |pid: &ProcessId| {
            Some(KnownName { local: pid.local, name: self.short_name(pid.local)? })
        };
        let names = worst.chain(last_failed).filter_map(named).collect();
        let unknown_types = self.unknown_types();
        let mut troubles = ProcessTroubles {
            failed,
            factories,
            failure_details,
            names,
            unknown_types,
            growing: self.growing_actors(),
            ..running
        };
        self.onsets.lock().ignore_poison().apply(&mut troubles, clock::nanos());
        troubles
    }

    /// Returns the names in thresholds that are neither a type nor a factory, and so may be misspelled.
    fn unknown_types(&self) -> Vec<String> {
        let rules = self.rules();
        // The records of types belong to the OS process, and would make a simulation depend on earlier ones.
        if rules.of_types.is_empty() || self.home.is_simulated() {
            return Vec::new();
        }
        let types = TypeRecord::all();
        let factories = running_factories(self.home, clock::nanos());
        let mut unknown = Vec::new();
        for name in rules.of_types.iter().map(|threshold| &threshold.actor_type) {
            let is_named = |record: &&TypeRecord| {
                record
                    .short_name
                    .strip_prefix(name)
                    .is_some_and(|rest| rest.is_empty() || rest.starts_with('<'))
            };
            let is_known =
                types.iter().any(is_named) || factories.iter().any(|(factory, _)| factory == name);
            if !is_known && !unknown.contains(name) {
                unknown.push(name.clone());
            }
        }
        unknown
    }

    /// Returns the name of a process that runs or has just ended, fit to stand between backticks in one line.
    pub(super) fn short_name(&self, local: u64) -> Option<String> {
        let name = match (self.names().of(local), records::get(local)) {
            (Some(registered), _) => registered.to_string(),
            (None, Some(record)) => record.name()?.to_owned(),
            (None, None) => self.history().end_of(local)?.name?,
        };
        let mut letters = name
            .chars()
            .map(|letter| if letter.is_control() || letter == '`' { ' ' } else { letter });
        let mut short: String = letters.by_ref().take(NAME_CHARS_MAX).collect();
        short.extend(letters.next().map(|_| '…'));
        Some(short)
    }
}
