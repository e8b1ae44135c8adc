//! What running code leaves for a profiler: whose work a thread does, and a way to ask a task where it waits.
//!
//! The profiler itself is a tool (`arsenal-profiler`). Without it, nobody reads any of this.

mod label;
mod operations;
mod subjects;
mod threads;
mod waiter;

pub(crate) use self::operations::PendingOperations;
pub use self::{
    label::{Label, Labelled},
    operations::PendingOperation,
    subjects::Subject,
    threads::{LabelledThread, labelled_threads, note_thread},
    waiter::{Probe, Waiter},
};
