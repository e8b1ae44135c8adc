//! Follows the numbers of actors and the backlogs from one measurement to the next, to tell which of them keep growing.

use std::{sync::MutexGuard, time::Duration};

use arsenal_core::locks::IgnorePoison as _;
use arsenal_health::judging::growth::{GrowthDetector, Rise};
use litemap::LiteMap;

use super::{ProcessTable, observing::as_f64};

/// The smallest rise that counts: of actors, of messages, of jobs, or of a waiting time in seconds.
const RISE_MIN: f64 = 10.0;

/// A number that is followed.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Followed {
    /// The actors of the type with this full name; `None` stands for the actors that are not observed.
    Actors(Option<&'static str>),
    /// The messages that wait for a type or, if they are not counted, their waiting time.
    Backlog(&'static str),
    /// The jobs that wait in the factory with this name.
    Jobs(String),
}

/// The detectors of all numbers that are followed.
#[derive(Debug, Default)]
pub(super) struct Trends(LiteMap<Followed, GrowthDetector>);

impl Followed {
    /// Returns the interval of the detector. Actors come and go with the load for minutes, but a backlog hurts at once.
    const fn interval(&self) -> Duration {
        match self {
            Self::Actors(_) => Duration::from_secs(10),
            Self::Backlog(_) | Self::Jobs(_) => Duration::from_secs(1),
        }
    }
}

impl Trends {
    /// Takes the numbers of one measurement. A number that is absent is 0.
    pub(super) fn note(&mut self, now: u64, mut numbers: LiteMap<Followed, u64>) {
        let at = Duration::from_nanos(now);
        numbers.retain(|_, number| *number > 0);
        // A backlog that was worked off has no past that matters.
        self.0.retain(|followed, _| {
            matches!(followed, Followed::Actors(_)) || numbers.contains_key(followed)
        });
        for (followed, detector) in &mut self.0 {
            detector.push(at, as_f64(numbers.remove(followed).unwrap_or_default()));
        }
        for (followed, number) in numbers {
            let detector = GrowthDetector::new(followed.interval(), RISE_MIN, at, as_f64(number));
            self.0.insert(followed, detector);
        }
    }

    /// Returns the numbers that keep growing.
    pub(super) fn growing(&self) -> impl Iterator<Item = (&Followed, Rise)> {
        self.0.iter().filter_map(|(followed, detector)| Some((followed, detector.rise()?)))
    }

    pub(super) fn keeps_growing(&self, followed: &Followed) -> bool {
        self.0.get(followed).is_some_and(|detector| detector.rise().is_some())
    }
}

impl ProcessTable {
    pub(super) fn trends(&self) -> MutexGuard<'_, Trends> {
        self.trends.lock().ignore_poison()
    }
}
