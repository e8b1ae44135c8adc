//! Rate limit for starts. Pure: takes a state and the time, returns the next state or the time to
//! wait.
//!
//! Implements the generic cell rate algorithm as virtual scheduling (ITU-T I.371, Annex A): the
//! state is a single time, nothing runs in the background, and starts that were not used for a
//! while can be used at once, up to the whole count.

use std::{collections::BTreeMap, time::Duration};

use tokio::time::Instant;

use crate::{limits::RATE_KEYS_MAX, spec::Rate};

/// The time of the next start if all starts were evenly spaced; `None` before the first.
pub(super) type Arrival = Option<Instant>;

/// Admits a start, or returns the time to wait.
pub(super) fn start(next: Arrival, now: Instant, rate: Rate) -> Result<Arrival, Duration> {
    let apart = rate.per / rate.count.max(1);
    let ahead_max = rate.per.saturating_sub(apart);
    let next = next.map_or(now, |next| next.max(now));
    let ahead = next.saturating_duration_since(now);
    match ahead.checked_sub(ahead_max) {
        Some(wait) if !wait.is_zero() => Err(wait),
        _ => Ok(Some(next + apart)),
    }
}

/// A digest of the caller or the address whose starts are counted.
pub(super) type RateKey = u128;

/// The arrival of each caller or address that has started lately.
#[derive(Debug, Default)]
pub(super) struct Arrivals {
    by_key: BTreeMap<RateKey, Instant>,
    /// The number of new keys after which the table is swept again. A sweep costs as much as the table is long, so it waits
    /// for as many additions.
    additions_until_sweep: usize,
}

impl Arrivals {
    /// Returns the time to wait if a start would be refused now. Counts nothing.
    pub(super) fn check(&self, key: RateKey, now: Instant, rate: Rate) -> Result<(), Duration> {
        start(self.by_key.get(&key).copied(), now, rate).map(drop)
    }

    /// Admits and counts a start, or returns the time to wait.
    pub(super) fn start(&mut self, key: RateKey, now: Instant, rate: Rate) -> Result<(), Duration> {
        let before = self.by_key.get(&key).copied();
        let Some(next) = start(before, now, rate)? else { return Ok(()) };
        if before.is_none() {
            self.make_room(now);
        }
        self.by_key.insert(key, next);
        Ok(())
    }

    fn make_room(&mut self, now: Instant) {
        match self.additions_until_sweep.checked_sub(1) {
            Some(remaining) => self.additions_until_sweep = remaining,
            None => {
                // An arrival in the past allows as much as none.
                self.by_key.retain(|_, next| *next > now);
                self.additions_until_sweep = self.by_key.len();
            }
        }
        // To refuse newcomers would let whoever has many addresses lock everybody else out.
        if self.by_key.len() >= RATE_KEYS_MAX {
            self.by_key.pop_first();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SECOND: Duration = Duration::from_secs(1);

    /// Returns the number of admitted starts among those that arrive at these times, in ms.
    fn started(rate: Rate, arrivals: impl IntoIterator<Item = u64>) -> usize {
        let begin = Instant::now();
        let mut next = None;
        let mut count = 0;
        for ms in arrivals {
            if let Ok(after) = start(next, begin + Duration::from_millis(ms), rate) {
                next = after;
                count += 1;
            }
        }
        count
    }

    #[test]
    fn the_whole_count_starts_at_once_and_then_evenly() {
        for count in [1, 3, 7, 100] {
            let rate = Rate { count, per: SECOND };
            let count = usize::try_from(count).unwrap();
            assert_eq!(started(rate, std::iter::repeat_n(0, 500)), count);
            assert_eq!(started(rate, (0..500).map(|_| 0).chain(1..=1000)), 2 * count);
        }
    }

    #[test]
    fn a_refusal_says_when_it_would_start_and_costs_nothing() {
        let rate = Rate { count: 2, per: SECOND };
        let now = Instant::now();
        let mut next = None;
        for _ in 0..2 {
            next = start(next, now, rate).unwrap();
        }
        for _ in 0..10 {
            assert_eq!(start(next, now, rate), Err(SECOND / 2));
        }
        assert_eq!(start(next, now + SECOND / 4, rate), Err(SECOND / 4));
        assert!(start(next, now + SECOND / 2, rate).is_ok());
    }

    #[test]
    fn a_rate_beyond_any_clock_is_none() {
        let rate = Rate { count: u32::MAX, per: SECOND };
        assert_eq!(started(rate, std::iter::repeat_n(0, 10_000)), 10_000);
    }

    #[test]
    fn the_table_of_keys_is_bounded_and_swept() {
        let rate = Rate { count: 1, per: Duration::from_secs(60) };
        let now = Instant::now();
        let mut arrivals = Arrivals::default();
        let key_count = 2 * RATE_KEYS_MAX as u128;
        for key in 0..key_count {
            arrivals.start(key, now, rate).unwrap();
        }
        assert_eq!(arrivals.by_key.len(), RATE_KEYS_MAX);
        assert!(arrivals.start(key_count - 1, now, rate).is_err());
        for second in 0..key_count {
            let later = now + rate.per + Duration::from_secs(u64::try_from(second).unwrap());
            arrivals.start(key_count + second, later, rate).unwrap();
        }
        assert!(arrivals.by_key.len() < 200, "{}", arrivals.by_key.len());
    }
}
