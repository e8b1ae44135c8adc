//! Measures a node, and keeps the history of its measurements.

use std::{
    collections::BTreeMap,
    fmt, io,
    mem::take,
    path::PathBuf,
    sync::{Arc, Mutex, MutexGuard, OnceLock},
    time::Duration,
};

use arsenal_core::{
    context::{NodeContext, NodeParts},
    error::OperationError,
    health::Health,
    lean::{CollectInserting as _, ThreadSafe},
    locks::IgnorePoison as _,
    telemetry::{Exposition, Kind, MetricsSource, readings},
};
use arsenal_health::{
    history::{History, Summary},
    series::{Values, open::Series},
    timings::Timings,
};
use tokio::{
    runtime::Handle,
    sync::Notify,
    time::{Instant, timeout_at},
};

use super::{
    MeasuredTroubles, Probe, Resource, SamplingRate, ThresholdSetting,
    deviations::{Deviations, durations, p99},
    growth::{GrowingResource, GrowthWatch},
    history_file::HistoryFile,
    machine::Machine,
    open_files,
    operations::OperationWatch,
    pace::Pace,
    process_metrics,
    resources::short_resources,
    sampling::{Sampler, second},
};
use crate::node::{Node, service};

/// The time for which the component reports that it has replaced a damaged history.
const DAMAGE_SHOWN_FOR: Duration = Duration::from_secs(3_600);

/// The interval at which summaries are written to disk.
const WRITE_EVERY: Duration = Duration::from_secs(30);

/// The time over which the compared averages go, in seconds.
const COMPARED_OVER: u32 = 60;

/// The time over which an average counts as the present value, in seconds.
const COMPARED_NOW: u32 = 10;

/// The measurements of a node.
#[derive(ThreadSafe)]
pub struct Monitor {
    pub(crate) node: Arc<Node>,
    probe: Arc<dyn Probe>,
    folder: Option<PathBuf>,
    /// The thresholds from the settings of the program.
    pub(super) configured_thresholds: OnceLock<Vec<ThresholdSetting>>,
    /// The runtime of the actors. The probe knows it only on that runtime, and a scrape may run on another one.
    runtime: OnceLock<Option<Handle>>,
    state: Mutex<State>,
    pace: Mutex<Pace>,
    /// Woken when a client begins to watch the measurements.
    watched: Notify,
    /// `None` if the node has no folder.
    file: Option<Arc<Mutex<HistoryFile>>>,
    /// Set once the history of earlier runs was read.
    restored: OnceLock<()>,
}

#[derive(Debug, Default)]
pub(super) struct State {
    pub(super) history: History,
    operations: OperationWatch,
    deviations: Deviations,
    growth: GrowthWatch,
    /// The reason for which the history is not written.
    disk_error: Option<String>,
    /// The last damage of the file, and the time at which it was found.
    damage: Option<(String, Instant)>,
    /// Summaries of ten seconds and of a minute that are not written yet.
    unwritten: (Vec<Summary>, Vec<Summary>),
}

impl Monitor {
    /// Creates the monitor. It keeps the history in a folder, if there is one.
    pub fn new(node: Arc<Node>, probe: Arc<dyn Probe>, folder: Option<PathBuf>) -> Self {
        let file = folder.as_deref().and_then(HistoryFile::inside).map(Mutex::new).map(Arc::new);
        Self {
            node,
            probe,
            folder,
            configured_thresholds: OnceLock::new(),
            runtime: OnceLock::new(),
            state: Mutex::default(),
            pace: Mutex::default(),
            watched: Notify::new(),
            file,
            restored: OnceLock::new(),
        }
    }

    /// Returns the monitor of the node that runs an operation.
    pub fn of(context: &NodeContext) -> Result<&Arc<Self>, OperationError> {
        service(context)
    }

