//! Watches the tasks, the open files and the memory of a node for a rise that does not end. Pure.

use std::time::Duration;

use arsenal_core::health::HealthStatus;
use arsenal_health::{
    judging::growth::{GrowthDetector, Rise},
    series::{Values, open::Series},
};
use serde::{Deserialize, Serialize};
use tokio::time::Instant;

use super::{ThresholdName, Thresholds};

/// The rules for one series.
#[derive(Debug)]
struct Watched {
    series: Series,
    threshold: ThresholdName,
    /// The unit of the threshold, in the unit of the series.
    threshold_unit: f64,
    /// The time between two values of the detector.
    interval: Duration,
    /// The smallest rise that counts.
    rise_min: f64,
}

const WATCHED: [Watched; 3] = [
    Watched {
        series: Series::RuntimeTasks,
        threshold: ThresholdName::GrowingTasks,
        threshold_unit: 1.0,
        interval: Duration::from_secs(10),
        rise_min: 20.0,
    },
    Watched {
        series: Series::OpenFiles,
        threshold: ThresholdName::GrowingFiles,
        threshold_unit: 1.0,
        interval: Duration::from_secs(10),
        rise_min: 20.0,
    },
    // Nearly every program fills caches for its first minutes, so memory gets more time.
    Watched {
        series: Series::MemoryBytes,
        threshold: ThresholdName::GrowingMemoryMb,
        threshold_unit: 1e6,
        interval: Duration::from_secs(30),
        rise_min: 32e6,
    },
];

/// A resource of a node whose use only rises.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct GrowingResource {
    pub(crate) series: Series,
    pub(crate) status: HealthStatus,
    pub(crate) rise: Rise,
    /// A sentence with what is known of the source.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) source: Option<String>,
}

/// The detectors of a node, in the order of [`WATCHED`]. Each begins with the first value of its series.
#[derive(Debug, Default)]
pub(super) struct GrowthWatch {
    started_at: Option<Instant>,
    detectors: [Option<GrowthDetector>; WATCHED.len()],
}

impl GrowthWatch {
    /// Takes the values of a sample.
    pub(super) fn push(&mut self, values: &Values, now: Instant) {
        let at = now.saturating_duration_since(*self.started_at.get_or_insert(now));
        for (watched, detector) in WATCHED.iter().zip(&mut self.detectors) {
            let Some(value) = watched.read(values) else { continue };
            let create = || GrowthDetector::new(watched.interval, watched.rise_min, at, value);
            detector.get_or_insert_with(create).push(at, value);
        }
    }

    /// Returns the resources that keep growing, and have reached their thresholds.
    pub(super) fn current(&self, thresholds: &Thresholds) -> Vec<GrowingResource> {
        let growing = WATCHED.iter().zip(&self.detectors).filter_map(|(watched, detector)| {
            let rise = detector.as_ref()?.rise()?;
            #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a count")]
            let amount = (rise.to / watched.threshold_unit) as u64;
            let status = thresholds.get(watched.threshold).status(amount)?;
            Some(GrowingResource { series: watched.series, status, rise, source: None })
        });
        growing.collect()
    }
}

impl Watched {
    /// Returns the value that is judged. Each actor is a task, too, but actors are judged by their types.
    fn read(&self, values: &Values) -> Option<f64> {
        let value = values.read(self.series)?;
        if self.series != Series::RuntimeTasks {
            return Some(value);
        }
        Some((value - values.read(Series::Actors)?).max(0.0))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns what grows after five minutes in which this many tasks and actors were added in each second.
    fn growing(tasks_per_s: f64, actors_per_s: f64) -> Vec<Series> {
        let start = Instant::now();
        let mut watch = GrowthWatch::default();
        for second in (0..300_u32).step_by(10) {
            let mut values = Values::default();
            values.write(Series::RuntimeTasks, Some(9.0 + tasks_per_s * f64::from(second)));
            values.write(Series::Actors, Some(actors_per_s * f64::from(second)));
            values.write(Series::MemoryBytes, Some(1e6 * f64::from(second)));
            watch.push(&values, start + Duration::from_secs(second.into()));
        }
        watch.current(&Thresholds::default()).iter().map(|resource| resource.series).collect()
    }

    #[test]
    fn tasks_grow_only_if_they_are_no_actors_and_memory_has_more_time() {
        assert_eq!(growing(2.0, 0.0), [Series::RuntimeTasks]);
        assert_eq!(growing(2.0, 2.0), []);
    }
}
