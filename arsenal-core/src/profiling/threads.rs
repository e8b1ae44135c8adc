//! The threads that do labelled work, so that a profiler finds the one that a handler blocks. Linux only.

use std::{cell::Cell, fs, ptr, sync::Mutex};

use super::label::CURRENT;
use crate::locks::IgnorePoison as _;

/// A thread leaves this list when it ends.
static THREADS: Mutex<Vec<LabelledThread>> = Mutex::new(Vec::new());

thread_local! {
    static IS_NOTED: Cell<bool> = const { Cell::new(false) };
    static ENTRY: Cell<Option<Entry>> = const { Cell::new(None) };
}

/// A thread of this process that has had a label.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LabelledThread {
    /// Its name in `/proc/self/task`.
    pub id: u32,
    /// The address of its label, for a reader of `/proc/self/mem`.
    pub label_address: usize,
}

struct Entry(LabelledThread);

/// Returns the threads that were noted, and still run.
pub fn labelled_threads() -> Vec<LabelledThread> {
    THREADS.lock().ignore_poison().clone()
}

/// Adds this thread to the list, unless it is there.
#[inline]
pub fn note_thread() {
    if cfg!(target_os = "linux") && !IS_NOTED.get() {
        note_new_thread();
    }
}

#[cold]
fn note_new_thread() {
    IS_NOTED.set(true);
    let link = fs::read_link("/proc/thread-self").ok();
    let Some(id) = link.and_then(|link| link.file_name()?.to_str()?.parse().ok()) else { return };
    let label_address = CURRENT.with(|label| ptr::from_ref(label).expose_provenance());
    let thread = LabelledThread { id, label_address };
    // The thread may be ending.
    if ENTRY.try_with(|entry| entry.set(Some(Entry(thread)))).is_ok() {
        THREADS.lock().ignore_poison().push(thread);
    }
}

impl Drop for Entry {
    fn drop(&mut self) {
        THREADS.lock().ignore_poison().retain(|thread| *thread != self.0);
    }
}
