//! Reads what the operating system knows about this process, without changing the process's limits.

use std::sync::Once;

use sysinfo::{Pid, Process, ProcessRefreshKind, ProcessesToUpdate, System};

/// Refreshes the CPU time and the memory of this process in `system`, and returns the process.
#[doc(hidden)]
pub fn own_process(system: &mut System) -> Option<&Process> {
    static FIRST_READING: Once = Once::new();
    let pid = Pid::from_u32(std::process::id());
    let refresh = |system: &mut System| {
        // Otherwise sysinfo would read the files of each thread, too.
        let kinds = ProcessRefreshKind::nothing().with_cpu().with_memory().without_tasks();
        system.refresh_processes_specifics(ProcessesToUpdate::Some(&[pid]), false, kinds);
    };
    FIRST_READING.call_once(|| keeping_files_limit(|| refresh(&mut System::new())));
    refresh(system);
    system.process(pid)
}

/// Runs `work`, and restores the limit of open files afterwards.
///
/// With its first reading, sysinfo 0.38 raises that limit. The limit belongs to the program: its
/// child processes inherit it, and `select` fails above 1,024.
#[cfg(target_os = "linux")]
fn keeping_files_limit(work: impl FnOnce()) {
    use rustix::process::{Resource, getrlimit, setrlimit};
    let limit = getrlimit(Resource::Nofile);
    work();
    if let Err(error) = setrlimit(Resource::Nofile, limit) {
        tracing::debug!(%error, "the limit of open files stays raised");
    }
}

#[cfg(not(target_os = "linux"))]
fn keeping_files_limit(work: impl FnOnce()) {
    work();
}

/// Returns the number of files that this process may have open. This does not use sysinfo, which
/// returns a constant on macOS.
#[doc(hidden)]
pub fn open_files_limit() -> Option<u64> {
    #[cfg(unix)]
    return rustix::process::getrlimit(rustix::process::Resource::Nofile).current;
    #[cfg(not(unix))]
    None
}

/// Returns the name of the machine or the container.
#[doc(hidden)]
pub fn host_name() -> Option<String> {
    System::host_name()
}
