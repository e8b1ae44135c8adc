//! The component that measures a node.

use std::{
    collections::BTreeMap,
    io,
    mem::take,
    path::PathBuf,
    sync::{Arc, Mutex, MutexGuard, OnceLock, Weak},
    time::Duration,
};

use arsenal_core::{
    answer::FanOut,
    context::NodeContext,
    error::{Code, OperationError, Violation, ViolationPlace},
    locks::IgnorePoison as _,
};
use arsenal_health::{
    history::{History, Summary},
    series::{Series, Values},
    timings::Timings,
};
use futures_util::future::join;
use serde_json::json;
use tokio::{
    sync::Notify,
    time::{Instant, sleep, timeout_at},
};

use super::{
    MeasuredTroubles, Moment, SamplingRate, TopBy,
    clocks::Clocks,
    deviations::{Deviations, durations, p99},
    history_file::HistoryFile,
    machine::Machine,
    operations::OperationWatch,
    pace::Pace,
    resources::short_resources,
    rewind::Rewind,
    sampling::{Sampler, read_operations, second},
    time_of,
};
use crate::{
    component::{Component, ComponentError, ComponentNode},
    faults::Faults,
    findings::share,
    node::{NodeRuntime, RuntimeExt as _},
    process::{Health, ProcessQuery, SortKey},
};

/// The time for which the component reports that it has replaced a damaged history.
const DAMAGE_SHOWN_FOR: Duration = Duration::from_hours(1);

/// The interval at which summaries are written to disk.
const WRITE_EVERY: Duration = Duration::from_secs(30);

/// The shortest interval between two remembered moments.
const REMEMBER_EVERY: Duration = Duration::from_secs(10);

/// The time by which the clock of a caller may be ahead, in ms.
const AHEAD_MAX_MS: i64 = 60_000;

/// The longest interval. A look also takes long if another node does not answer, and just then it matters.
const REMEMBER_EVERY_MAX: Duration = Duration::from_secs(30);

/// The pause after a moment was taken, as a multiple of the time that this took.
const PAUSE_PER_MOMENT: u32 = 200;

/// Number of actors in each remembered list.
const TOP: u32 = 10;

/// The series that nodes compare with each other.
const COMPARED: [Series; 7] = [
    Series::CpuPercent,
    Series::MemoryBytes,
    Series::MailboxMessages,
    Series::OperationP99Ms,
    Series::HandlerP99Ms,
    Series::RuntimeDelayMs,
    Series::RoundTripMs,
];

/// The time over which the compared averages go, in seconds.
const COMPARED_OVER: u32 = 60;

/// The time over which an average is that of now, in seconds.
const COMPARED_NOW: u32 = 10;

/// The measurements of a node.
#[derive(Debug, Default)]
pub(crate) struct HealthMonitor {
    folder: Option<PathBuf>,
    state: Mutex<State>,
    pace: Mutex<Pace>,
    /// Woken when somebody begins to watch.
    watched: Notify,
    /// `None` if the node has no folder.
    file: Option<Arc<Mutex<HistoryFile>>>,
    pub(super) clocks: Clocks,
    rewind: Mutex<Rewind>,
    runtime: OnceLock<Weak<NodeRuntime>>,
}

#[derive(Debug, Default)]
pub(super) struct State {
    pub(super) history: History,
    operations: OperationWatch,
    deviations: Deviations,
    /// The reason for which the history is not written.
    disk_error: Option<String>,
    /// The last damage of the file, and the time at which it was found.
    damage: Option<(String, Instant)>,
    /// Summaries of ten seconds and of a minute that are not written yet.
    unwritten: (Vec<Summary>, Vec<Summary>),
}

impl HealthMonitor {
    /// Creates the monitor. It keeps the history in a folder, if there is one.
    pub(crate) fn new(folder: Option<PathBuf>) -> Self {
        let file = folder.as_deref().map(|folder| Arc::new(Mutex::new(HistoryFile::new(folder))));
        Self { folder, file, ..Self::default() }
    }

