//! Measures the resources that this process uses.

use arsenal_membership::Resources;
use arsenal_node::health::own_process;
use sysinfo::{Process, System};

/// Samples the resource usage of this process only. CPU usage is measured between two samples, so
/// the first sample has none.
#[derive(Debug)]
pub(crate) struct Sampler {
    /// `None` if the operating system is not supported: no value is known then.
    system: Option<System>,
    has_sampled: bool,
}

impl Sampler {
    pub(crate) fn new() -> Self {
        Self { system: System::new().ok(), has_sampled: false }
    }

    pub(crate) fn sample(&mut self) -> Resources {
        let Some(system) = &mut self.system else { return Resources::default() };
        let had_sampled = std::mem::replace(&mut self.has_sampled, true);
        let process = own_process(system);
        Resources {
            cpu_percent: process.filter(|_| had_sampled).map(Process::cpu_usage),
            memory_bytes: process.map(Process::memory),
            load_one_minute: System::load_average().ok().map(|load| load.one),
        }
    }
}
