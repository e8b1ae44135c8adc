//! Series as lines of equal steps.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{History, MINUTES, SAMPLES, TENS};
use crate::{
    series::{Values, open::Series},
    timings::Timings,
};

/// The way in which the values of one step are combined into one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Aggregate {
    /// The average.
    #[default]
    Mean,
    /// The smallest value.
    Min,
    /// The largest value.
    Max,
}

/// A time range in equal steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Range {
    /// The first second, since 1970; a multiple of the step, if there are several.
    pub from: u32,
    /// Length of a step in seconds.
    pub step: u32,
    /// Number of steps.
    pub steps: u32,
}

/// The longest time between two samples, in seconds.
const SAMPLED_AT_LEAST_EVERY: u32 = 10;

/// One value for each step of a range. Unknown ones are absent.
pub type Line = Vec<Option<f64>>;

impl Range {
    /// Returns the range between two seconds with at most `points` steps, as fine as the history is at that age. What is
    /// older than the history is left out.
    pub fn of(from: u32, to: u32, points: u32, now: u32) -> Self {
        let first = now.saturating_sub(u32::try_from(MINUTES.1.as_secs()).unwrap_or(u32::MAX));
        let from = from.max(first);
        let to = to.max(first);
        let age = u64::from(now.saturating_sub(from));
        let finest = [SAMPLES, TENS, MINUTES].into_iter().find(|(_, kept)| age <= kept.as_secs());
        let finest = finest.unwrap_or(MINUTES).0;
        if points <= 1 {
            // A step that begins at a multiple of its length may never hold the whole range.
            let from = from / finest * finest;
            return Self { from, step: (to.saturating_sub(from) / finest + 1) * finest, steps: 1 };
        }
        let length = to.saturating_sub(from);
        // A larger step is a multiple of the finer one, so that none has more points than another.
        let mut step = length.div_ceil(points).div_ceil(finest).max(1) * finest;
        let steps = |step| to.saturating_sub(from / step * step) / step + 1;
        while steps(step) > points {
            step += finest;
        }
        Self { from: from / step * step, step, steps: steps(step) }
    }

    fn index(&self, at: u32) -> Option<usize> {
        let index = at.checked_sub(self.from)? / self.step;
        (index < self.steps).then_some(index as usize)
    }

    fn line<T: Clone>(&self, empty: T) -> Vec<T> {
        vec![empty; self.steps as usize]
    }
}

impl History {
    /// Returns the values of a released series, like [`Self::line_of`].
    pub fn line(&self, series: crate::series::Series, aggregate: Aggregate, range: &Range) -> Line {
        self.line_of(series.into(), aggregate, range)
    }

    /// Returns the values of a series in a range.
    pub fn line_of(&self, series: Series, aggregate: Aggregate, range: &Range) -> Line {
        let mut steps: Vec<(f64, u32)> = range.line((0.0, 0));
        let mut add = |at, value: Option<f64>| {
            let place = range.index(at).and_then(|index| steps.get_mut(index));
            let (Some(value), Some((sum, count))) = (value, place) else { return };
            *sum = match aggregate {
                Aggregate::Mean => *sum + value,
                Aggregate::Min if *count > 0 => sum.min(value),
                Aggregate::Max if *count > 0 => sum.max(value),
                Aggregate::Min | Aggregate::Max => value,
            };
            *count += 1;
        };
        self.each(range, |at, mean, min, max, _, _| {
            let values = match aggregate {
                Aggregate::Mean => mean,
                Aggregate::Min => min,
                Aggregate::Max => max,
            };
            add(at, values.read(series));
        });
        let value = |(sum, count): (f64, u32)| match aggregate {
            Aggregate::Mean => sum / f64::from(count),
            Aggregate::Min | Aggregate::Max => sum,
        };
        let mut line: Line =
            steps.into_iter().map(|step| (step.1 > 0).then(|| value(step))).collect();
        bridge(&mut line, range.step);
        line
    }

    /// Returns the durations of operations and those of handlers in each step of a range.
    pub fn timings(&self, range: &Range) -> Vec<(Timings, Timings)> {
        let mut steps = range.line((Timings::default(), Timings::default()));
        self.each(range, |at, _, _, _, operations, handlers| {
            if let Some(step) = range.index(at).and_then(|index| steps.get_mut(index)) {
                step.0 += operations;
                step.1 += handlers;
            }
        });
        steps
    }

