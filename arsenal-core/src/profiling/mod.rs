//! What running code leaves for a profiler: whose work a thread does, and a way to ask a task where it waits.
//!
//! The profiler itself is a tool (`arsenal-profiler`). Without it, nobody reads any of this.

mod label;
mod subjects;
mod threads;
mod waiter;

pub use self::{
    label::{Label, Labelled},
    subjects::Subject,
    threads::{LabelledThread, labelled_threads, note_thread},
    waiter::{Probe, Waiter},
};
