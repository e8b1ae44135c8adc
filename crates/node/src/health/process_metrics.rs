//! The metrics of the OS process, under the names that are usual in Prometheus, and of the runtime of the actors.

use std::time::Duration;

use arsenal_core::telemetry::{Exposition, Kind};
use sysinfo::{Process, System};
use tokio::runtime::{Handle, RuntimeMetrics};

use super::{open_files_limit, own_process};

/// Writes the metrics that are known on this operating system.
pub(super) fn write(text: &mut Exposition, runtime: Option<&Handle>) {
    if let Ok(mut system) = System::new()
        && let Some(process) = own_process(&mut system)
    {
        write_process(text, process);
    }
    if let Some(runtime) = runtime {
        write_runtime(text, &runtime.metrics());
    }
}

fn write_process(text: &mut Exposition, process: &Process) {
    let cpu_time = Duration::from_millis(process.accumulated_cpu_time());
    text.family("process_cpu_seconds", Kind::Counter, "CPU time used by the process.")
        .sample(&[], cpu_time.as_secs_f64());
    text.family("process_resident_memory_bytes", Kind::Gauge, "Resident memory of the process.")
        .sample(&[], process.memory());
    if let Some(open) = process.open_files() {
        text.family("process_open_fds", Kind::Gauge, "Number of open file descriptors.")
            .sample(&[], open);
    }
    if let Some(allowed) = open_files_limit() {
        text.family("process_max_fds", Kind::Gauge, "Maximum number of open file descriptors.")
            .sample(&[], allowed);
    }
}

fn write_runtime(text: &mut Exposition, runtime: &RuntimeMetrics) {
    let workers = 0..runtime.num_workers();
    let busy: Duration = workers.map(|worker| runtime.worker_total_busy_duration(worker)).sum();
    let help = "Time for which the threads of the runtime were busy, added up.";
    text.family("arsenal_runtime_busy_seconds", Kind::Counter, help)
        .sample(&[], busy.as_secs_f64());
    let help = "Tasks of the runtime, including one for each actor.";
    text.family("arsenal_runtime_tasks", Kind::Gauge, help).sample(&[], runtime.num_alive_tasks());
}
