//! The counters of the operations of a node, for parts of the node that judge them.

use std::{sync::atomic::Ordering, time::Duration};

use super::histogram::HistogramValues;
use crate::{context::NodeParts, spec::OperationSpec};

/// The operation that takes as long as its caller chooses to wait, so that its durations say nothing about the node.
const FOLLOWING_A_RUN: &str = "operation.inspect_run";

/// The counters of an operation since the start of the node.
#[derive(Clone, Debug)]
pub struct OperationReading {
    /// The operation.
    pub spec: &'static OperationSpec,
    /// Number of runs that ended on this node.
    pub runs: u64,
    /// Number of invocations that failed for a reason that no caller can mend: internal errors, passed deadlines,
    /// and errors of the program with a status of 500 or above.
    pub faults: u64,
    /// Number of runs that took longer than half of the time limit.
    pub slow: u64,
    /// Upper bounds of durations, each with the number of runs up to it that were longer than the bound before.
    pub durations: Vec<(Duration, u64)>,
}

/// Reads the counters of all operations that have run on a node.
pub fn readings(node: &NodeParts) -> Vec<OperationReading> {
    let operations = node.registry.operations().iter();
    let metrics = operations.filter_map(|spec| Some((*spec, &node.operations.get(spec)?.metrics)));
    let has_run = metrics.filter(|(_, metrics)| !metrics.durations.is_empty());
    has_run
        .map(|(spec, metrics)| {
            let HistogramValues { buckets, count, .. } = metrics.durations.values();
            let mut below = 0;
            let durations = buckets.iter().map(|(bound, up_to)| {
                let bound = if bound.is_finite() { *bound } else { 60.0 };
                let count = up_to - below;
                below = *up_to;
                (Duration::from_secs_f64(bound), count)
            });
            let is_timed = spec.name != FOLLOWING_A_RUN;
            let durations = durations.filter(|(_, count)| is_timed && *count > 0).collect();
            OperationReading {
                spec,
                runs: count,
                faults: metrics.invocations.faults(spec),
                slow: if is_timed { metrics.slow.load(Ordering::Relaxed) } else { 0 },
                durations,
            }
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::{registry::Registry, samples, spec::Registration, testing};

    #[tokio::test]
    async fn following_a_run_is_counted_but_not_timed() {
        let names = [FOLLOWING_A_RUN, "operation.list_runs"];
        let registered = inventory::iter::<Registration>().map(|entry| entry.spec);
        let specs = registered.filter(|spec| names.contains(&spec.name)).collect();
        let node = samples::node_of(Registry::from_specs(specs).unwrap());
        for (name, input) in names.into_iter().zip([json!({ "id": "none" }), json!({})]) {
            let _outcome =
                testing::on_node(&node, || testing::node().request::<Value>(name, input)).await;
        }
        let readings = readings(&node);
        let counts_of = |name: &str| {
            let reading = readings.iter().find(|reading| reading.spec.name == name).unwrap();
            (reading.runs, reading.durations.len())
        };
        assert_eq!(names.map(counts_of), [(1, 0), (1, 1)]);
    }
}
