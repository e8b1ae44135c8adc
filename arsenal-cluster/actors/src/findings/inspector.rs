//! Collects the evidence about the processes of a node, which the detectors of this crate then read.

use std::{collections::BTreeMap, fmt, sync::Arc};

use arsenal_core::{error::OperationError, name::NodeName, process::ProcessId};
use arsenal_node::{
    findings::{Detector, Evidence, Inspector},
    health::Series,
};
use async_trait::async_trait;
use serde::{Deserialize, Serialize};

use super::{
    complaints::add_logs,
    messages::{ErrorThresholds, follow_calls},
};
use crate::{
    logs::end_expired_levels,
    process::{
        HandlerVerdict, Judged, ProcessQuery, ProcessTable, SortKey,
        messages::MessageEvidence,
        open::{ProcessTroubles, UnhealthyProcesses},
    },
    recording::{DELAYS_MIN, MessageFate},
};

/// Number of actors in each of the lists that a node remembers of a past moment.
const TOP_LENGTH: u32 = 10;

/// The order of a list of the first actors.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, schemars::JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum TopBy {
    /// The actors with the most waiting messages.
    #[default]
    MailboxDepth,
    /// The actors that kept a thread busy for the largest share of time.
    Busy,
}

impl TopBy {
    /// Returns the query for the list.
    #[doc(hidden)]
    pub fn query(self) -> ProcessQuery {
        let sort = match self {
            Self::MailboxDepth => SortKey::MailboxDepth,
            Self::Busy => SortKey::Busy,
        };
        ProcessQuery { sort: Some(sort), limit: TOP_LENGTH, ..ProcessQuery::default() }
    }
}

/// The evidence, as the detectors of this crate read it.
#[derive(Deserialize)]
pub(super) struct Facts {
    /// The report of each node that has answered.
    pub(super) shares: BTreeMap<NodeName, Report>,
}

impl Facts {
    /// Returns the name of the first process of a group.
    pub(super) fn name_of(&self, pid: &ProcessId) -> Option<&str> {
        let names = &self.shares.get(&pid.node)?.processes.names;
        names.iter().find(|known| known.local == pid.local).map(|known| known.name.as_str())
    }
}

/// The part of this crate in the report of a node.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Report {
    pub(super) processes: ProcessTroubles,
}

/// The number of waiting messages below which a node has no backlog.
const DRAINED_BELOW: u64 = 100;

/// The processes of a node as a source of findings.
pub struct ProcessInspector {
    /// The processes of the node.
    pub table: Arc<ProcessTable>,
}

#[async_trait]
impl Inspector for ProcessInspector {
    async fn report(&self, report: &mut Evidence) -> Result<bool, OperationError> {
        let processes = self.table.run_blocking(ProcessTable::diagnose).await?;
        let ProcessTroubles { unhealthy, failed, factories, .. } = &processes;
        // A handler that may be healthy can stay for days, and must not keep the node measuring at the full rate.
        let is_doubtful = |group: &UnhealthyProcesses| {
            group.diagnosis.handler.is_some_and(HandlerVerdict::may_be_healthy)
        };
        let is_calm =
            unhealthy.iter().all(is_doubtful) && failed.is_empty() && factories.is_empty();
        let messages = self.table.message_evidence();
        let mut explained = explained_series(&processes, &messages);
        // A backlog also ceases to be a problem of its type when a threshold is raised, and is then still there.
        if !processes.recoveries.is_empty()
            && self.table.run_blocking(waiting_messages).await? < DRAINED_BELOW
        {
            explained.push(Series::MailboxMessages);
        }
        report.set("explained_series", &explained);
        report.set("messages", &messages);
        report.set("complaints", &self.table.complaints());
        report.add(&Report { processes });
        end_expired_levels();
        Ok(!is_calm)
    }

    fn observe(&self, facts: &mut Evidence) {
        let rules = self.table.rules();
        let of_types =
            rules.of_types.iter().filter(|threshold| threshold.judged == Judged::MessageErrors);
        let of_types =
            of_types.map(|threshold| (threshold.actor_type.clone(), threshold.values)).collect();
        facts.set(
            "message_thresholds",
            &ErrorThresholds { general: rules.message_errors, of_types },
        );
    }

    async fn remember(&self, moment: &mut Evidence) -> Result<(), OperationError> {
        let mut top = Vec::new();
        for order in [TopBy::MailboxDepth, TopBy::Busy] {
            top.push((order, self.table.rank(order.query()).await?));
        }
        moment.set("top", &top);
        Ok(())
    }

    fn detector(&self) -> Detector {
        super::detect
    }

    fn annotator(&self) -> Option<Detector> {
        Some(|evidence, findings| {
            follow_calls(evidence, findings)?;
            add_logs(evidence, findings)
        })
    }
}

/// Returns the series of this node whose unusual values are no news: they are what is left of a repaired problem, or
/// belong to failing calls.
fn explained_series(processes: &ProcessTroubles, messages: &MessageEvidence) -> Vec<Series> {
    let mut series = Vec::new();
    if !processes.recoveries.is_empty() {
        series.extend([Series::HandlerP99Ms, Series::FailuresPerS, Series::RestartsPerS]);
    }
    if messages
        .problems
        .iter()
        .any(|problems| problems.outcome != MessageFate::Slow && problems.last_minute >= DELAYS_MIN)
    {
        series.extend([
            Series::MailboxMessages,
            Series::HandlerP99Ms,
            Series::OperationP99Ms,
            Series::OperationErrorsPerS,
        ]);
    }
    series
}

impl fmt::Debug for ProcessInspector {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("ProcessInspector").finish_non_exhaustive()
    }
}

fn waiting_messages(table: &ProcessTable) -> u64 {
    let mut waiting = 0;
    table.each_record(|record| waiting += record.depth().unwrap_or_default());
    waiting
}
