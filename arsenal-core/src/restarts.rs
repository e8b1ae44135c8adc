//! The delays between restarts of a component or a background task that fails. Pure.

use std::time::Duration;

/// A component that ran for this long has recovered: the next failure counts as the first.
const RECOVERED_AFTER: Duration = Duration::from_secs(60);

/// The delays between restarts of a failing component, and their maximum number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Restarts {
    /// The delay before the first restart. It doubles with each failure that follows within a minute.
    pub first_after: Duration,
    /// The longest delay.
    pub at_most_after: Duration,
    /// Maximum number of consecutive restarts. A component that fails once more stays down until a
    /// restart is requested.
    pub in_a_row: u32,
}

impl Default for Restarts {
    fn default() -> Self {
        Self {
            first_after: Duration::from_millis(100),
            at_most_after: Duration::from_secs(10),
            in_a_row: 20,
        }
    }
}

impl Restarts {
    /// The restarts of the node's own components: without them a node is useless, so it never gives up.
    #[doc(hidden)]
    pub const OF_NODE: Self = Self {
        first_after: Duration::from_secs(1),
        at_most_after: Duration::from_secs(1),
        in_a_row: u32::MAX,
    };

    /// Returns the delay before the next restart after this number of consecutive failures; `None` if
    /// the component is not restarted any more.
    #[doc(hidden)]
    pub fn delay(&self, failures: u32) -> Option<Duration> {
        if failures > self.in_a_row {
            return None;
        }
        let doubled = 1_u32.checked_shl(failures.saturating_sub(1)).unwrap_or(u32::MAX);
        Some(self.first_after.saturating_mul(doubled).min(self.at_most_after))
    }
}

/// Returns the number of consecutive failures, counting one after the component ran for this long.
#[doc(hidden)]
pub const fn failures_in_a_row(before: u32, ran_for: Duration) -> u32 {
    if ran_for.as_secs() >= RECOVERED_AFTER.as_secs() { 1 } else { before.saturating_add(1) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn delays_grow_up_to_a_bound_and_end() {
        let restarts = Restarts::default();
        let delays: Vec<u128> =
            (1..=8).map(|failures| restarts.delay(failures).unwrap().as_millis()).collect();
        assert_eq!(delays, [100, 200, 400, 800, 1_600, 3_200, 6_400, 10_000]);
        assert_eq!(restarts.delay(20), Some(Duration::from_secs(10)));
        assert_eq!(restarts.delay(21), None);
        assert_eq!(Restarts::OF_NODE.delay(u32::MAX), Some(Duration::from_secs(1)));
    }

    #[test]
    fn a_minute_without_failure_is_a_recovery() {
        assert_eq!(failures_in_a_row(5, Duration::from_secs(59)), 6);
        assert_eq!(failures_in_a_row(5, Duration::from_secs(60)), 1);
    }
}
