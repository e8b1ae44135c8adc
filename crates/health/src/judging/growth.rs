//! Recognises a number that only rises, as it does in a leak.
//!
//! A [`forecast`](super::forecast) needs a limit and the points of a history. This detector needs neither, so there can be
//! one for each type of actor.
//!
//! It looks at the *floor* of the number, the lowest of a few successive values, which short peaks do not move. A window
//! is divided into four steps, and the floor must rise in each of them by a similar amount. So a jump is no growth, and
//! neither is a curve that levels off. Slow growth needs a long window, so there are several *scales*, each three times as
//! coarse as the one before.

use std::{collections::VecDeque, time::Duration};

use serde::{Deserialize, Serialize};

/// Number of scales. With a value every ten seconds, their windows range from four minutes to two days.
const SCALES: usize = 7;

/// Number of values of one scale whose floor is one value of the next scale.
const COARSER_BY: u32 = 3;

/// Number of steps in a window.
const STEPS: usize = 4;

/// Number of values in a step.
const STEP_VALUES: u32 = 6;

/// Number of successive values whose lowest is the floor.
const FLOOR_VALUES: usize = 3;

/// Number of values that a scale keeps.
const WINDOW_VALUES: usize = STEPS * STEP_VALUES as usize + FLOOR_VALUES;

/// The smallest rise of a step, as a fraction of the average step.
const STEP_SHARE_MIN: f64 = 0.6;

/// The smallest rise in the second half of a window, as a fraction of the rise in the first half.
const SECOND_HALF_MIN: f64 = 0.75;

/// The smallest rise in a window, as a fraction of the number at its beginning.
const RELATIVE_RISE_MIN: f64 = 0.1;

/// Number of successive windows that must show the growth. The middle of any S-shaped curve looks straight for a moment.
const CONFIRMATIONS: u32 = 4;

/// The time for which a number must have stayed at a level for that level to count as normal, such as yesterday's peak.
const NORMAL_AFTER: Duration = Duration::from_mins(10);

/// The multiple of such a level from which growth counts again.
const ABOVE_PEAK_MIN: f64 = 1.25;

/// A rise that goes on.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Rise {
    /// The number at the beginning of the window.
    pub from: f64,
    /// The last value.
    pub to: f64,
    /// The length of the window.
    pub over: Duration,
}

/// The recent values of one number, at several scales.
#[derive(Clone, Debug)]
pub struct GrowthDetector {
    /// The smallest rise in a window that counts.
    rise_min: f64,
    /// The scales that have got a value, the finest first.
    scales: Vec<Scale>,
    /// The time at which the finest scale takes its next value.
    due_at: Duration,
    last_value: f64,
}

/// The values of one window.
#[derive(Clone, Debug)]
struct Scale {
    /// The time between two values.
    interval: Duration,
    /// Always [`WINDOW_VALUES`] values, the oldest first.
    values: VecDeque<f64>,
    /// Number of values since the next scale has got one.
    unsummarised: u32,
    /// Number of successive windows that have shown growth, up to [`CONFIRMATIONS`].
    confirmations: u32,
}

impl Rise {
    /// Returns the average growth in a minute.
    pub fn per_minute(&self) -> f64 {
        (self.to - self.from) * 60.0 / self.over.as_secs_f64()
    }
}

impl GrowthDetector {
    /// Creates the detector of a number that has had `value` until the time `at`. It keeps one value in each `interval`,
    /// and needs about 26 intervals to recognise growth.
    pub fn new(interval: Duration, rise_min: f64, at: Duration, value: f64) -> Self {
        let scales = vec![Scale::new(interval, value)];
        Self { rise_min, scales, due_at: at + interval, last_value: value }
    }

    /// Takes the value at a time, by any clock that does not go back.
    pub fn push(&mut self, at: Duration, value: f64) {
        let Some(interval) = self.scales.first().map(|finest| finest.interval) else { return };
        // After a suspension, catching up with more than some windows would only take time.
        self.due_at = self.due_at.max(at.saturating_sub(interval * 1_000));
        // A program with many actors counts them less often. Spread over more than a step, a jump would look like growth.
        let gap = at.saturating_sub(self.due_at) + interval;
        let is_interpolated = gap <= interval * (STEP_VALUES + 1);
        while self.due_at <= at {
            let share_to_come = at.saturating_sub(self.due_at).div_duration_f64(gap);
            self.due_at += interval;
            if self.due_at > at {
                self.append(value);
            } else if is_interpolated {
                self.append(value - share_to_come * (value - self.last_value));
            } else {
                self.append(self.last_value);
            }
        }
        self.last_value = value;
    }

