//! Resources that are nearly used up, or will be soon. Pure.

use std::time::Duration;

use arsenal_core::health::HealthStatus;
use arsenal_health::{
    history::History,
    judging::forecast::forecast,
    series::{Values, open::Series},
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::thresholds::{ThresholdName, Thresholds};

/// The time over which the trend of a resource is measured.
const TREND: u32 = 3_600;

/// A trend of so few points says nothing.
const POINTS_MIN: usize = 30;

/// Free space on a disk with which a node has no problem soon, and none now, however large the rest of the disk is.
const DISK_ROOM: f64 = 2e9;
const DISK_ROOM_CRITICAL: f64 = 200e6;

/// The share from which on a trend is of interest: below it, there is time.
const TREND_FROM: f64 = 50.0;

/// A resource that is nearly used up, or will be soon.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct ShortResource {
    /// The resource.
    pub resource: Resource,
    /// The used part in percent.
    pub percent: f64,
    /// The severity.
    pub status: HealthStatus,
    /// Time since which it is above its threshold, in seconds; absent if it will only be.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub for_s: Option<u32>,
    /// Time until it is used up if the trend goes on, in seconds; absent if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub full_in_s: Option<u64>,
}

/// A resource with a limit.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum Resource {
    /// The memory of the container or the machine.
    Memory,
    /// Open files and connections of the process.
    OpenFiles,
    /// The disk of the data directory.
    Disk,
}

impl Resource {
    const ALL: [Self; 3] = [Self::Memory, Self::OpenFiles, Self::Disk];

    const fn series(self) -> Series {
        match self {
            Self::Memory => Series::MemoryPercent,
            Self::OpenFiles => Series::OpenFilesPercent,
            Self::Disk => Series::DiskPercent,
        }
    }

    const fn threshold(self) -> ThresholdName {
        match self {
            Self::Memory => ThresholdName::MemoryPercent,
            Self::OpenFiles => ThresholdName::OpenFilesPercent,
            Self::Disk => ThresholdName::DiskPercent,
        }
    }

    /// Returns how long before its end a resource is reported because of its trend. Disks are enlarged by people.
    const fn horizon(self) -> Duration {
        match self {
            Self::Memory | Self::OpenFiles => Duration::from_mins(30),
            Self::Disk => Duration::from_hours(24),
        }
    }
}

/// Returns the resources that are short now, and those that will be.
pub(super) fn short_resources(history: &History, thresholds: &Thresholds) -> Vec<ShortResource> {
    let Some(last) = history.last() else { return Vec::new() };
    let short = Resource::ALL.into_iter().filter_map(|resource| {
        let percent = last.values.read(resource.series())?;
        let free = last.values.read(Series::DiskFreeBytes);
        if resource == Resource::Disk && free.is_some_and(|free| free >= DISK_ROOM) {
            return None;
        }
        let threshold = thresholds.get(resource.threshold());
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "0 to 100")]
        let status = threshold.status(percent.floor() as u64);
        let has_room =
            resource == Resource::Disk && free.is_some_and(|free| free >= DISK_ROOM_CRITICAL);
        let status = status.map(|status| if has_room { HealthStatus::Warning } else { status });
        let full_in_s = trend(history, resource, last.at);
        let for_s = status.map(|_| above_for(history, resource, threshold.warning, last.at));
        let status = status.or_else(|| full_in_s.map(|_| HealthStatus::Warning))?;
        let percent = (percent * 10.0).round() / 10.0;
        Some(ShortResource { resource, percent, status, for_s, full_in_s })
    });
    short.collect()
}

/// Returns the time until a resource is used up, if it grows steadily.
fn trend(history: &History, resource: Resource, now: u32) -> Option<u64> {
    let since = now.saturating_sub(TREND);
    let points = history
        .tens_since(since)
        .filter_map(|ten| Some((f64::from(ten.at - since), ten.mean.read(resource.series())?)));
    let points: Vec<(f64, f64)> = points.collect();
    let (_, percent) = *points.last()?;
    if points.len() < POINTS_MIN || percent < TREND_FROM {
        return None;
    }
    let found = forecast(&points, 100.0, resource.horizon().as_secs_f64())?;
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "within a day")]
    let seconds = found.reached_in_s.max(0.0) as u64;
    Some(seconds)
}

/// Returns the time for which a resource has been above its threshold, in seconds.
fn above_for(history: &History, resource: Resource, threshold: u64, now: u32) -> u32 {
    let threshold = super::machine::as_f64(threshold);
    let is_above = |values: &Values| {
        values.read(resource.series()).is_none_or(|percent| percent.floor() >= threshold)
    };
    let samples = history.samples_since(0).rev().take_while(|one| is_above(&one.values));
    let tens = history.tens_since(0).rev().take_while(|one| is_above(&one.max));
    let first = samples.last().map(|one| one.at).into_iter().chain(tens.last().map(|one| one.at));
    first.min().map_or(0, |first| now.saturating_sub(first))
}

#[cfg(test)]
mod tests {
    use arsenal_health::history::Sample;

    use super::*;

    fn history(percent: impl Fn(u32) -> f64) -> History {
        let mut history = History::default();
        for second in (0..3_600).step_by(10) {
            let mut sample = Sample { at: 1_000_000_000 + second, ..Sample::default() };
            sample.values.write(Series::MemoryPercent, Some(percent(second)));
            history.push(&sample);
        }
        history
    }

    #[test]
    fn a_short_resource_has_its_severity_and_its_time() {
        let thresholds = Thresholds::default();
        assert_eq!(short_resources(&history(|_| 84.0), &thresholds), []);
        let mut large = history(|_| 84.0);
        let mut sample = Sample { at: 1_000_010_000, ..Sample::default() };
        sample.values.write(Series::DiskPercent, Some(99.0));
        sample.values.write(Series::DiskFreeBytes, Some(20e9));
        large.push(&sample);
        assert_eq!(short_resources(&large, &thresholds), [], "there is room");
        for (free, status) in [(1e9, HealthStatus::Warning), (1e7, HealthStatus::Critical)] {
            sample.at += 1;
            sample.values.write(Series::DiskFreeBytes, Some(free));
            large.push(&sample);
            assert_eq!(short_resources(&large, &thresholds)[0].status, status);
        }
        let full = history(|second| if second < 3_000 { 40.0 } else { 96.0 });
        let short = short_resources(&full, &thresholds);
        assert_eq!((short.len(), short[0].status), (1, HealthStatus::Critical));
        assert!(short[0].for_s.is_some_and(|time| (590..=600).contains(&time)), "{short:?}");
    }

    #[test]
    fn a_leak_is_reported_before_the_memory_is_used_up() {
        // From 20 % to 80 % in an hour: it is full in 20 minutes.
        let leak = history(|second| 20.0 + f64::from(second) / 60.0);
        let short = short_resources(&leak, &Thresholds::default());
        let found = (short[0].status, short[0].for_s);
        assert_eq!(found, (HealthStatus::Warning, None));
        assert!(short[0].full_in_s.is_some_and(|time| (1_150..1_250).contains(&time)), "{short:?}");
    }
}
