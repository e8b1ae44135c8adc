//! Reads the memory of this process through the kernel, which fails where a load would crash.
//!
//! `process_vm_readv` could do the same, but a filter of system calls may kill a process for it.

use std::{fs::File, io, os::unix::fs::FileExt as _, sync::OnceLock};

/// Never closed, because a signal may come late.
static MEMORY: OnceLock<File> = OnceLock::new();

/// Opens the memory, unless it is open. Until then, nothing can be read.
pub(super) fn open() -> io::Result<()> {
    if MEMORY.get().is_none() {
        let file = File::open("/proc/self/mem")?;
        MEMORY.get_or_init(|| file);
    }
    Ok(())
}

/// Returns why the stacks of threads cannot be read, if that is so.
pub fn unreadable_threads() -> Option<String> {
    let error = open().err()?;
    Some(format!(
        "The stacks of threads cannot be read (/proc/self/mem: {error}), as in a program with file capabilities or \
         after a change of its user. Samples have only their labels and the running function."
    ))
}

/// Copies memory up to the first page that is not mapped, and returns its length. May be called in a signal handler:
/// this is one atomic load and one `pread`.
pub(super) fn read(address: u64, into: &mut [u8]) -> usize {
    MEMORY.get().and_then(|file| file.read_at(into, address).ok()).unwrap_or(0)
}
