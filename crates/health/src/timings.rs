//! Durations, counted in buckets. The counts of several moments and nodes are added, so a percentile over all
//! of them is as exact as over one.

use std::ops::{AddAssign, Sub};

use serde::{Deserialize, Serialize};

/// Number of buckets. Each bucket holds durations up to twice as long as the previous bucket.
const BUCKETS: usize = 32;

/// The durations in the first bucket are shorter than 2 to this power, in nanoseconds. The
/// durations in the last bucket are longer than four minutes.
const FIRST_POWER: u32 = 8;

/// Durations, counted in buckets.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Timings([u32; BUCKETS]);

impl Timings {
    /// Adds `times` durations. A count that grows for ever starts again at zero; the difference of two readings is right
    /// nevertheless.
    pub fn add(&mut self, nanos: u64, times: u64) {
        let power = nanos.bit_width().saturating_sub(FIRST_POWER) as usize;
        if let Some(count) = self.0.get_mut(power.min(BUCKETS - 1)) {
            let times = u32::try_from(times & u64::from(u32::MAX)).unwrap_or_default();
            *count = count.wrapping_add(times);
        }
    }

    /// Returns the number of durations.
    pub fn count(&self) -> u64 {
        self.0.iter().map(|count| u64::from(*count)).sum()
    }

    /// Returns a quantile (0 to 1) in milliseconds; `None` if nothing was counted.
    pub fn quantile_ms(&self, part: f64) -> Option<f64> {
        let total = self.count();
        if total == 0 {
            return None;
        }
        let rank = number(total) * part.clamp(0.0, 1.0);
        let mut below = 0.0;
        for (index, count) in self.0.iter().enumerate() {
            let count = f64::from(*count);
            if count > 0.0 && below + count >= rank {
                let upper = upper_ms(index);
                let lower = index.checked_sub(1).map_or(0.0, upper_ms);
                return Some(lower + (upper - lower) * ((rank - below) / count).max(0.0));
            }
            below += count;
        }
        None
    }
}

/// Returns the upper bound of a bucket.
fn upper_ms(index: usize) -> f64 {
    let power = FIRST_POWER + u32::try_from(index).unwrap_or_default();
    number(1 << power) / 1e6
}

#[expect(clippy::cast_precision_loss, reason = "a quantile is no more exact than that")]
const fn number(count: u64) -> f64 {
    count as f64
}

impl AddAssign for Timings {
    fn add_assign(&mut self, other: Self) {
        for (count, more) in self.0.iter_mut().zip(other.0) {
            *count = count.saturating_add(more);
        }
    }
}

/// The durations since an earlier reading of the same counts.
impl Sub for Timings {
    type Output = Self;

    fn sub(mut self, earlier: Self) -> Self {
        for (count, before) in self.0.iter_mut().zip(earlier.0) {
            *count = count.wrapping_sub(before);
        }
        self
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quantiles_of_merged_counts_are_those_of_all_durations() {
        let mut quick = Timings::default();
        let mut slow = Timings::default();
        assert_eq!(quick.quantile_ms(0.5), None);
        quick.add(1_000_000, 98);
        slow.add(900_000_000, 2);
        let mut both = quick;
        both += slow;
        let at = |part| both.quantile_ms(part).unwrap();
        assert!((0.5..=1.1).contains(&at(0.5)), "{}", at(0.5));
        assert!((500.0..=1_100.0).contains(&at(0.99)), "{}", at(0.99));
        assert_eq!((both.count(), (both - quick).count()), (100, 2));
    }

    #[test]
    fn a_count_may_grow_for_ever() {
        let mut before = Timings::default();
        let mut now = Timings::default();
        before.add(1_000, u64::from(u32::MAX) - 5);
        now.add(1_000, u64::from(u32::MAX) + 20);
        assert_eq!((now - before).count(), 25);
    }

    #[test]
    fn the_longest_and_the_shortest_have_a_place() {
        let mut timings = Timings::default();
        for nanos in [0, 1, 255, 256, u64::MAX] {
            timings.add(nanos, 1);
        }
        assert_eq!(timings.0[0], 3, "{timings:?}");
        assert_eq!(timings.0[1], 1);
        assert_eq!(timings.0[BUCKETS - 1], 1);
    }
}
