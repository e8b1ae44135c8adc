//! The measurements of a node in the last seven days, in a fixed amount of memory.
//!
//! The last 900 samples are kept: 15 minutes at full rate. Each is also part of a summary of ten seconds, kept for six hours, and of
//! one of a minute, kept for seven days.

mod reading;
mod ring;
mod summary;

use std::time::Duration;

pub use self::{
    reading::{Aggregate, Line, Range},
    summary::Summary,
};
use self::{ring::Ring, summary::Collecting};
use crate::{series::Values, timings::Timings};

/// The resolutions: the step between two points in seconds, and the time for which they are kept.
const SAMPLES: (u32, Duration) = (1, Duration::from_mins(15));
const TENS: (u32, Duration) = (10, Duration::from_hours(6));
const MINUTES: (u32, Duration) = (60, Duration::from_hours(7 * 24));

/// The measurements of a node at one moment.
#[derive(Clone, Copy, Debug, Default)]
pub struct Sample {
    /// Seconds since 1970.
    pub at: u32,
    /// The values.
    pub values: Values,
    /// The durations of operations since the sample before.
    pub operations: Timings,
    /// The durations of message handlers since the sample before.
    pub handlers: Timings,
}

/// The measurements of a node.
#[derive(Debug)]
pub struct History {
    samples: Ring<Sample>,
    tens: Ring<Summary>,
    minutes: Ring<Summary>,
    ten: Collecting,
    minute: Collecting,
}

/// The summaries that a sample completed.
#[derive(Clone, Debug, Default)]
pub struct Completed {
    /// The summary of ten seconds.
    pub ten: Option<Summary>,
    /// The summary of a minute.
    pub minute: Option<Summary>,
}

impl Default for History {
    fn default() -> Self {
        Self {
            samples: Ring::new(SAMPLES),
            tens: Ring::new(TENS),
            minutes: Ring::new(MINUTES),
            ten: Collecting::new(TENS.0),
            minute: Collecting::new(MINUTES.0),
        }
    }
}

impl History {
    /// The most memory that a history takes, in bytes.
    pub const BYTES_MAX: usize = Ring::<Sample>::bytes_max(SAMPLES)
        + Ring::<Summary>::bytes_max(TENS)
        + Ring::<Summary>::bytes_max(MINUTES);

    /// Adds a sample. One that is older than the last one is left out: the clock was set back.
    pub fn push(&mut self, sample: &Sample) -> Completed {
        if self.samples.last().is_some_and(|last| last.at >= sample.at) {
            if self.samples.last().is_some_and(|last| last.at - sample.at > TENS.0) {
                self.forget_after(sample.at);
            } else {
                return Completed::default();
            }
        }
        self.samples.push(*sample);
        let ten = self.ten.add(sample);
        let minute = self.minute.add(sample);
        self.restore(ten.clone(), minute.clone());
        Completed { ten, minute }
    }

    /// Adds the summaries that the node stored before its start, the oldest first.
    pub fn restore(
        &mut self,
        tens: impl IntoIterator<Item = Summary>,
        minutes: impl IntoIterator<Item = Summary>,
    ) {
        for ten in tens {
            self.tens.push(ten);
        }
        for minute in minutes {
            self.minutes.push(minute);
        }
    }

    /// Returns the last sample.
    pub fn last(&self) -> Option<&Sample> {
        self.samples.last()
    }

    /// Returns the samples since this second, the oldest first.
    pub fn samples_since(&self, since: u32) -> impl DoubleEndedIterator<Item = &Sample> {
        self.samples.since(since)
    }

    /// Returns the summaries of ten seconds since this second, the oldest first.
    pub fn tens_since(&self, since: u32) -> impl DoubleEndedIterator<Item = &Summary> {
        self.tens.since(since)
    }

    /// Forgets what seems to be in the future, because the clock was set back.
    fn forget_after(&mut self, at: u32) {
        self.samples.truncate(at);
        self.tens.truncate(at);
        self.minutes.truncate(at);
        (self.ten, self.minute) = (Collecting::new(TENS.0), Collecting::new(MINUTES.0));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::series::Series;

    fn sample(at: u32, load: f64) -> Sample {
        let mut values = Values::default();
        values.set(Series::Load, Some(load));
        let mut operations = Timings::default();
        operations.add(1_000_000, 10);
        Sample { at, values, operations, handlers: Timings::default() }
    }

    #[test]
    fn a_week_fits_into_the_budget() {
        let mut history = History::default();
        for at in (0..8 * 24 * 3_600).step_by(10) {
            history.push(&sample(1_000_000_000 + at, f64::from(at % 100)));
        }
        let counts = (history.samples.len(), history.tens.len(), history.minutes.len());
        assert_eq!(counts, (900, 2_160, 10_080));
        const { assert!(History::BYTES_MAX < 8 << 20) };
    }

    #[test]
    fn a_clock_that_was_set_back_starts_a_new_end() {
        let mut history = History::default();
        for at in 0..100 {
            history.push(&sample(5_000 + at, 1.0));
        }
        history.push(&sample(5_095, 2.0));
        assert_eq!(history.last().unwrap().at, 5_099, "a correction of seconds is waited for");
        history.push(&sample(2_000, 2.0));
        history.push(&sample(2_001, 2.0));
        assert_eq!((history.last().unwrap().at, history.samples.len()), (2_001, 2));
        assert_eq!(history.tens_since(0).count(), 0);
    }
}
