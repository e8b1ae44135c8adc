//! Reads the memory of this process through the kernel, which fails where a load would crash.
//!
//! `process_vm_readv` could do the same, but a filter of system calls may kill a process for it.

use std::{fs::File, os::unix::fs::FileExt as _, sync::OnceLock};

/// Never closed, because a signal may come late. `None` if the process may not read itself.
static MEMORY: OnceLock<Option<File>> = OnceLock::new();

/// Opens the memory. Until then, nothing can be read.
pub(super) fn open() {
    MEMORY.get_or_init(|| File::open("/proc/self/mem").ok());
}

/// Copies memory up to the first page that is not mapped, and returns its length. May be called in a signal handler:
/// this is one atomic load and one `pread`.
pub(super) fn read(address: u64, into: &mut [u8]) -> usize {
    let file = MEMORY.get().and_then(Option::as_ref);
    file.and_then(|file| file.read_at(into, address).ok()).unwrap_or(0)
}
