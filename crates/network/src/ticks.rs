//! The moments at which a node does its periodic work.
//!
//! Most of the cost of a node at rest is that of waking its threads. So all loops that must look at intervals wait for
//! the same ticks, and one wake-up serves them all. Each node has ticks of its own.

use std::{
    sync::{Arc, Mutex},
    time::Duration,
};

use arsenal_core::locks::IgnorePoison as _;
use tokio::time::{Instant, Sleep, sleep_until};

/// The time between two ticks.
pub const TICK: Duration = Duration::from_millis(250);

/// The shortest wait for a tick. A loop that was late, as after a freeze, does not look twice in a row: answers get time
/// to be read.
const WAIT_MIN: Duration = Duration::from_millis(125);

/// The longest wait for the next tick.
pub const WAIT_MAX: Duration = TICK.saturating_add(WAIT_MIN);

/// The ticks of one node. Clones have the same ticks.
#[derive(Clone, Debug, Default)]
pub struct Ticks {
    /// Set by the first use, because only the runtime of the node has the right clock if time is virtual.
    origin: Arc<Mutex<Option<Instant>>>,
}

impl Ticks {
    /// Moves the ticks, so that one of them is now. This is for a library whose own interval cannot be moved.
    pub fn restart(&self) {
        *self.origin.lock().ignore_poison() = Some(Instant::now());
    }

    /// Returns the time of the next turn of a loop with this period, which is a multiple of [`TICK`].
    pub fn next(&self, period: Duration) -> Instant {
        let now = Instant::now();
        let origin = *self.origin.lock().ignore_poison().get_or_insert(now);
        let earliest = now.saturating_duration_since(origin) + WAIT_MIN;
        let period_ms = period.max(TICK).as_millis();
        let next_ms = earliest.as_millis().next_multiple_of(period_ms);
        origin + Duration::from_millis(u64::try_from(next_ms).unwrap_or(u64::MAX))
    }

    /// Works like [`next`](Self::next), but returns the tick before that turn if the turn is more than a period away. This
    /// is for a loop whose turns are counted to measure time; its period has at least two ticks.
    pub(crate) fn next_within(&self, period: Duration) -> Instant {
        let turn = self.next(period);
        if turn > Instant::now() + period { turn - TICK } else { turn }
    }

    /// Waits for the [next turn](Self::next) of a loop with this period.
    pub fn wait(&self, period: Duration) -> Sleep {
        sleep_until(self.next(period))
    }
}

#[cfg(test)]
mod tests {
    use tokio::time::sleep;

    use super::*;

    fn ms(millis: u64) -> Duration {
        Duration::from_millis(millis)
    }

    #[tokio::test(start_paused = true)]
    async fn loops_that_begin_at_different_times_wake_together() {
        let ticks = Ticks::default();
        let origin = Instant::now();
        assert_eq!(ticks.next(TICK) - origin, ms(250));
        sleep(ms(70)).await;
        assert_eq!(ticks.clone().next(TICK) - origin, ms(250));
        assert_eq!(ticks.next(4 * TICK) - origin, ms(1_000));
    }

    #[tokio::test(start_paused = true)]
    async fn a_loop_keeps_its_period_however_long_its_work_takes() {
        let ticks = Ticks::default();
        let origin = Instant::now();
        for turn in 1..=8 {
            ticks.wait(2 * TICK).await;
            assert_eq!(origin.elapsed(), 2 * TICK * turn);
            sleep(ms(30) * turn).await;
        }
    }

    #[tokio::test(start_paused = true)]
    async fn a_late_loop_skips_a_tick_that_is_too_near() {
        let ticks = Ticks::default();
        let origin = Instant::now();
        ticks.restart();
        sleep(ms(240)).await;
        assert_eq!(ticks.next(TICK) - origin, ms(500));
    }

    #[tokio::test(start_paused = true)]
    async fn a_restart_moves_the_ticks_of_all_clones() {
        let ticks = Ticks::default();
        ticks.wait(TICK).await;
        sleep(ms(60)).await;
        ticks.clone().restart();
        assert_eq!(ticks.next(TICK) - Instant::now(), TICK);
    }
}
