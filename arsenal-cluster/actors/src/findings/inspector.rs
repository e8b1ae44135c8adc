//! Collects the evidence about the processes of a node, which the detectors of this crate then read.

use std::{collections::BTreeMap, fmt, sync::Arc};

use arsenal_core::{error::OperationError, name::NodeName, process::ProcessId};
use arsenal_node::findings::{Detector, Evidence, Inspector};
use async_trait::async_trait;
use serde::{Deserialize, Serialize};

use crate::process::{
    HandlerVerdict, ProcessQuery, ProcessTable, SortKey,
    open::{ProcessTroubles, UnhealthyProcesses},
};

/// Number of actors in each of the lists that a node remembers of a past moment.
const TOP_LENGTH: u32 = 10;

/// The order of a list of the first actors.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, schemars::JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum TopBy {
    /// Those with the most waiting messages.
    #[default]
    MailboxDepth,
    /// Those that kept a thread busy for the largest share of time.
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
        report.add(&Report { processes });
        Ok(!is_calm)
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
}

impl fmt::Debug for ProcessInspector {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("ProcessInspector").finish_non_exhaustive()
    }
}
