//! Counts the processes of a node in its refresh loop, for a small part of the time.
//!
//! Few processes are counted within microseconds, so a count is made on demand. A hundred thousand
//! take tens of milliseconds: they are counted on a separate thread, so that no worker of the
//! runtime is blocked, and not too often.

use std::{
    sync::{Arc, Mutex, MutexGuard},
    time::Duration,
};

use arsenal_actors::process::ProcessTable;
use arsenal_core::{locks::IgnorePoison as _, process::ProcessCounts};
use arsenal_directory::Scope;
use tokio::{task::spawn_blocking, time::Instant};

use super::ClusterNode;
use crate::memory::HighWater;

/// The pause after a count, as a multiple of its duration.
const PAUSE_PER_COUNT: u32 = 200;

/// The shorter pause that applies if the number of processes has changed by more than 1 % since the
/// count: a user who starts or stops many processes wants to see the effect.
const PAUSE_AFTER_CHANGE: u32 = 20;

/// The maximum number of processes that are counted on demand. This takes less than a millisecond,
/// for which a worker may be blocked.
const QUICK_MAX: usize = 2_000;

/// The maximum number of processes that the refresh loop counts itself. Waking another thread would take longer.
const IN_LOOP_MAX: usize = 100;

/// The last count, and whether the next one is due.
#[derive(Debug, Default)]
pub(super) struct Counting(Mutex<State>);

#[derive(Debug, Default)]
struct State {
    counts: ProcessCounts,
    high_water: HighWater,
    /// `None` before the first count.
    last: Option<LastCount>,
    is_counting: bool,
}

#[derive(Clone, Copy, Debug)]
struct LastCount {
    begun: Instant,
    took: Duration,
    /// Number of instrumented processes when it began.
    instrumented: usize,
}

impl LastCount {
    /// Returns the earliest time of the next count, if there are `instrumented` processes now.
    fn next_at(&self, instrumented: usize) -> Instant {
        let has_changed = self.instrumented.abs_diff(instrumented) > self.instrumented / 100;
        let pause = if has_changed { PAUSE_AFTER_CHANGE } else { PAUSE_PER_COUNT };
        self.begun + self.took * (pause + 1)
    }
}

impl Counting {
    /// Returns the current counts. If counting takes long, returns the last counts of the refresh
    /// loop, with the current totals.
    pub(super) fn now(&self, processes: &ProcessTable) -> ProcessCounts {
        let last = self.last(processes);
        if last.total > QUICK_MAX { last } else { processes.counts() }
    }

    /// Returns the last counts of the refresh loop. With many processes, these counts may be a
    /// minute old, but the totals are current.
    pub(super) fn last(&self, processes: &ProcessTable) -> ProcessCounts {
        let mut counts = self.state().counts.clone();
        if counts.total > QUICK_MAX {
            processes.update_totals(&mut counts);
        }
        counts
    }

    /// Counts the processes, unless another count is running. `names` is the number of names that
    /// the node knows, whose memory is returned in the same way.
    fn count(&self, processes: &ProcessTable, names: usize) {
        let Some(counted) = Counted::begin(self) else { return };
        let begun = Instant::now();
        let instrumented = processes.instrumented();
        let counts = processes.measure();
        let took = begun.elapsed();
        let mut state = counted.0.state();
        let have_many_ended = state.high_water.has_fallen(counts.total + names);
        state.counts = counts;
        state.last = Some(LastCount { begun, took, instrumented });
        drop(state);
        if have_many_ended && !processes.is_shared() {
            arsenal_node::memory::give_back();
        }
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.0.lock().ignore_poison()
    }
}

/// A running count. If it panics, the next count can still begin.
struct Counted<'a>(&'a Counting);

impl<'a> Counted<'a> {
    fn begin(counting: &'a Counting) -> Option<Self> {
        let was_counting = std::mem::replace(&mut counting.state().is_counting, true);
        (!was_counting).then(|| Self(counting))
    }
}

impl Drop for Counted<'_> {
    fn drop(&mut self) {
        self.0.state().is_counting = false;
    }
}

impl ClusterNode {
    /// Counts the processes if a count is due. The first count, those of few processes, and all counts of a simulated node
    /// run immediately; the others run on a separate thread.
    pub(super) fn count(self: &Arc<Self>) {
        let state = self.measurements.counting.state();
        let last = state.last;
        let last_total = state.counts.total;
        drop(state);
        let instrumented = self.processes.instrumented();
        let are_few = last_total.max(instrumented) <= IN_LOOP_MAX;
        let is_due = |last: LastCount| last.next_at(instrumented) <= Instant::now();
        if last.is_none() || are_few || self.processes.is_shared() {
            self.measurements.counting.count(&self.processes, self.names_known());
        } else if last.is_some_and(is_due) {
            let runtime = Arc::clone(self);
            // The task ends by itself, and nothing waits for it.
            drop(spawn_blocking(move || {
                runtime.measurements.counting.count(&runtime.processes, runtime.names_known());
            }));
        }
    }

    /// Returns the number of names of all nodes, which each node keeps.
    fn names_known(&self) -> usize {
        self.directory().names().count(&Scope::default())
    }
}

#[cfg(test)]
mod tests {
    use std::time::UNIX_EPOCH;

    use arsenal_core::clock::WallClock;

    use super::*;

    #[test]
    fn many_new_processes_are_counted_soon() {
        let begun = Instant::now();
        let last = LastCount { begun, took: Duration::from_millis(10), instrumented: 1_000 };
        let pause = |instrumented| last.next_at(instrumented) - begun;
        assert_eq!(pause(1_010), Duration::from_millis(2_010));
        assert_eq!(pause(1_011), Duration::from_millis(210));
        assert_eq!(pause(0), Duration::from_millis(210));
    }

    #[test]
    fn totals_are_current_between_two_counts() {
        let table = ProcessTable::new("a".parse().unwrap(), 1, false, WallClock::set(UNIX_EPOCH));
        let counting = Counting::default();
        table.started(1, None);
        counting.count(&table, 0);
        counting.state().counts.total = QUICK_MAX + 1;
        table.started(2, None);
        assert_eq!(counting.last(&table).started_by_arsenal, 2);
        assert!(counting.last(&table).total <= QUICK_MAX, "few actors run");
    }

    #[tokio::test(start_paused = true)]
    async fn there_is_one_count_at_a_time_and_a_pause_in_proportion() {
        let table = ProcessTable::new("a".parse().unwrap(), 1, true, WallClock::set(UNIX_EPOCH));
        let counting = Counting::default();
        table.started(1, None);
        let other = Counted::begin(&counting).unwrap();
        counting.count(&table, 0);
        assert_eq!(counting.last(&table).started_by_arsenal, 0, "another count is running");
        assert_eq!(counting.now(&table).started_by_arsenal, 1, "a quick count is made on demand");
        drop(other);
        counting.count(&table, 0);
        assert_eq!(counting.last(&table).started_by_arsenal, 1);
        counting.state().counts.total = QUICK_MAX + 1;
        table.started(2, None);
        assert_eq!(counting.now(&table).started_by_arsenal, 1, "a slow count is not");
        assert!(!counting.state().is_counting);
    }
}
