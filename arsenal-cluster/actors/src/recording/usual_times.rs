//! Learns the longest time that something has often needed. Pure. All times are in ticks.

/// Number of separate occasions that make a time usual.
const OCCASIONS: usize = 3;

/// The age at which an occasion is forgotten: a week, so that a nightly job is learnt.
const FORGOTTEN_AFTER: u32 = 7 * 24 * 36_000;

/// The longest of the periods that have ended by themselves, no two of which overlap.
///
/// If a database stalls once, all its callers are slow at the same time. That is one occasion, and no habit.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct UsualTime([Period; OCCASIONS]);

#[derive(Clone, Copy, Debug, Default)]
struct Period {
    length: u32,
    ended_at: u32,
}

impl UsualTime {
    /// Takes a period that ends now.
    pub(super) fn add(&mut self, length: u32, now: u32) {
        let began_at = now.saturating_sub(length);
        let overlaps = |period: &Period| period.ended_at > began_at;
        let rival =
            self.0.iter_mut().min_by_key(|period| (!overlaps(period), period.length_at(now)));
        if let Some(rival) = rival.filter(|rival| rival.length_at(now) <= length) {
            *rival = Period { length, ended_at: now };
        }
    }

    /// Returns the time that was needed on each of the occasions; zero if there were too few.
    pub(super) fn get(&self, now: u32) -> u32 {
        self.0.iter().map(|period| period.length_at(now)).min().unwrap_or_default()
    }
}

impl Period {
    const fn length_at(self, now: u32) -> u32 {
        if now.saturating_sub(self.ended_at) < FORGOTTEN_AFTER { self.length } else { 0 }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_time_is_usual_after_three_occasions_and_for_a_week() {
        let mut usual = UsualTime::default();
        usual.add(1_200, 2_000);
        usual.add(9_000, 12_000);
        assert_eq!(usual.get(12_000), 0);
        usual.add(1_100, 14_000);
        usual.add(10, 15_000);
        assert_eq!(usual.get(15_000), 1_100);
        assert_eq!(usual.get(2_000 + FORGOTTEN_AFTER), 0);
    }

    #[test]
    fn one_stall_of_many_actors_is_one_occasion() {
        let mut usual = UsualTime::default();
        (0..50).for_each(|actor| usual.add(6_000, 10_000 + actor));
        assert_eq!(usual.get(11_000), 0);
    }
}
