//! The metrics of the background tasks of a program.

use std::sync::{
    Arc,
    atomic::{AtomicBool, AtomicU64, Ordering},
};

use arsenal_core::telemetry::{Exposition, Kind, MetricsSource};

/// The state of one task, as the metrics show it.
pub(super) struct TaskStatus {
    pub(super) name: &'static str,
    pub(super) is_running: AtomicBool,
    pub(super) failures: AtomicU64,
}

impl TaskStatus {
    pub(super) const fn new(name: &'static str) -> Self {
        Self { name, is_running: AtomicBool::new(false), failures: AtomicU64::new(0) }
    }
}

/// The source of the metrics of all tasks.
pub(super) struct TaskMetrics(pub(super) Vec<Arc<TaskStatus>>);

impl MetricsSource for TaskMetrics {
    fn write(&self, text: &mut Exposition) {
        let help =
            "1 while a background task of the program runs; 0 after its end, and before a restart.";
        let mut running = text.family("arsenal_task_running", Kind::Gauge, help);
        for task in &self.0 {
            running
                .sample(&[("task", task.name)], u8::from(task.is_running.load(Ordering::Relaxed)));
        }
        let help = "Number of errors and panics of a background task of the program.";
        let mut failures = text.family("arsenal_task_failures", Kind::Counter, help);
        for task in &self.0 {
            failures.sample(&[("task", task.name)], task.failures.load(Ordering::Relaxed));
        }
    }
}
