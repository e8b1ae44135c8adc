//! The number of processes that match the filters of a list, over all its pages, by health.

use std::{
    iter::Sum,
    ops::Add,
    sync::{MutexGuard, atomic::Ordering},
};

use arsenal_core::{
    answer::{NodeAnswer, Page},
    locks::IgnorePoison as _,
    process::ProcessCounts,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{
    HealthStatus, NodeRanking, Process, ProcessQuery, ProcessTable, listing::FEW_MAX,
    merge_rankings, observing::Checkup,
};
use crate::recording::records;

/// Placeholder for a number that has not been counted yet.
pub(super) const NOT_COUNTED: usize = usize::MAX;

/// Numbers of actors by health status.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct HealthTotals {
    /// Actors without known problems.
    pub ok: usize,
    /// Actors that need attention.
    pub warning: usize,
    /// Actors that do not do their work.
    pub critical: usize,
    /// Actors that are not instrumented.
    pub unknown: usize,
}

/// One page of actors, with totals over all pages.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct ProcessPage {
    /// The page.
    #[serde(flatten)]
    pub page: Page<Process>,
    /// Number of actors that match the filters, on all nodes that answered and on all pages. Includes actors that have
    /// no value for the sort metric. Absent if an older node does not report it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub total: Option<usize>,
    /// The total by health status.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub totals_by_health: Option<HealthTotals>,
}

/// Merges the rows of all nodes into one page, as [`merge_rankings`], and adds up their totals.
pub fn merge_processes(answers: Vec<NodeAnswer<NodeRanking>>) -> ProcessPage {
    let totals: Option<HealthTotals> = answers.iter().map(|one| one.answer.totals).sum();
    ProcessPage {
        page: merge_rankings(answers),
        total: totals.map(HealthTotals::total),
        totals_by_health: totals,
    }
}

impl HealthTotals {
    /// Returns the sum of all statuses.
    pub const fn total(self) -> usize {
        self.ok + self.warning + self.critical + self.unknown
    }

    /// Adjusts the totals to the current number of processes: new processes count as healthy.
    const fn of_now(self, count: usize) -> Self {
        Self { ok: count.saturating_sub(self.warning + self.critical), ..self }
    }

    /// Counts one more process; without a status, it is not instrumented.
    pub(super) fn count(&mut self, health: Option<HealthStatus>) {
        *match health {
            Some(HealthStatus::Ok) => &mut self.ok,
            Some(HealthStatus::Warning) => &mut self.warning,
            Some(HealthStatus::Critical) => &mut self.critical,
            None => &mut self.unknown,
        } += 1;
    }
}

impl Add for HealthTotals {
    type Output = Self;

    fn add(self, other: Self) -> Self {
        Self {
            ok: self.ok.saturating_add(other.ok),
            warning: self.warning.saturating_add(other.warning),
            critical: self.critical.saturating_add(other.critical),
            unknown: self.unknown.saturating_add(other.unknown),
        }
    }
}

impl Sum for HealthTotals {
    fn sum<I: Iterator<Item = Self>>(all: I) -> Self {
        all.fold(Self::default(), Add::add)
    }
}

impl ProcessTable {
    /// Returns the totals of a list that shows all instrumented processes. They are read from the
    /// records, in a part of the time that the first page takes. If there are many processes, their
    /// health is that of the node's last count.
    pub(super) fn totals_of_all(&self, query: &ProcessQuery, checkup: &Checkup) -> HealthTotals {
        let lately = if self.has_many() { *self.healths() } else { None };
        let totals = match lately {
            Some(lately) => lately.of_now(records::of_real_nodes()),
            None => self.healths_now(checkup),
        };
        self.with_uninstrumented(query, totals)
    }

    fn healths_now(&self, checkup: &Checkup) -> HealthTotals {
        let mut totals = HealthTotals::default();
        records::each(|record| {
            if record.home == self.home {
                totals.count(Some(checkup.health_of(record)));
            }
        });
        totals
    }

    /// Stores the health totals of a count of the instrumented processes.
    pub(super) fn note_healths(&self, healths: HealthTotals) {
        *self.healths() = Some(healths);
    }

    fn healths(&self) -> MutexGuard<'_, Option<HealthTotals>> {
        self.healths.lock().ignore_poison()
    }

    /// Updates the totals of earlier counts. Takes no longer if there are many processes: only those
    /// that are not instrumented are counted as before.
    #[doc(hidden)]
    pub fn update_totals(&self, counts: &mut ProcessCounts) {
        let others = self.uninstrumented.load(Ordering::Relaxed);
        if !self.is_shared && others != NOT_COUNTED {
            counts.total = self.instrumented() + counts.internal + others;
            counts.started_by_arsenal = self.started_by_arsenal();
        }
    }

    /// Adds the uninstrumented processes that the list shows to the totals of the instrumented
    /// ones.
    pub(super) fn with_uninstrumented(
        &self,
        query: &ProcessQuery,
        mut totals: HealthTotals,
    ) -> HealthTotals {
        if query.instrumented != Some(true) {
            totals.unknown = self.uninstrumented(totals.total());
            if !query.leaves_out_internal() {
                totals.unknown += self.internal_locals().len();
            }
        }
        totals
    }

    /// Returns the number of processes that are neither instrumented nor internal. If there are
    /// many processes, it is the number of the node's last count, at most some seconds old: ractor
    /// does not count its actors, and copying its list of them takes longer than the rest of a
    /// page.
    pub(super) fn uninstrumented(&self, instrumented: usize) -> usize {
        let last = self.uninstrumented.load(Ordering::Relaxed);
        if last != NOT_COUNTED && instrumented.saturating_add(last) > FEW_MAX {
            return last;
        }
        let internal = self.internal_locals();
        let cells = self.cells();
        let others = cells.iter().filter(|cell| !internal.contains(&cell.key().pid)).count();
        others.saturating_sub(instrumented)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::process::{Order, SortedBy, Sorting};

    fn answer(node: &str, totals: Option<HealthTotals>) -> NodeAnswer<NodeRanking> {
        let sorting = Sorting { by: SortedBy::Start, order: Order::Desc };
        let answer = NodeRanking { items: Vec::new(), up_to: None, limit: 1, sorting, totals };
        NodeAnswer { node: node.parse().unwrap(), answer }
    }

    #[test]
    fn totals_are_those_of_all_nodes_or_none() {
        let new = HealthTotals { ok: 3, warning: 1, critical: 0, unknown: 2 };
        let both = merge_processes(vec![answer("a", Some(new)), answer("b", Some(new))]);
        assert_eq!(both.total, Some(12));
        assert_eq!(both.totals_by_health.map(|totals| totals.ok), Some(6));
        let mixed = merge_processes(vec![answer("a", Some(new)), answer("b", None)]);
        assert_eq!(
            (mixed.total, mixed.totals_by_health),
            (None, None),
            "an older node says nothing"
        );
        let json = serde_json::to_string(&mixed).unwrap();
        assert_eq!(json, r#"{"items":[]}"#, "as before");
    }

    #[test]
    fn an_answer_of_an_older_node_is_read() {
        let json = r#"{"items":[],"up_to":null,"limit":1,"sorting":{"by":"start","order":"desc"}}"#;
        let old: NodeRanking = serde_json::from_str(json).unwrap();
        assert_eq!(old.totals, None);
        assert_eq!(serde_json::to_string(&old).unwrap(), json);
    }
}
