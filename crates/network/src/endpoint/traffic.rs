//! Notices that a path carries so many calls of the program that its threads should read the path themselves. Pure.

/// The length of a window, in microseconds.
const WINDOW_MICROS: u64 = 50_000;

/// The number of calls in one window from which on a path counts as busy. With fewer, the network would take the path back
/// between two of them.
const BUSY_FROM: u32 = 8;

/// The calls of one path in both directions, in the current window.
#[derive(Debug, Default)]
pub(super) struct Traffic {
    window_began: u64,
    calls: u32,
}

impl Traffic {
    /// Counts a call at this time of the endpoint's clock. Returns true once in each window in which the path is busy.
    pub(super) const fn count(&mut self, now: u64) -> bool {
        if now.saturating_sub(self.window_began) > WINDOW_MICROS {
            *self = Self { window_began: now, calls: 0 };
        }
        self.calls = self.calls.saturating_add(1);
        self.calls == BUSY_FROM
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_busy_path_is_reported_once_in_each_window_and_a_quiet_one_never() {
        let reports_in_a_second = |pause: usize| {
            let mut traffic = Traffic::default();
            (0..1_000_000).step_by(pause).filter(|now| traffic.count(*now)).count()
        };
        assert_eq!(reports_in_a_second(10), 20);
        assert_eq!(reports_in_a_second(10_000), 0);
    }
}
