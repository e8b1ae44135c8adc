//! Lists of many processes, at a cost that depends on the size of the page and not on that of the
//! node.
//!
//! Most pages are from the list in the order of starts. ractor's table of actors has no order, and
//! copying it takes longer the more actors there are. But process numbers only grow. So the last
//! count of the node contains all processes below a certain number, and some that have ended since.
//!
//! A list with another order or with filters is computed for all processes, and cached for a
//! moment.

use std::{
    sync::{Arc, MutexGuard, atomic::Ordering},
    time::Duration,
};

use arsenal_core::locks::IgnorePoison as _;

use super::{Listed, candidates::Candidate};
use crate::{
    process::{
        HealthTotals, ProcessQuery, ProcessTable,
        observing::Checkup,
        places::Listing,
        position::{After, first},
        result_cache::ResultCache,
        totals::NOT_COUNTED,
    },
    recording::records,
};

/// Maximum number of processes that are all looked at for each page; this takes less than a
/// millisecond.
pub(in crate::process) const FEW_MAX: usize = 2_000;

/// Maximum time between an actor getting its number and appearing in ractor's table.
const IN_TABLE_AFTER: Duration = Duration::from_millis(100);

/// The processes of the node at its last count, in the order of their starts.
#[derive(Clone, Debug, Default)]
pub(in crate::process) struct StartOrder {
    locals: Arc<[u64]>,
    /// No process up to this number is missing.
    complete_to: u64,
    /// In nanoseconds, see [`clock::nanos`](crate::recording::clock::nanos).
    counted_at: u64,
}

/// Cached lists with their totals.
pub(in crate::process) type Kept = ResultCache<(Vec<(i64, u64)>, Option<HealthTotals>)>;

impl StartOrder {
    /// Returns the order after a new count of the processes.
    fn next(&self, mut locals: Vec<u64>, now: u64) -> Self {
        locals.sort_unstable();
        let newest = self.locals.last().copied().unwrap_or_default();
        let complete_to = if self.is_settled(now) { newest } else { self.complete_to };
        Self { locals: locals.into(), complete_to, counted_at: now }
    }

    /// Updates the order between two counts of the node, if the last one is settled.
    fn catch_up(&mut self, locals: Vec<u64>, now: u64) {
        if self.is_settled(now) {
            *self = self.next(locals, now);
        }
    }

    /// True if all processes that had a number at the last count are in ractor's table by now.
    fn is_settled(&self, now: u64) -> bool {
        Duration::from_nanos(now.saturating_sub(self.counted_at)) >= IN_TABLE_AFTER
    }

    /// Returns the processes after the cursor, up to the number up to which none is missing.
    fn after(&self, after: Option<&After>) -> impl Iterator<Item = u64> {
        let is_before = |local: &u64| after.is_some_and(|after| !after.holds(0, *local));
        let first = self.locals.partition_point(is_before);
        let rest = self.locals.get(first..).unwrap_or_default().iter().copied();
        rest.take_while(|local| *local <= self.complete_to)
    }
}

impl ProcessTable {
    /// True if there are too many processes to look at all of them for every page.
    pub(in crate::process) fn has_many(&self) -> bool {
        let others = self.uninstrumented.load(Ordering::Relaxed);
        let others = if others == NOT_COUNTED { 0 } else { others };
        !self.is_shared && records::of_real_nodes().saturating_add(others) > FEW_MAX
    }

    /// Stores the current processes for later pages.
    pub(in crate::process) fn note_order(&self, locals: Vec<u64>, now: u64) {
        let next = if locals.len() > FEW_MAX {
            self.start_order().next(locals, now)
        } else {
            StartOrder::default()
        };
        *self.start_order() = next;
        self.kept.forget_old();
        self.forests.forget_old();
    }

