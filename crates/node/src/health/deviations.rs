//! Series that suddenly differ from their past.

use std::time::Duration;

use arsenal_health::{
    history::Summary, judging::anomaly::Detector, series::open::Series, timings::Timings,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use tokio::time::Instant;

/// The time after which a changed value counts as the usual value.
const USUAL_AFTER: Duration = Duration::from_mins(15);

/// Number of usual values in a row after which a deviation is over.
const USUAL_MIN: u8 = 2;

/// A series that differs from its past.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct SeriesDeviation {
    /// The series.
    pub series: Series,
    /// The usual value.
    pub expected: f64,
    /// The value now.
    pub seen: f64,
    /// The certainty, from 0 to 1.
    pub confidence: f64,
    /// Time since which it differs, in seconds.
    pub for_s: u64,
}

/// The detectors of a node.
#[derive(Debug)]
pub(super) struct Deviations(Vec<Watched>);

#[derive(Debug)]
struct Watched {
    series: Series,
    detector: Detector,
    deviation: Option<Current>,
}

#[derive(Clone, Copy, Debug)]
struct Current {
    expected: f64,
    seen: f64,
    confidence: f64,
    since: Instant,
    /// Number of usual values since then, in a row.
    usual: u8,
}

impl Default for Deviations {
    fn default() -> Self {
        let watched = Series::watched().map(|(series, watch)| Watched {
            series,
            detector: Detector::new(watch.from_past),
            deviation: None,
        });
        Self(watched.collect())
    }
}

impl Deviations {
    /// Takes the next ten seconds.
    pub(super) fn push(&mut self, summary: &Summary, now: Instant) {
        for watched in &mut self.0 {
            // Without a value, time passes nevertheless.
            watched.push(value(summary, watched.series).unwrap_or(f64::NAN), now);
        }
    }

    /// Returns the series that differ from their past.
    pub(super) fn current(&self, now: Instant) -> Vec<SeriesDeviation> {
        let rounded = |value: f64| (value * 100.0).round() / 100.0;
        let current = self.0.iter().filter_map(|watched| {
            let lasting = watched.deviation.filter(|one| now < one.since + USUAL_AFTER);
            let Current { expected, seen, confidence, since, .. } = lasting?;
            Some(SeriesDeviation {
                series: watched.series,
                expected: rounded(expected),
                seen: rounded(seen),
                confidence: rounded(confidence),
                for_s: now.saturating_duration_since(since).as_secs(),
            })
        });
        current.collect()
    }
}

/// Number of durations from which on a percentile of them means something.
const DURATIONS_MIN: u64 = 100;

/// Returns the value of a series over ten seconds. A percentile is computed from all durations of
/// that time.
fn value(summary: &Summary, series: Series) -> Option<f64> {
    match durations(series, summary.operations, summary.handlers) {
        Some(durations) => p99(durations),
        None => summary.mean.read(series),
    }
}

/// Returns the durations behind a series; `None` if it is no percentile.
pub(super) fn durations(series: Series, operations: Timings, handlers: Timings) -> Option<Timings> {
    if series == Series::OperationP99Ms {
        return Some(operations);
    }
    (series == Series::HandlerP99Ms).then_some(handlers)
}

/// Returns the 99th percentile, if there are enough durations.
pub(super) fn p99(durations: Timings) -> Option<f64> {
    durations.quantile_ms(0.99).filter(|_| durations.count() >= DURATIONS_MIN)
}

impl Watched {
    fn push(&mut self, value: f64, now: Instant) {
        let found = self.detector.push(value);
        if let Some(current) = &mut self.deviation {
            let is_usual = value.is_nan()
                || value - current.expected < (current.seen - current.expected) / 2.0;
            current.usual = if is_usual { current.usual + 1 } else { 0 };
            if !is_usual {
                current.seen = value;
            }
            if current.usual >= USUAL_MIN || now >= current.since + USUAL_AFTER {
                self.deviation = None;
            }
        } else if let Some(found) = found {
            let expected = found.expected;
            let seen = found.seen;
            let confidence = found.confidence;
            // Only a rise is reported: less work is no fault of the node.
            if seen > expected {
                self.deviation = Some(Current { expected, seen, confidence, since: now, usual: 0 });
            }
        }
    }
}
