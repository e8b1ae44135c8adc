//! The audit of one node: three hash chains of JSON lines, for changes, refusals and sign-ins.
//!
//! Requests put records into a queue, and one thread writes them. A change is answered once its line
//! is in the file, so even a killed process loses no line of an acknowledged change. Only a strict
//! audit also waits until the line is on the disk.

mod background;
mod chain;
mod entry;
mod filter;
#[cfg(any(test, fuzzing))]
mod fuzz;
mod kept_file;
mod line;
mod new_entry;
mod search;
mod storage;
#[cfg(test)]
mod tests;
mod trail;
mod verify;
mod writer;

pub use arsenal_core::telemetry::audit::Log;
pub use entry::AuditEntry;
pub use filter::{AuditFilter, CallerFilter};
pub use search::newest_first;
pub use storage::AuditSettings;
pub use trail::Trail;
pub use verify::AuditCheck;