    pub(super) fn listed_of_many(&self, query: &Listing, after: Option<After>, now: u64) -> Listed {
        let is_in_order = query.sort.is_none() && !self.has_entities();
        if is_in_order && query.shows_all_records() && query.instrumented.is_none() {
            let checkup = self.checkup();
            let totals = query.counts_totals.then(|| self.totals_of_all(query, &checkup));
            return self.by_start(query, after.as_ref(), totals, &checkup);
        }
        let list = self.kept.get(&query.list(), || {
            let (rows, totals) = self.rows(query, None, None, now);
            (first(rows, usize::MAX, query.order), totals)
        });
        let (rows, totals) = &*list;
        let is_before =
            |row: &(i64, u64)| after.as_ref().is_some_and(|after| !after.holds(row.0, row.1));
        let rest = rows.get(rows.partition_point(is_before)..).unwrap_or_default();
        let chosen: Vec<_> = rest.iter().take(query.rows_max()).copied().collect();
        Listed { has_more: rest.len() > chosen.len(), chosen, totals: *totals }
    }

    fn by_start(
        &self,
        query: &ProcessQuery,
        after: Option<&After>,
        totals: Option<HealthTotals>,
        checkup: &Checkup,
    ) -> Listed {
        let order = self.start_order().clone();
        let internal = query.leaves_out_internal().then(|| self.internal_locals());
        let is_shown = |local: &u64| {
            let cell = self.source.get(*local);
            let is_internal = internal.as_ref().is_some_and(|internal| internal.contains(local));
            cell.is_some_and(|cell| {
                !is_internal && self.is_asked_for(query, &mut Candidate::of(cell), checkup)
            })
        };
        // One more row than the page has shows if there are more.
        let wanted = query.rows_max().saturating_add(1);
        let mut found: Vec<u64> = order.after(after).filter(is_shown).take(wanted).collect();
        if found.len() < wanted {
            let is_after = |local: &u64| after.is_none_or(|after| after.holds(0, *local));
            let locals: Vec<u64> = self.cells().iter().map(|cell| cell.key().pid).collect();
            let newer = locals.iter().copied();
            let newer = newer.filter(|local| *local > order.complete_to && is_after(local));
            let mut newer: Vec<u64> = newer.collect();
            newer.sort_unstable();
            // Many processes have started since the last count of the node. Storing them saves
            // later pages from looking at all of them again.
            self.start_order().catch_up(locals, checkup.now);
            let room = wanted - found.len();
            found.extend(newer.into_iter().filter(is_shown).take(room));
        }
        let has_more = found.len() == wanted;
        found.truncate(query.rows_max());
        Listed { chosen: found.into_iter().map(|local| (0, local)).collect(), has_more, totals }
    }

    fn start_order(&self) -> MutexGuard<'_, StartOrder> {
        self.start_order.lock().ignore_poison()
    }
}

impl Listing {
    /// Returns the query without the page, as the key of the cached list.
    fn list(&self) -> String {
        let whole = ProcessQuery { after: None, limit: 0, ..self.query.clone() };
        format!("{whole:?} {}", self.has_unranked)
    }
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use super::*;
    use crate::process::{Order, Position, ProcessId};

    #[test]
    fn only_what_cannot_have_become_more_is_taken_from_the_last_count() {
        let second = 1_000_000_000;
        let first = StartOrder::default().next(vec![5, 3, 9], second);
        assert_eq!(first.after(None).count(), 0, "another may have a smaller number");
        let next = first.next(vec![9, 3, 7, 12], 2 * second);
        assert_eq!(next.after(None).collect::<Vec<_>>(), [3, 7, 9]);
        let position = |node: &str| {
            let id = ProcessId { node: node.parse().unwrap(), generation: 1, local: 3 };
            After::new(&Position::new(0, id), &"b".parse().unwrap(), 1, Order::Desc)
        };
        let after = |node: &str| next.after(Some(&position(node))).collect::<Vec<_>>();
        assert_eq!(after("b"), [7, 9]);
        assert_eq!(after("a"), [3, 7, 9], "the page before ended with another node's");
        assert_matches!(after("c")[..], []);
        let soon = next.next(vec![9, 3, 7, 12, 13], 2 * second + 1000);
        assert_eq!(soon.after(None).collect::<Vec<_>>(), [3, 7, 9]);
    }
}