    pub(super) fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().ignore_poison()
    }

    fn pace(&self) -> MutexGuard<'_, Pace> {
        self.pace.lock().ignore_poison()
    }

    /// Gives the current thresholds to the parts that judge actors.
    pub(super) fn apply_thresholds(&self) {
        self.probe.use_thresholds(&self.thresholds());
    }

    /// Returns how often the node measures itself.
    pub(crate) fn rate(&self) -> SamplingRate {
        self.pace().rate(Instant::now())
    }

    /// Measures the node at the full rate for a while, because a client watches.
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
        work: impl FnOnce(&mut HistoryFile) -> io::Result<T> + Send + 'static,
    ) -> Option<T> {
        let file = Arc::clone(self.file.as_ref()?);
        let done = self.node.run_blocking(move || {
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
        parts: &NodeParts,
        sampler: &mut Sampler<'_>,
        machine: Option<Values>,
        late: Duration,
    ) -> (Option<Summary>, Option<Summary>) {
        let readings = readings(parts);
        let now = Instant::now();
        let sample = sampler.sample(&readings, machine, late);
        let mut state = self.state();
        state.operations.note(&readings, now);
        state.growth.push(&sample.values, now);
        let completed = state.history.push(&sample);
        if let Some(ten) = &completed.ten {
            state.deviations.push(ten, now);
        }
        (completed.ten, completed.minute)
    }

    /// Measures the node until it ends.
    #[expect(clippy::infinite_loop, reason = "ended with the component")]
    pub(crate) async fn measure(&self, parts: &NodeParts) {
        let mut machine = (!self.node.is_simulated()).then(|| Machine::new(self.folder.clone()));
        if !self.node.is_simulated() {
            self.runtime.get_or_init(|| self.probe.runtime());
        }
        let mut sampler = Sampler::new(&self.node, &*self.probe);
        let mut written_at = Instant::now();
        let mut due = Instant::now();
        loop {
            if timeout_at(due, self.watched.notified()).await.is_ok() {
                due = due.min(Instant::now() + self.rate().every());
                continue;
            }
            let now = Instant::now();
            let late = now.saturating_duration_since(due);
            self.apply_thresholds();
            let mut read = None;
            if let Some(mut used) = machine.take() {
                let done = self.node.run_blocking(move || (used.read(), used)).await;
                // An error means that the node is about to end.
                (read, machine) = done.ok().unzip();
            }
            let (ten, minute) = self.sample(parts, &mut sampler, read, late);
            due = now + self.rate().every();
            if self.file.is_none() {
                continue;
            }
            self.state().unwritten.0.extend(ten);
            self.state().unwritten.1.extend(minute);
            if written_at.elapsed() >= WRITE_EVERY {
                written_at = now;
                self.save().await;
            }
        }
    }

    /// Writes what is new in the history.
    pub(crate) async fn save(&self) {
        let (tens, minutes) = take(&mut self.state().unwritten);
        self.with_file(move |file| file.write(tens, minutes)).await;
    }

    /// Reads the history of earlier runs of the node, once: a restart of the component keeps the one in memory.
    pub(crate) async fn restore(&self) {
        let now = second(&self.node);
        if self.restored.set(()).is_ok()
            && let Some((tens, minutes)) = self.with_file(move |file| file.read(now)).await
        {
            self.state().history.restore(tens, minutes);
        }
    }

    /// Returns the health of the file of the history.
    pub(crate) fn health(&self) -> Health {
        let state = self.state();
        match (&state.disk_error, &state.damage) {
            (Some(error), _) => {
                Health::warning(format!("the history of measurements cannot be written: {error}"))
            }
            (None, Some((damage, at))) if at.elapsed() < DAMAGE_SHOWN_FOR => {
                Health::warning(damage.clone())
            }
            (None, _) => Health::ok(),
        }
    }

    /// Stores a text under a name, so that it outlives a restart of the node.
    pub(crate) async fn keep_note(&self, name: &'static str, text: String) {
        self.with_file(move |file| file.set_note(name, text)).await;
    }

    /// Returns the reason for which this node cannot write to its data directory.
    pub fn disk_error(&self) -> Option<String> {
        self.state().disk_error.clone()
    }

    /// Returns the resources of this node whose use only rises.
    pub(crate) async fn growing_resources(&self) -> Vec<GrowingResource> {
        let thresholds = self.thresholds();
        let mut growing = self.state().growth.current(&thresholds);
        if self.probe.are_entities_growing() {
            growing.retain(|resource| resource.series == Series::OpenFiles);
        }
        for resource in &mut growing {
            if resource.series == Series::OpenFiles {
                resource.source = self.node.run_blocking(open_files::describe).await.ok().flatten();
            }
        }
        growing
    }

    pub(crate) fn recovered_operations(&self) -> Vec<String> {
        self.state().operations.recovered()
    }

    /// Returns true if the memory of this node only rises, or is short.
    pub fn has_memory_trouble(&self) -> bool {
        let thresholds = self.thresholds();
        let state = self.state();
        state
            .growth
            .current(&thresholds)
            .iter()
            .any(|growing| growing.series == Series::MemoryBytes)
            || short_resources(&state.history, &thresholds)
                .iter()
                .any(|short| short.resource == Resource::Memory)
    }

    /// Returns what is wrong in the measurements of this node.
    pub fn measured_troubles(&self) -> MeasuredTroubles {
        let thresholds = self.thresholds();
        let now = Instant::now();
        let mut state = self.state();
        let operations = state.operations.troubles(&thresholds, now);
        MeasuredTroubles {
            resources: short_resources(&state.history, &thresholds),
            operations,
            deviations: state.deviations.current(now),
            levels: levels(&state.history),
        }
    }
}

/// Returns the averages of the last minute, or of the last seconds if these are lower: what is over counts no more.
fn levels(history: &History) -> BTreeMap<String, f64> {
    let last = history.last().map_or(0, |last| last.at);
    let samples = || history.samples_since(last.saturating_sub(COMPARED_OVER));
    let mut operations = Timings::default();
    let mut handlers = Timings::default();
    for sample in samples() {
        operations += sample.operations;
        handlers += sample.handlers;
    }
    let mean_over = |series: Series, time: u32| {
        let values = history.samples_since(last.saturating_sub(time));
        let values = values.filter_map(|one| one.values.read(series));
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
    Series::watched().filter_map(|(series, _)| level(series)).collect_inserting()
}

impl MetricsSource for Monitor {
    fn write(&self, text: &mut Exposition) {
        if !self.node.is_simulated() {
            process_metrics::write(text, self.runtime.get().and_then(Option::as_ref));
        }
        if let Some(free) = self.last_measured(Series::DiskFreeBytes) {
            let help = "Free space on the disk of the data directory.";
            text.family("arsenal_disk_free_bytes", Kind::Gauge, help).sample(&[], free);
        }
    }
}

impl fmt::Debug for Monitor {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Monitor").field("folder", &self.folder).finish_non_exhaustive()
    }
}
