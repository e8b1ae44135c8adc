//! One run, as its function and its followers share it.

use std::{
    fmt,
    sync::{
        Mutex,
        atomic::{AtomicBool, Ordering},
    },
    time::SystemTime,
};

use bytes::Bytes;
use tokio::{sync::watch, time::Instant};

use super::RunId;
use crate::{
    answer::{Progress, Run, RunState},
    context::NodeContext,
    duration::milliseconds,
    error::Problem,
    limits::RUN_STEP_CHARS_MAX,
    locks::IgnorePoison as _,
    membership::Ran,
    spec::OperationSpec,
};

/// One run of a long operation on this node.
pub(crate) struct Record {
    pub(crate) id: RunId,
    pub(crate) spec: &'static OperationSpec,
    pub(crate) started_by: String,
    started_at: (SystemTime, Instant),
    progress: Mutex<Progress>,
    /// Set once the function has learnt that it should stop.
    has_noticed: AtomicBool,
    course: watch::Sender<Course>,
}

/// The events that others wait for.
#[derive(Default)]
struct Course {
    /// Set once the limits and the hooks have let the function begin.
    has_begun: bool,
    is_cancelled: bool,
    ending: Option<Ending>,
}

/// The end of a run.
pub(super) struct Ending {
    pub(super) state: RunState,
    pub(super) ran: Ran,
    pub(super) result: Option<Bytes>,
    pub(super) error: Option<Box<Problem>>,
    pub(super) at: Instant,
}

impl Record {
    pub(super) fn new(id: RunId, spec: &'static OperationSpec, context: &NodeContext) -> Self {
        Self {
            id,
            spec,
            started_by: context.principal().name().to_owned(),
            started_at: (context.node.time(), Instant::now()),
            progress: Mutex::default(),
            has_noticed: AtomicBool::new(false),
            course: watch::Sender::default(),
        }
    }

    /// Returns the run as it is now, without its result.
    pub(crate) fn summary(&self) -> Run {
        let course = self.course.borrow();
        let ending = course.ending.as_ref();
        let running = if course.is_cancelled { RunState::Cancelling } else { RunState::Running };
        let (started_at, since) = self.started_at;
        let until = ending.map_or_else(Instant::now, |ending| ending.at);
        Run {
            id: self.id.to_string(),
            operation: Some(self.spec.name.to_owned()),
            state: ending.map_or(running, |ending| ending.state),
            ran: ending.map(|ending| ending.ran),
            started_by: Some(self.started_by.clone()),
            started_at: Some(humantime::format_rfc3339_millis(started_at).to_string()),
            elapsed_ms: Some(milliseconds(until.saturating_duration_since(since))),
            progress: self.progress.lock().ignore_poison().clone(),
            result: None,
            error: ending.and_then(|ending| ending.error.clone()),
        }
    }

    /// Returns the run as it is now.
    pub(crate) fn whole(&self) -> Run {
        let run = self.summary();
        // Read after the state, so that a run that has ended never lacks its result.
        let result = self.course.borrow().ending.as_ref().and_then(|ending| ending.result.clone());
        let result = result.filter(|_| run.state.has_ended());
        Run { result: result.and_then(|json| serde_json::from_slice(&json).ok()), ..run }
    }

    /// Asks the function to stop.
    pub(crate) fn cancel(&self) {
        self.course.send_modify(|course| course.is_cancelled = true);
    }

    /// Resolves when the run has ended.
    pub(crate) async fn ended(&self) {
        self.until(|course| course.ending.is_some()).await;
    }

    pub(in crate::execution) fn begin(&self) {
        self.course.send_modify(|course| course.has_begun = true);
    }

    pub(super) fn has_begun(&self) -> bool {
        self.course.borrow().has_begun
    }

    pub(super) async fn begun(&self) {
        self.until(|course| course.has_begun).await;
    }

    pub(super) async fn cancelled(&self) {
        self.until(|course| course.is_cancelled).await;
    }

    pub(super) fn has_noticed(&self) -> bool {
        self.has_noticed.load(Ordering::Relaxed)
    }

    pub(super) fn end(&self, ending: Ending) {
        self.course.send_modify(|course| course.ending = Some(ending));
    }

    async fn until(&self, holds: fn(&Course) -> bool) {
        // It cannot fail, because this value has the sender.
        drop(self.course.subscribe().wait_for(holds).await);
    }
}

impl fmt::Debug for Record {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Record").field("id", &self.id).finish_non_exhaustive()
    }
}

/// For the function of a `long` operation, and for the operations that it calls on the same node.
/// Elsewhere, reports are ignored and nothing is ever cancelled.
impl NodeContext {
    /// Reports how many parts of the work are done, and of how many, if that is known. It is cheap
    /// enough for each row of a file.
    pub fn progress(&self, done: u64, total: impl Into<Option<u64>>) {
        if let Some(run) = &self.run {
            let mut progress = run.progress.lock().ignore_poison();
            (progress.done, progress.total) = (Some(done), total.into());
        }
    }

    /// Reports what the function is doing, in a few words.
    pub fn step(&self, step: &str) {
        if let Some(run) = &self.run {
            let step = step.chars().take(RUN_STEP_CHARS_MAX).collect();
            run.progress.lock().ignore_poison().step = Some(step);
        }
    }

    /// Returns true if the function should stop, because a client has cancelled the run, or its token or the
    /// program ends. It may still return a partial result. After
    /// [`RUN_CANCEL_MAX`](crate::limits::RUN_CANCEL_MAX), it is dropped at its next `.await`.
    pub fn is_cancelled(&self) -> bool {
        let cancelled = self.run.as_ref().filter(|run| run.course.borrow().is_cancelled);
        cancelled.inspect(|run| run.has_noticed.store(true, Ordering::Relaxed)).is_some()
    }

    /// Resolves when the function should stop: see [`is_cancelled`](Self::is_cancelled).
    pub async fn cancelled(&self) {
        let Some(run) = &self.run else { return std::future::pending().await };
        run.cancelled().await;
        run.has_noticed.store(true, Ordering::Relaxed);
    }
}
