//! Judges the queue of a factory like a mailbox.

use std::cmp::Reverse;

use arsenal_core::lean::SharedSort as _;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::GROUPS_MAX;
use crate::{
    process::{AnyActor, HealthStatus, ProcessId, ProcessTable, observing::millis},
    recording::{clock, running_factories},
};

/// A factory whose jobs are too many, or wait for too long.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct FactoryBacklog {
    /// Its name in ractor, or else the place in the source of its `stats`.
    pub name: String,
    /// The process; known if the factory has a name.
    pub pid: Option<ProcessId>,
    /// Severity of the backlog.
    pub status: HealthStatus,
    /// Number of jobs that no worker has begun.
    pub jobs: u64,
    /// Number of workers.
    pub workers: u64,
    /// Time from the submission of the last completed job to its completion, in ms.
    pub last_ms: Option<u64>,
}

impl ProcessTable {
    /// Returns the factories that fall behind, the worst first.
    pub(super) fn backlogs_of_factories(&self) -> Vec<FactoryBacklog> {
        let thresholds = self.thresholds();
        let factories = running_factories(self.home, clock::nanos()).into_iter();
        let behind = factories.filter_map(|(name, of)| {
            let workers = of.counters.workers;
            let factory = self.source.named(&name);
            // Some routers give each worker a queue of its own. Before ractor 0.16, the number that includes those
            // also has every job that was ever lost.
            let is_exact = factory.as_ref().is_some_and(AnyActor::is_linked);
            let in_flight = if is_exact { of.counters.in_flight } else { 0 };
            let jobs = of.counters.queued.max(in_flight.saturating_sub(workers));
            let last_ms = (of.counters.completed > 0).then(|| millis(of.last));
            // Long jobs alone are no backlog.
            let waited = last_ms.filter(|_| jobs > workers).unwrap_or_default();
            let by_time = thresholds.oldest_message_ms.status(waited);
            let status = thresholds.mailbox_depth.status(jobs).max(by_time)?;
            let pid = factory.map(|factory| self.id(factory.key().pid));
            Some(FactoryBacklog { name, pid, status, jobs, workers, last_ms })
        });
        let mut behind: Vec<_> = behind.collect();
        behind.shared_sort_by_key(|factory| Reverse((factory.status, factory.jobs)));
        behind.truncate(GROUPS_MAX);
        behind
    }
}
