//! Judges the queue of a factory like a mailbox.

use std::cmp::Reverse;

use arsenal_core::lean::SharedSort as _;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::GROUPS_MAX;
use crate::{
    process::{
        AnyActor, HealthStatus, ProcessId, ProcessTable, health::Rules, observing::millis,
        trends::Followed,
    },
    recording::{Jobs, clock, records, running_factories},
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
        let rules = self.rules();
        let factories = running_factories(self.home, clock::nanos()).into_iter();
        let mut backlogs: Vec<_> = factories
            .filter_map(|(name, jobs)| self.backlog_of_factory(name, &jobs, &rules))
            .collect();
        backlogs.shared_sort_by_key(|factory| Reverse((factory.status, factory.jobs)));
        backlogs.truncate(GROUPS_MAX);
        backlogs
    }

    /// Returns the number of jobs of a factory that no worker has begun.
    pub(in crate::process) fn waiting_jobs(&self, name: &str, report: &Jobs) -> u64 {
        let counters = &report.counters;
        // Some routers give each worker a queue of its own, whose jobs only `in_flight` counts. Before ractor 0.16,
        // that number also has every job that was ever lost, so it is trusted only for the linked version.
        let is_exact = self.source.named(name).as_ref().is_some_and(AnyActor::is_linked);
        let in_flight = if is_exact { counters.in_flight } else { 0 };
        counters.queued.max(in_flight.saturating_sub(counters.workers))
    }

    /// Judges the jobs of one factory; `None` if the factory keeps up.
    fn backlog_of_factory(
        &self,
        name: String,
        report: &Jobs,
        rules: &Rules,
    ) -> Option<FactoryBacklog> {
        let counters = &report.counters;
        let workers = counters.workers;
        let factory = self.source.named(&name);
        let jobs = self.waiting_jobs(&name, report);
        if jobs == 0 {
            return None;
        }
        let last_ms = (counters.completed > 0).then(|| millis(report.last));
        // Long jobs alone are no backlog, so their time counts only while more jobs wait than there are workers.
        let waited_ms = if jobs > workers { last_ms.unwrap_or_default() } else { 0 };
        let mut children = factory.iter().flat_map(|factory| factory.children());
        let worker = children.find_map(|child| records::get(child.key().pid));
        let keeps_growing = self.trends().keeps_growing(&Followed::Jobs(name.clone()));
        let rule =
            rules.of_factory(&name, worker.map(|worker| worker.of_type()), keeps_growing).backlog();
        let status = rule.of_depth(jobs).max(rule.of_waiting(waited_ms))?;
        let pid = factory.map(|factory| self.id(factory.key().pid));
        Some(FactoryBacklog { name, pid, status, jobs, workers, last_ms })
    }
}
