//! The background tasks of a program. They start when its states are open, and end in order when it stops.
//!
//! A task that fails is started again, as a component of a node is: an error of a job that cleans up once an hour is no reason
//! to stop answering requests. Each failure is in the log and in the metrics.

mod metrics;
mod task;

use std::{
    error::Error,
    fmt,
    panic::AssertUnwindSafe,
    sync::{Arc, atomic::Ordering},
    time::Duration,
};

use arsenal_core::{
    context::NodeParts,
    error::ErrorChain,
    execution::panic_text,
    restarts::{Restarts, failures_in_a_row},
    telemetry::MetricsSource,
};
use futures_util::{FutureExt as _, future::BoxFuture};
use tokio::{
    sync::watch,
    task::JoinSet,
    time::{Instant, timeout},
};

use self::metrics::{TaskMetrics, TaskStatus};
pub use self::task::{Task, TaskOutcome};

/// Maximum time for one task to end after it was asked to. Its future is then dropped.
pub const TASK_STOP_MAX: Duration = Duration::from_secs(5);

/// The function of a task, with an outcome whose type is erased.
type Work =
    Box<dyn FnMut(Task) -> BoxFuture<'static, Result<(), Box<dyn Error + Send + Sync>>> + Send>;

/// The tasks of a program that has not started, in the order in which they were added.
#[derive(Default)]
pub struct PlannedTasks(Vec<PlannedTask>);

struct PlannedTask {
    status: Arc<TaskStatus>,
    work: Work,
}

/// The tasks of a program that serves. Dropping this value aborts them.
#[derive(Debug, Default)]
pub struct RunningTasks(Vec<RunningTask>);

#[derive(Debug)]
struct RunningTask {
    name: &'static str,
    stop: watch::Sender<bool>,
    /// Holds the one future of the task, and aborts it when dropped.
    future: JoinSet<()>,
}

impl PlannedTasks {
    pub(crate) fn add<F>(
        &mut self,
        name: &'static str,
        mut work: impl FnMut(Task) -> F + Send + 'static,
    ) where
        F: Future<Output: TaskOutcome> + Send + 'static,
    {
        let work: Work = Box::new(move |task| work(task).map(TaskOutcome::into_result).boxed());
        self.0.push(PlannedTask { status: Arc::new(TaskStatus::new(name)), work });
    }

    /// Returns the metrics of the tasks; `None` if there are no tasks.
    ///
    /// # Errors
    ///
    /// Two tasks have the same name.
    pub(crate) fn metrics(&self) -> anyhow::Result<Option<Arc<dyn MetricsSource>>> {
        let mut statuses: Vec<Arc<TaskStatus>> = Vec::new();
        for PlannedTask { status, .. } in &self.0 {
            let name = status.name;
            anyhow::ensure!(
                statuses.iter().all(|earlier| earlier.name != name),
                "two tasks have the name `{name}`"
            );
            statuses.push(Arc::clone(status));
        }
        Ok((!statuses.is_empty()).then(|| Arc::new(TaskMetrics(statuses)) as _))
    }

    /// Starts all tasks on the current runtime.
    pub fn start(self, node: &Arc<NodeParts>) -> RunningTasks {
        let start = |planned: PlannedTask| {
            let name = planned.status.name;
            let (stop, stop_requested) = watch::channel(false);
            let mut future = JoinSet::new();
            future.spawn(planned.keep_running(Task::new(name, node, stop_requested)).boxed());
            RunningTask { name, stop, future }
        };
        RunningTasks(self.0.into_iter().map(start).collect())
    }
}

impl PlannedTask {
    /// Runs the function until it succeeds, or until it fails after the task was asked to stop.
    async fn keep_running(mut self, task: Task) {
        // Nobody could start a task again that was given up.
        let restarts = Restarts { in_a_row: u32::MAX, ..Restarts::default() };
        let mut failures = 0;
        loop {
            let began_at = Instant::now();
            let Err(error) = self.run_once(task.clone()).await else { return };
            self.status.failures.fetch_add(1, Ordering::Relaxed);
            if task.is_stopped() {
                return tracing::error!(
                    task = task.name(),
                    error,
                    "a task has failed while it stopped"
                );
            }
            failures = failures_in_a_row(failures, began_at.elapsed());
            let delay = restarts.delay(failures).unwrap_or(restarts.at_most_after);
            tracing::error!(
                task = task.name(),
                error,
                "a task has failed, and starts again in {delay:?}"
            );
            if !task.pause(delay).await {
                return;
            }
        }
    }

    /// Calls the function, and returns the description of its error or its panic.
    async fn run_once(&mut self, task: Task) -> Result<(), String> {
        self.status.is_running.store(true, Ordering::Relaxed);
        let work = &mut self.work;
        // The call is inside of the future, because the function may panic before it returns one.
        let outcome = AssertUnwindSafe(async move { work(task).await }).catch_unwind().await;
        self.status.is_running.store(false, Ordering::Relaxed);
        match outcome {
            Ok(result) => result.map_err(|error| ErrorChain(&*error).to_string()),
            Err(panic) => Err(format!("it has panicked: {}", panic_text(&*panic))),
        }
    }
}

impl RunningTasks {
    /// Returns true if the program has no tasks.
    pub const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Ends one task after the other, the last one first, because it may still hand work to an earlier one.
    pub async fn stop(mut self) {
        while let Some(RunningTask { name, stop, mut future }) = self.0.pop() {
            stop.send_replace(true);
            if timeout(TASK_STOP_MAX, future.join_next()).await.is_err() {
                tracing::warn!(
                    task = name,
                    "a task has not ended within {TASK_STOP_MAX:?}, and is aborted; let it wait for `Task::stopped`"
                );
            }
        }
    }
}

impl fmt::Debug for PlannedTasks {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_list().entries(self.0.iter().map(|task| task.status.name)).finish()
    }
}
