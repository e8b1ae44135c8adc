//! The counters of the operations of a node, for parts of the node that judge them.

use std::{sync::atomic::Ordering, time::Duration};

use super::histogram::HistogramValues;
use crate::{context::NodeParts, spec::OperationSpec};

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
            let durations = durations.filter(|(_, count)| *count > 0).collect();
            OperationReading {
                spec,
                runs: count,
                faults: metrics.invocations.faults(spec),
                slow: metrics.slow.load(Ordering::Relaxed),
                durations,
            }
        })
        .collect()
}