    pub(super) fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().ignore_poison()
    }

    fn pace(&self) -> MutexGuard<'_, Pace> {
        self.pace.lock().ignore_poison()
    }

    /// Returns how often the node measures itself.
    pub(crate) fn rate(&self) -> SamplingRate {
        self.pace().rate(Instant::now())
    }

    /// Measures the node often for a while, because somebody watches.
    pub(crate) fn watch(&self) {
        self.pace().watched_at = Some(Instant::now());
        self.watched.notify_one();
    }

    /// Measures the node often as long as something is wrong.
    pub(crate) fn set_trouble(&self, has_trouble: bool) {
        self.pace().has_trouble = has_trouble;
    }

    /// Returns a text that was stored under a name.
    pub(crate) fn note(&self, name: &str) -> Option<String> {
        self.file.as_ref()?.lock().ignore_poison().note(name)
    }

    /// Works on the file of the history, and records its state. Returns `None` after an error, and without a file.
    async fn with_file<T: Send + 'static>(
        &self,
        runtime: &NodeRuntime,
        work: impl FnOnce(&mut HistoryFile) -> io::Result<T> + Send + 'static,
    ) -> Option<T> {
        let file = Arc::clone(self.file.as_ref()?);
        let done = runtime.run_blocking(move || {
            let mut file = file.lock().ignore_poison();
            (work(&mut file), file.damage.take())
        });
        let (done, damage) = match done.await {
            Ok(done) => done,
            Err(error) => (Err(io::Error::other(error.to_string())), None),
        };
        if let Some(damage) = damage {
            tracing::error!("{damage}");
            self.state().damage = Some((damage, Instant::now()));
        }
        if let Err(error) = &done {
            tracing::error!(%error, "the history of measurements was not written");
        }
        self.state().disk_error = done.as_ref().err().map(ToString::to_string);
        done.ok()
    }

    /// Takes one sample. Returns the summaries that are to be written.
    fn sample(
        &self,
        ComponentNode { runtime, parts }: &ComponentNode,
        sampler: &mut Sampler,
        machine: Option<Values>,
        late: Duration,
    ) -> (Option<Summary>, Option<Summary>) {
        let (readings, now) = (read_operations(parts), Instant::now());
        let sample = sampler.sample(runtime, &readings, machine, late);
        let mut state = self.state();
        state.operations.note(&readings, now);
        let completed = state.history.push(&sample);
        if let Some(ten) = &completed.ten {
            state.deviations.push(ten, now);
        }
        (completed.ten, completed.minute)
    }
}

impl Component for HealthMonitor {
    fn name(&self) -> &'static str {
        "health"
    }

    fn needs(&self) -> &'static [&'static str] {
        &["refresh"]
    }

    async fn start(&self, node: &ComponentNode) -> Result<(), ComponentError> {
        // A restart of the component keeps the history in memory.
        if self.runtime.set(Arc::downgrade(&node.runtime)).is_ok() {
            let now = second(&node.runtime);
            if let Some((tens, minutes)) =
                self.with_file(&node.runtime, move |file| file.read(now)).await
            {
                self.state().history.restore(tens, minutes);
            }
        }
        Ok(())
    }

    async fn run(&self, node: &ComponentNode) -> Result<(), ComponentError> {
        join(self.measure(node), self.remember(node)).await;
        Ok(())
    }

    async fn stop(&self) {
        if let Some(runtime) = self.runtime.get().and_then(Weak::upgrade) {
            self.write(&runtime).await;
        }
    }

    fn health(&self) -> Health {
        let state = self.state();
        match (&state.disk_error, &state.damage) {
            (Some(error), _) => Health::warning(format!("the history is not written: {error}")),
            (None, Some((damage, at))) if at.elapsed() < DAMAGE_SHOWN_FOR => {
                Health::warning(damage.clone())
            }
            (None, _) => Health::ok(),
        }
    }
}

impl HealthMonitor {
    /// Measures the node until it ends.
    #[expect(clippy::infinite_loop, reason = "ended with the component")]
    async fn measure(&self, node: &ComponentNode) {
        let runtime = &node.runtime;
        let is_simulated = runtime.processes().is_shared();
        let mut machine = (!is_simulated).then(|| Machine::new(self.folder.clone()));
        let mut sampler = Sampler::default();
        let (mut written_at, mut due) = (Instant::now(), Instant::now());
        loop {
            if timeout_at(due, self.watched.notified()).await.is_ok() {
                due = due.min(Instant::now() + self.rate().every());
                continue;
            }
            let now = Instant::now();
            let late = now.saturating_duration_since(due);
            runtime.processes().set_thresholds(runtime.thresholds().of_processes());
            let mut read = None;
            if let Some(mut used) = machine.take() {
                let done = runtime.run_blocking(move || (used.read(), used)).await;
                // An error means that the node is about to end.
                (read, machine) = done.ok().unzip();
            }
            let (ten, minute) = self.sample(node, &mut sampler, read, late);
            due = now + self.rate().every();
            if self.file.is_none() {
                continue;
            }
            self.state().unwritten.0.extend(ten);
            self.state().unwritten.1.extend(minute);
            if written_at.elapsed() >= WRITE_EVERY {
                written_at = now;
                self.write(runtime).await;
            }
        }
    }

    /// Writes what is new in the history.
    async fn write(&self, runtime: &NodeRuntime) {
        let (tens, minutes) = take(&mut self.state().unwritten);
        self.with_file(runtime, move |file| file.write(tens, minutes)).await;
    }

    /// Remembers what the node sees of the cluster, until the node ends. This takes a small part of the time,
    /// however many actors there are.
    #[expect(clippy::infinite_loop, reason = "ended with the component")]
    async fn remember(&self, node: &ComponentNode) {
        loop {
            let begun = Instant::now();
            let context = node.parts.own_context(REMEMBER_EVERY);
            if let Ok(moment) = moment(&context).await {
                let packed = node.runtime.run_blocking(move || moment.pack()).await;
                if let Ok(packed) = packed {
                    self.rewind().push(node.runtime.clock().millis(), packed);
                }
            }
            let pause =
                (begun.elapsed() * PAUSE_PER_MOMENT).clamp(REMEMBER_EVERY, REMEMBER_EVERY_MAX);
            sleep(pause).await;
        }
    }

