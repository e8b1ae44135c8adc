//! Measures the machine, and the process of this node on it.

use std::path::PathBuf;

use arsenal_health::series::{Values, open::Series};
use sysinfo::{MemoryRefreshKind, Networks, Process, System};
use tokio::time::Instant;

use super::{control_group::GroupMemory, open_files, open_files_limit, own_process};

/// Reads the measurements of the operating system. Rates need two readings, so the first reading
/// has none.
#[derive(Debug)]
pub(super) struct Machine {
    /// `None` if the operating system is not supported: no value is known then.
    system: Option<System>,
    networks: Option<Networks>,
    /// The folder whose disk is measured.
    folder: Option<PathBuf>,
    read_at: Option<Instant>,
}

impl Machine {
    pub(super) fn new(folder: Option<PathBuf>) -> Self {
        let networks = Networks::new_with_refreshed_list().ok();
        Self { system: System::new().ok(), networks, folder, read_at: None }
    }

    /// Reads all values. This may block: the disk may be one that a network has lost.
    pub(super) fn read(&mut self) -> Values {
        let mut values = Values::default();
        let values = &mut values;
        let before = self.read_at.replace(Instant::now());
        let seconds = before.map_or(1.0, |before| before.elapsed().as_secs_f64().max(0.001));
        let had_read = before.is_some();
        if let Some(system) = &mut self.system {
            read_process(system, had_read, values);
            values.write(Series::MemoryPercent, memory_percent(system));
            values.write(Series::Load, System::load_average().ok().map(|load| load.one));
        }
        if let Some(networks) = &mut self.networks {
            networks.refresh(true);
        }
        if let Some(networks) = self.networks.as_ref().filter(|_| had_read) {
            let others = || networks.iter().filter(|(name, _)| *name != "lo");
            let received: u64 = others().map(|(_, data)| data.received()).sum();
            let sent: u64 = others().map(|(_, data)| data.transmitted()).sum();
            values.write(Series::ReceivedBytesPerS, Some(as_f64(received) / seconds));
            values.write(Series::SentBytesPerS, Some(as_f64(sent) / seconds));
        }
        values.write(Series::Threads, threads());
        let disk = self.folder.as_deref().and_then(disk);
        values.write(Series::DiskPercent, disk.map(|disk| disk.percent));
        values.write(Series::DiskFreeBytes, disk.map(|disk| disk.free_bytes));
        *values
    }
}

fn read_process(system: &mut System, had_read: bool, values: &mut Values) {
    let process = own_process(system);
    let cpu = process.filter(|_| had_read).map(|process| process.cpu_usage().into());
    values.write(Series::CpuPercent, cpu);
    values.write(Series::MemoryBytes, process.map(|process| as_f64(process.memory())));
    let open = process.and_then(Process::open_files).map(|open| as_f64(open as u64));
    let most = open_files_limit().map(as_f64);
    let open = open.or_else(|| most.filter(|_| is_out_of_files()));
    values.write(Series::OpenFiles, open);
    let share = open.zip(most).map(|(open, most)| 100.0 * open / most.max(1.0));
    values.write(Series::OpenFilesPercent, share);
    open_files::follow(share.unwrap_or_default());
}

/// Tells whether this process lacks the two descriptors that sysinfo needs to read it.
#[cfg(unix)]
fn is_out_of_files() -> bool {
    use rustix::io::Errno;

    let second_descriptor = std::fs::File::open("/").and_then(|first| first.try_clone());
    second_descriptor.is_err_and(|error| Errno::from_io_error(&error) == Some(Errno::MFILE))
}

#[cfg(not(unix))]
const fn is_out_of_files() -> bool {
    false
}

/// Returns the used memory in percent of what the control group has or, without a limit, the machine. Memory that the
/// system would free for others does not count.
fn memory_percent(system: &mut System) -> Option<f64> {
    system.refresh_memory_specifics(MemoryRefreshKind::nothing().with_ram());
    let total = system.total_memory();
    let (used, total) = match GroupMemory::read(total) {
        Some(group) => (group.used, group.limit),
        None => (total.saturating_sub(system.available_memory()), total),
    };
    (total > 0).then(|| 100.0 * as_f64(used) / as_f64(total))
}

/// The use of a disk.
#[derive(Clone, Copy, Debug)]
struct Disk {
    percent: f64,
    free_bytes: f64,
}

#[cfg(unix)]
fn disk(folder: &std::path::Path) -> Option<Disk> {
    let disk = rustix::fs::statvfs(folder).ok()?;
    // What only the administrator may use is not free for this process.
    let used = disk.f_blocks.saturating_sub(disk.f_bfree);
    let all = used + disk.f_bavail;
    let free_bytes = as_f64(disk.f_bavail) * as_f64(disk.f_frsize);
    (all > 0).then(|| Disk { percent: 100.0 * as_f64(used) / as_f64(all), free_bytes })
}

#[cfg(not(unix))]
fn disk(_: &std::path::Path) -> Option<Disk> {
    None
}

#[cfg(target_os = "linux")]
fn threads() -> Option<f64> {
    let threads = std::fs::read_dir("/proc/self/task").ok()?.count();
    Some(as_f64(threads as u64))
}

#[cfg(not(target_os = "linux"))]
fn threads() -> Option<f64> {
    None
}

/// Converts a count or a size to the value of a series.
#[expect(clippy::cast_precision_loss, reason = "six digits are enough")]
pub const fn as_f64(number: u64) -> f64 {
    number as f64
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn this_machine_has_known_values() {
        let mut machine = Machine::new(Some(std::env::temp_dir()));
        let first = machine.read();
        assert_eq!(first.read(Series::CpuPercent), None, "it takes two readings");
        let values = machine.read();
        for series in [Series::MemoryPercent, Series::DiskPercent, Series::OpenFilesPercent] {
            let percent = values.read(series).unwrap();
            assert!((0.0..=100.0).contains(&percent), "{series:?}: {percent}");
        }
        assert!(values.read(Series::MemoryBytes).unwrap() > 1e6);
        assert!(values.read(Series::Threads).unwrap() >= 1.0);
        assert!(values.read(Series::CpuPercent).is_some());
    }
}
