//! Reads what the operating system knows about this process.

use sysinfo::{Pid, Process, ProcessRefreshKind, ProcessesToUpdate, System};

/// Refreshes the CPU time and the memory of this process in `system`, and returns the process.
///
/// Returns `None` if it cannot be read, as when it has run out of files. `system` then still holds the last reading.
#[doc(hidden)]
pub fn own_process(system: &mut System) -> Option<&Process> {
    let pid = Pid::from_u32(std::process::id());
    // Otherwise sysinfo would read the files of each thread, too.
    let kinds = ProcessRefreshKind::nothing().with_cpu().with_memory().without_tasks();
    let refreshed =
        system.refresh_processes_specifics(ProcessesToUpdate::Some(&[pid]), false, kinds);
    system.process(pid).filter(|_| refreshed > 0)
}

/// Returns the number of files that this process may have open.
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
    System::host_name().ok()
}