    /// Passes on the points of a range, each time in the finest resolution that is left of it.
    fn each(
        &self,
        range: &Range,
        mut take: impl FnMut(u32, &Values, &Values, &Values, Timings, Timings),
    ) {
        let end = |first: Option<u32>| first.unwrap_or(u32::MAX);
        let tens = end(self.tens.since(0).next().map(|one| one.at));
        let samples = end(self.samples.since(0).next().map(|one| one.at));
        let coarse = self.minutes.since(range.from).take_while(|one| one.at + MINUTES.0 <= tens);
        let fine = self.tens.since(range.from).take_while(|one| one.at + TENS.0 <= samples);
        for one in coarse.chain(fine) {
            take(one.at, &one.mean, &one.min, &one.max, one.operations, one.handlers);
        }
        for one in self.samples.since(range.from) {
            take(one.at, &one.values, &one.values, &one.values, one.operations, one.handlers);
        }
    }
}

/// Fills the steps between two samples: a sample stands for the time since the one before.
fn bridge(line: &mut Line, step: u32) {
    let most = SAMPLED_AT_LEAST_EVERY / step;
    let mut value = None;
    let mut left = 0;
    for place in line.iter_mut().rev() {
        if place.is_some() {
            (value, left) = (*place, most);
        } else if left > 0 {
            (*place, left) = (value, left - 1);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::history::Sample;

    /// Two days: the load is the hour, and ten operations end in a second.
    fn two_days() -> (History, u32) {
        let mut history = History::default();
        let begin = 1_000_000_800;
        for second in (0..48 * 3_600).step_by(5) {
            let mut sample = Sample { at: begin + second, ..Sample::default() };
            sample.values.write(Series::Load, Some(f64::from(second / 3_600)));
            sample.operations.add(1_000_000, 50);
            history.push(&sample);
        }
        (history, begin + 48 * 3_600)
    }

    #[test]
    fn a_range_is_as_fine_as_its_age_allows() {
        let (_, now) = two_days();
        let steps = [(600, 600), (3_600, 600), (7_200, 360), (86_400, 600), (86_400, 10_000)];
        let ranges = steps.map(|(age, points)| (points, Range::of(now - age, now, points, now)));
        assert_eq!(ranges.map(|(_, range)| range.step), [2, 10, 30, 180, 60]);
        assert!(ranges.iter().all(|(points, range)| range.steps <= *points), "{ranges:?}");
    }

    #[test]
    fn one_point_holds_the_whole_range() {
        let (_, now) = two_days();
        for age in [0, 60, 61, 3_607, 86_400] {
            let range = Range::of(now - age, now, 1, now);
            assert_eq!([range.index(now - age), range.index(now)], [Some(0); 2], "{range:?}");
            assert_eq!(range.steps, 1);
        }
    }

    #[test]
    fn a_line_joins_all_resolutions() {
        let (history, now) = two_days();
        let range = Range::of(now - 48 * 3_600, now - 1, 48, now);
        assert_eq!(range.step, 3_600);
        let line = history.line_of(Series::Load, Aggregate::Max, &range);
        let hours: Vec<f64> = line.into_iter().flatten().collect();
        assert!(hours.windows(2).all(|pair| pair[0] <= pair[1]), "{hours:?}");
        assert_eq!(hours.last(), Some(&47.0));
        let counted: u64 = history.timings(&range).iter().map(|(runs, _)| runs.count()).sum();
        let all = 48 * 3_600 * 10;
        assert!((all - 1_400..=all).contains(&counted), "{counted} of {all}: none twice");
        let unknown = history.line_of(Series::Actors, Aggregate::Mean, &range);
        assert!(unknown.iter().all(Option::is_none));
    }

    #[test]
    fn the_last_seconds_are_there_at_once() {
        let (history, now) = two_days();
        let range = Range::of(now - 86_400, now, 10_000, now);
        let line = history.line_of(Series::Load, Aggregate::Mean, &range);
        let last = line.iter().rposition(Option::is_some).unwrap();
        assert!(range.from + u32::try_from(last).unwrap() * range.step >= now - 60);
    }
}
