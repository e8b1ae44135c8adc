//! Combines the histories of several nodes into the history of the cluster. Pure.

use std::collections::BTreeMap;

use arsenal_core::{
    answer::{self, Shortfall, columns},
    lean::CollectInserting as _,
    name::NodeName,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{Line, NodeHistory, Range, Series, Timings, Together, Unit, rounded, time_of};

/// Series over a time range, in equal steps.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct MeasurementHistory {
    /// The beginning of the first step (RFC 3339).
    #[schemars(transform = answer::Unit::Time)]
    pub from: String,
    /// The beginning of the first step, in ms since 1970.
    #[schemars(transform = answer::Unit::EpochMilliseconds)]
    pub from_ms: i64,
    /// Length of a step in seconds.
    pub step_s: u32,
    /// The requested series.
    pub series: Vec<SeriesHistory>,
    /// Nodes that did not answer.
    #[schemars(transform = Shortfall::Unanswered)]
    pub missing: Vec<NodeName>,
}

/// A series of all nodes over a time range.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["name", "unit", "Values=all"]))]
#[non_exhaustive]
pub struct SeriesHistory {
    /// The series.
    pub name: Series,
    /// The unit of its values.
    pub unit: Unit,
    /// For each node, one value for each step; `null` where it is not known.
    pub nodes: BTreeMap<NodeName, Line>,
    /// The values of all nodes together: their sum, or their average for shares and times. A percentile is computed
    /// from the durations of all nodes, and is not an average.
    pub all: Line,
}

impl MeasurementHistory {
    /// Combines the histories that nodes have returned for these series and this range.
    #[doc(hidden)]
    pub fn merged(
        series: &[Series],
        range: &Range,
        histories: &BTreeMap<NodeName, NodeHistory>,
        missing: Vec<NodeName>,
    ) -> Self {
        let numbered = series.iter().enumerate();
        Self {
            from: time_of(range.from),
            from_ms: i64::from(range.from) * 1000,
            step_s: range.step,
            series: numbered
                .map(|(index, series)| merge(index, *series, range, histories))
                .collect(),
            missing,
        }
    }
}

/// Combines the lines of all nodes for one series. `index` is the position of the series in the
/// request, and so in the lines of each node.
fn merge(
    index: usize,
    series: Series,
    range: &Range,
    histories: &BTreeMap<NodeName, NodeHistory>,
) -> SeriesHistory {
    let line = |history: &NodeHistory| history.lines.get(index).cloned().unwrap_or_default();
    let nodes: BTreeMap<NodeName, Line> =
        histories.iter().map(|(node, history)| (node.clone(), line(history))).collect_inserting();
    let steps = 0..range.steps as usize;
    // Percentiles cannot be averaged, so they are computed again from the durations of all nodes.
    let all: Line = if series == Series::OperationP99Ms {
        steps.map(|step| p99(histories, step, |history| &history.operations)).collect()
    } else if series == Series::HandlerP99Ms {
        steps.map(|step| p99(histories, step, |history| &history.handlers)).collect()
    } else {
        steps.map(|step| together(series, &nodes, step)).collect()
    };
    let all = all.into_iter().map(|value: Option<f64>| value.map(rounded)).collect();
    SeriesHistory { name: series, unit: series.unit(), nodes, all }
}

/// Returns the sum or the mean of the nodes' values at one step; `None` if no node has a value.
fn together(series: Series, nodes: &BTreeMap<NodeName, Line>, step: usize) -> Option<f64> {
    let values: Vec<f64> = nodes.values().filter_map(|line| *line.get(step)?).collect();
    let count = u32::try_from(values.len()).ok().filter(|count| *count > 0)?;
    let sum: f64 = values.iter().sum();
    Some(match series.together() {
        Together::Sum => sum,
        Together::Mean => sum / f64::from(count),
    })
}

/// Returns the 99th percentile of the durations of all nodes at one step.
fn p99(
    histories: &BTreeMap<NodeName, NodeHistory>,
    step: usize,
    timings_of: impl Fn(&NodeHistory) -> &Vec<Timings>,
) -> Option<f64> {
    let mut all = Timings::default();
    for timings in histories.values().filter_map(|history| timings_of(history).get(step)) {
        all += *timings;
    }
    all.quantile_ms(0.99)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_percentile_of_all_nodes_is_no_average() {
        let node = |millis: u64, times: u64| {
            let mut timings = Timings::default();
            timings.add(millis * 1_000_000, times);
            let lines = vec![vec![timings.quantile_ms(0.99)], vec![Some(2.0)]];
            NodeHistory { lines, operations: vec![timings], handlers: Vec::new() }
        };
        let histories = [("a", node(1, 990)), ("b", node(900, 5))];
        let histories = histories.map(|(name, history)| (name.parse().unwrap(), history)).into();
        let range = Range { from: 0, step: 1, steps: 1 };
        let all = merge(0, Series::OperationP99Ms, &range, &histories).all;
        assert!(all[0].is_some_and(|ms| ms < 2.0), "{all:?}: one of 200 was slow");
        assert_eq!(merge(1, Series::Actors, &range, &histories).all, [Some(4.0)]);
        assert_eq!(merge(1, Series::CpuPercent, &range, &histories).all, [Some(2.0)]);
    }
}