    /// Returns the rise in the shortest window that shows growth; `None` if the number does not keep rising.
    pub fn rise(&self) -> Option<Rise> {
        let coarse = self.scales.iter().filter(|scale| scale.interval >= NORMAL_AFTER);
        if coarse.map(Scale::past_peak).any(|peak| self.last_value < peak * ABOVE_PEAK_MIN) {
            return None;
        }
        self.scales.iter().find_map(|scale| scale.rise_to(self.last_value))
    }

    /// Gives a value to the finest scale, and each completed floor to the next scale.
    fn append(&mut self, mut value: f64) {
        for index in 0..SCALES {
            let Some(scale) = self.scales.get_mut(index) else { return };
            let Some(floor) = scale.push(value, self.rise_min) else { return };
            let coarser_interval = scale.interval * COARSER_BY;
            if index + 1 == self.scales.len() && self.scales.len() < SCALES {
                self.scales.push(Scale::new(coarser_interval, floor));
            }
            value = floor;
        }
    }
}

impl Scale {
    fn new(interval: Duration, value: f64) -> Self {
        let values = VecDeque::from([value; WINDOW_VALUES]);
        Self { interval, values, unsummarised: 0, confirmations: 0 }
    }

    /// Takes the next value. Returns a value for the next scale, if one is due.
    fn push(&mut self, value: f64, rise_min: f64) -> Option<f64> {
        self.values.pop_front();
        self.values.push_back(value);
        let floors = self.floors();
        // Confirmed growth ends only when it clearly has, so that an uneven leak is one finding.
        let holds = if self.confirmations == CONFIRMATIONS {
            goes_on(floors)
        } else {
            is_steady_rise(floors, rise_min)
        };
        self.confirmations = if holds { CONFIRMATIONS.min(self.confirmations + 1) } else { 0 };

        self.unsummarised = (self.unsummarised + 1) % COARSER_BY;
        let [.., last_floor] = floors;
        (self.unsummarised == 0).then_some(last_floor)
    }

    /// Returns the floor at the beginning of the window, and at the end of each step.
    fn floors(&self) -> [f64; STEPS + 1] {
        std::array::from_fn(|step| {
            let values = self.values.iter().skip(step * STEP_VALUES as usize).take(FLOOR_VALUES);
            values.copied().fold(f64::INFINITY, f64::min)
        })
    }

    /// Returns the highest value from which the number has come down again; 0 if it never has.
    fn past_peak(&self) -> f64 {
        let mut highest: f64 = 0.0;
        let mut peak = 0.0;
        for value in &self.values {
            highest = highest.max(*value);
            if value * ABOVE_PEAK_MIN < highest {
                peak = highest;
            }
        }
        peak
    }

    /// Returns the confirmed rise, unless the number has fallen since this scale has got its last value.
    fn rise_to(&self, value: f64) -> Option<Rise> {
        let [first, _, middle, ..] = self.floors();
        let over = self.interval * u32::try_from(WINDOW_VALUES - 1).ok()?;
        let is_rising = self.confirmations == CONFIRMATIONS && value > middle;
        is_rising.then_some(Rise { from: first, to: value, over })
    }
}

/// Returns true if the floor rises markedly, in every step, and no more slowly towards the end.
fn is_steady_rise(floors: [f64; STEPS + 1], rise_min: f64) -> bool {
    let [first, second, middle, fourth, last] = floors;
    let rise = last - first;
    let steps = [second - first, middle - second, fourth - middle, last - fourth];
    let step_min = STEP_SHARE_MIN * rise / 4.0;
    let is_even = steps.iter().all(|step| *step >= step_min);
    // Growth that speeds up is uneven, too, but unlike a jump it rises in every step.
    let speeds_up = steps.is_sorted() && second - first >= step_min / 2.0;
    rise >= rise_min.max(RELATIVE_RISE_MIN * first)
        && (is_even || speeds_up)
        && last - middle >= SECOND_HALF_MIN * (middle - first)
}

