//! Measures a node: the machine, the runtime, the actors, the operations and the paths to other nodes.

use std::time::Duration;

use arsenal_core::telemetry::OperationReading;
use arsenal_health::{
    history::Sample,
    series::{Values, open::Series},
    timings::Timings,
};
use tokio::{
    runtime::{Handle, RuntimeMetrics},
    time::Instant,
};

use super::{Thresholds, machine::as_f64};
use crate::node::Node;

/// The source of the measurements of actors and of other nodes.
pub trait Probe: Send + Sync + 'static {
    /// Receives the thresholds that apply from now on. Called before each measurement.
    fn use_thresholds(&self, thresholds: &Thresholds);

    /// Writes the series that the probe measures to `values`, and returns the probe's counters.
    fn read(&self, values: &mut Values) -> Totals;

    /// Returns true if the number of entities keeps rising, which explains a rise of the tasks and of the memory.
    fn are_entities_growing(&self) -> bool {
        false
    }

    /// Returns the runtime of the actors, if it is known.
    fn runtime(&self) -> Option<Handle> {
        Some(Handle::current())
    }

    /// Returns the time for which tasks wait in the runtime of the actors. `late` is the delay with
    /// which the measuring task itself has run.
    fn runtime_delay(&self, late: Duration) -> Option<Duration> {
        Some(late)
    }
}

/// The counters of a [`Probe`]. They only grow, and the sampler derives rates from them.
#[derive(Clone, Copy, Debug, Default)]
pub struct Totals {
    /// The durations of message handlers.
    pub handlers: Timings,
    /// Number of handled messages.
    pub messages: u64,
    /// Number of actors that failed.
    pub failures: u64,
    /// Number of actors that were restarted.
    pub restarts: u64,
    /// Number of frames that were sent to other nodes.
    pub frames: u64,
}

/// Takes the samples of a node. Rates cover the time since the previous sample, so the first sample
/// has no rates.
pub(super) struct Sampler<'a> {
    node: &'a Node,
    probe: &'a dyn Probe,
    /// The time and the counters of the previous sample.
    previous: Option<(Instant, Counters)>,
}

/// All counters of a node at one instant.
#[derive(Clone, Copy, Debug, Default)]
struct Counters {
    /// The durations of operations.
    operations: Timings,
    /// Number of operations that have ended.
    runs: u64,
    /// Number of operations that have failed for a reason other than their caller.
    faults: u64,
    probed: Totals,
    /// The time for which a thread of the runtime was busy, on average.
    busy: Duration,
}

impl<'a> Sampler<'a> {
    pub(super) fn new(node: &'a Node, probe: &'a dyn Probe) -> Self {
        Self { node, probe, previous: None }
    }

    /// Takes a sample.
    ///
    /// `machine` has the measurements of the machine; it is `None` for a simulated node. `late` is
    /// the time by which this task ran later than planned.
    pub(super) fn sample(
        &mut self,
        operations: &[OperationReading],
        machine: Option<Values>,
        late: Duration,
    ) -> Sample {
        let now = Instant::now();
        let mut values = machine.unwrap_or_default();
        let runtime = self.probe.runtime().map(|runtime| runtime.metrics());
        let counters = Counters::read(self.probe.read(&mut values), operations, runtime.as_ref());
        let delay = self.probe.runtime_delay(late);
        values.write(Series::RuntimeDelayMs, delay.map(|delay| delay.as_secs_f64() * 1e3));
        let mut sample = Sample { at: second(self.node), ..Sample::default() };
        if let Some((previous_at, before)) = self.previous.replace((now, counters)) {
            let seconds = now.saturating_duration_since(previous_at).as_secs_f64().max(0.001);
            sample.operations = counters.operations - before.operations;
            sample.handlers = counters.probed.handlers - before.probed.handlers;
            write_rates(&before, &counters, seconds, &mut values);
            values.write(Series::OperationP99Ms, sample.operations.quantile_ms(0.99));
            values.write(Series::HandlerP99Ms, sample.handlers.quantile_ms(0.99));
        }
        // A simulated node has no machine, and reports no load of the runtime either.
        if let Some(runtime) = runtime.filter(|_| machine.is_some()) {
            let queue = runtime.global_queue_depth();
            values.write(Series::RuntimeQueue, Some(as_f64(queue as u64)));
            values.write(Series::RuntimeTasks, Some(as_f64(runtime.num_alive_tasks() as u64)));
        } else {
            values.write(Series::RuntimeBusyPercent, None);
        }
        Sample { values, ..sample }
    }
}

impl Counters {
    /// Adds the counters of the operations and of the runtime to the counters of the probe.
    fn read(
        probed: Totals,
        operations: &[OperationReading],
        runtime: Option<&RuntimeMetrics>,
    ) -> Self {
        let mut counters = Self { probed, ..Self::default() };
        for OperationReading { spec, runs, faults, durations, .. } in operations {
            counters.runs += runs;
            counters.faults += faults;
            // Operations that take long on purpose, such as the recording of a profile, would
            // distort the percentile.
            let is_long_internal = spec.is_internal && spec.timeout > Duration::from_secs(60);
            if spec.is_long() || is_long_internal {
                continue;
            }
            for (bound, count) in durations {
                // A little below the bound, which belongs to the bucket.
                let nanos = u64::try_from(bound.as_nanos()).unwrap_or(u64::MAX);
                counters.operations.add(nanos.saturating_sub(1), *count);
            }
        }
        counters.busy = runtime.map_or_default(mean_busy_time);
        counters
    }
}

/// Returns the time for which the worker threads of a runtime have been busy, on average.
fn mean_busy_time(metrics: &RuntimeMetrics) -> Duration {
    let workers = metrics.num_workers();
    let total: Duration =
        (0..workers).map(|worker| metrics.worker_total_busy_duration(worker)).sum();
    total / u32::try_from(workers).unwrap_or(1).max(1)
}

/// Writes the rates at which the counters have grown in the last `seconds`.
fn write_rates(before: &Counters, now: &Counters, seconds: f64, values: &mut Values) {
    let per_second = |now: u64, before: u64| Some(as_f64(now.saturating_sub(before)) / seconds);
    values.write(Series::OperationsPerS, per_second(now.runs, before.runs));
    values.write(Series::OperationErrorsPerS, per_second(now.faults, before.faults));
    values.write(Series::MessagesPerS, per_second(now.probed.messages, before.probed.messages));
    values.write(Series::FailuresPerS, per_second(now.probed.failures, before.probed.failures));
    values.write(Series::RestartsPerS, per_second(now.probed.restarts, before.probed.restarts));
    values.write(Series::FramesPerS, per_second(now.probed.frames, before.probed.frames));
    let busy = now.busy.saturating_sub(before.busy).as_secs_f64() / seconds;
    values.write(Series::RuntimeBusyPercent, Some((100.0 * busy).min(100.0)));
}

/// Returns the seconds since 1970, by the clock of the node.
pub(super) fn second(node: &Node) -> u32 {
    u32::try_from(node.clock().millis() / 1000).unwrap_or_default()
}