    fn rewind(&self) -> MutexGuard<'_, Rewind> {
        self.rewind.lock().ignore_poison()
    }
}

impl NodeRuntime {
    /// Stores a text under a name, so that it outlives a restart of the node.
    pub(crate) async fn keep_note(&self, name: &'static str, text: String) {
        self.health_monitor().with_file(self, move |file| file.set_note(name, text)).await;
    }

    /// Returns what this node saw at a moment of the last 15 minutes (RFC 3339).
    ///
    /// # Errors
    ///
    /// `invalid_input` if it is no time, and `gone` if the node does not remember it.
    pub fn moment(&self, at: &str) -> Result<Moment, OperationError> {
        let ms = super::read_time("at", at)?;
        if ms > self.clock().millis() + AHEAD_MAX_MS {
            let violation = Violation::of(ViolationPlace::Query, "at", "must not be in the future");
            return Err(OperationError::invalid_input([violation]));
        }
        let rewind = self.health_monitor().rewind();
        let packed = rewind.at(ms);
        let first = rewind.since();
        drop(rewind);
        packed.and_then(|packed| Moment::unpack(&packed)).ok_or_else(|| {
            let first = first.and_then(|first| u32::try_from(first / 1000).ok());
            let since = first.map_or_else(
                || String::from("it has just started"),
                |first| format!("it remembers the time since {}", time_of(first)),
            );
            let node = &self.me().id.name;
            OperationError::new(Code::Gone, format!("node `{node}` does not know: {since}"))
        })
    }

    pub(crate) fn health_monitor(&self) -> &Arc<HealthMonitor> {
        self.part()
    }

    /// Returns the reason for which this node cannot write to its data directory.
    pub fn disk_error(&self) -> Option<String> {
        self.health_monitor().state().disk_error.clone()
    }

    /// Measures this node often as long as something is wrong.
    pub(crate) fn set_trouble(&self, has_trouble: bool) {
        self.health_monitor().set_trouble(has_trouble);
    }

    /// Returns what is wrong in the measurements of this node.
    pub fn measured_troubles(&self) -> MeasuredTroubles {
        let (monitor, thresholds, now) = (self.health_monitor(), self.thresholds(), Instant::now());
        let mut state = monitor.state();
        let operations = state.operations.troubles(&thresholds, now);
        MeasuredTroubles {
            resources: short_resources(&state.history, &thresholds),
            operations,
            deviations: state.deviations.current(now),
            levels: levels(&state.history),
        }
    }
}

/// Returns what a node sees now.
async fn moment(context: &NodeContext) -> Result<Moment, OperationError> {
    let runtime = context.runtime()?;
    let share = share(context).await?;
    let mut top = Vec::new();
    for (by, sort) in [(TopBy::MailboxDepth, SortKey::MailboxDepth), (TopBy::Busy, SortKey::Busy)] {
        let query = ProcessQuery { sort: Some(sort), limit: TOP, ..ProcessQuery::default() };
        top.push((by, runtime.processes().rank(query).await?));
    }
    let mut facts = runtime.own_cluster_facts();
    if !facts.partitions.pairs.is_empty() {
        let faults = context.invoke::<FanOut<Faults>>("fault.list", &json!({})).await;
        facts.faults = faults.map(|faults| faults.data.faults).unwrap_or_default();
    }
    Ok(Moment { topology: runtime.topology(), facts, share, top })
}

/// Returns the averages of the last minute, or of the last seconds if these are lower: what is over counts no more.
fn levels(history: &History) -> BTreeMap<String, f64> {
    let last = history.last().map_or(0, |last| last.at);
    let samples = || history.samples_since(last.saturating_sub(COMPARED_OVER));
    let (mut operations, mut handlers) = (Timings::default(), Timings::default());
    for sample in samples() {
        operations += sample.operations;
        handlers += sample.handlers;
    }
    let mean_over = |series: Series, time: u32| {
        let values = history.samples_since(last.saturating_sub(time));
        let values = values.filter_map(|one| one.values.get(series));
        let (sum, count) =
            values.fold((0.0, 0_u32), |(sum, count), value| (sum + value, count + 1));
        (count > 0).then(|| sum / f64::from(count))
    };
    let mean = |series: Series| {
        Some(mean_over(series, COMPARED_OVER)?.min(mean_over(series, COMPARED_NOW)?))
    };
    let level = |series: Series| {
        let durations = durations(series, operations, handlers);
        let level = durations.map_or_else(|| mean(series), p99);
        Some((series.as_str().to_owned(), level?))
    };
    COMPARED.into_iter().filter_map(level).collect()
}