/// Returns true if the second half of the window still has a good part of the rise.
fn goes_on(floors: [f64; STEPS + 1]) -> bool {
    let [first, _, middle, _, last] = floors;
    last > first && last - middle > (last - first) / 4.0
}

#[cfg(test)]
mod tests {
    use std::f64::consts::TAU;

    use super::*;

    const HOUR: u32 = 3_600;
    const DAY: u32 = 24 * HOUR;

    /// Measures a curve every ten seconds, and returns the seconds at which it counts as growing.
    fn growing_at(until: u32, curve: impl Fn(f64) -> f64) -> Vec<u32> {
        let mut detector =
            GrowthDetector::new(Duration::from_secs(10), 10.0, Duration::ZERO, curve(0.0));
        let is_growing = |second: &u32| {
            detector.push(Duration::from_secs((*second).into()), curve((*second).into()).floor());
            detector.rise().is_some()
        };
        (10..=until).step_by(10).filter(is_growing).collect()
    }

    /// Returns a number from 0 to 1 that looks random.
    fn jitter(second: f64) -> f64 {
        ((second * 12.9898).sin() * 43_758.545).rem_euclid(1.0)
    }

    #[test]
    fn a_leak_is_found_within_five_minutes_and_stays_found() {
        let leaks: [fn(f64) -> f64; 5] = [
            |second| 6.0 + 4.0 * second,
            |second| 6.0 + second / 10.0,
            |second| 8.0 * (second / 30.0).floor(),
            |second| 200.0 + 2.0 * second + 30.0 * jitter(second),
            |second| second * second / 100.0,
        ];
        for (index, leak) in leaks.into_iter().enumerate() {
            let found = growing_at(2 * HOUR, leak);
            assert!(found[0] <= 300, "leak {index} is found after {} s", found[0]);
            assert_eq!(found.len(), (found[0]..=2 * HOUR).step_by(10).count(), "leak {index}");
        }
    }

    #[test]
    fn rare_measurements_show_a_leak_as_soon() {
        for every in [20, 25, 37, 50] {
            let mut detector =
                GrowthDetector::new(Duration::from_secs(10), 10.0, Duration::ZERO, 0.0);
            for second in (0..=300_u32).step_by(every) {
                detector.push(Duration::from_secs(second.into()), 5.0 * f64::from(second));
            }
            assert!(detector.rise().is_some(), "every {every} s");
        }
    }

    #[test]
    fn a_slow_leak_is_found_by_a_longer_window() {
        let found = growing_at(DAY, |second| 50.0 + second / 600.0);
        assert!((HOUR..3 * HOUR).contains(&found[0]), "{}", found[0]);
    }

    #[test]
    fn caches_jumps_and_noise_are_no_growth() {
        let healthy: [fn(f64) -> f64; 7] = [
            |second| 5.0 * second.min(180.0),
            |second| 1_000.0 * (1.0 - (-second / 60.0).exp()),
            |second| 1_000.0 * (1.0 - (-second / 180.0).exp()),
            |second| if second < 600.0 { 5.0 } else { 5_000.0 },
            |second| 5.0 * (second % 150.0),
            |second| 100.0 * jitter(second),
            |second| 100_000.0 + second / 100.0,
        ];
        for (index, curve) in healthy.into_iter().enumerate() {
            assert_eq!(growing_at(DAY, curve), [0; 0], "curve {index}");
        }
    }

    #[test]
    fn growth_ends_soon_after_it_has_stopped_and_at_once_when_it_is_undone() {
        let stopped = growing_at(HOUR, |second| second.min(400.0));
        assert!((400..540).contains(stopped.last().unwrap()), "{stopped:?}");
        let undone = growing_at(DAY, |second| if second <= 7_200.0 { second } else { 0.0 });
        assert_eq!(undone.last(), Some(&7_200));
    }

    #[test]
    fn the_rise_of_every_morning_is_normal_after_the_first_day() {
        let wave = |second: f64| 1_000.0 - 900.0 * (TAU * second / f64::from(DAY)).cos();
        let found = growing_at(5 * DAY, wave);
        assert!(found.iter().all(|second| *second < DAY), "{:?}", found.last());
    }
}
