//! The processes of a node, as a profiler reads them.

use std::sync::Arc;

use super::{ProcessId, ProcessSandbox, ProcessTable};
use crate::{
    library::ancestors,
    recording::{Record, WaitsFor, clock, records, short_type},
};

/// Maximum number of supervisors above a process that are named.
const SUPERVISORS_MAX: usize = 16;

#[doc(hidden)]
impl ProcessTable {
    /// Calls `look` for the records of this node, in no particular order.
    pub fn each_record(&self, mut look: impl FnMut(&Arc<Record>)) {
        records::each(|record| {
            if record.home == self.home {
                look(record);
            }
        });
    }

    /// Returns the process whose reply a handler waits for, if that is known.
    pub fn callee(&self, record: &Record) -> Option<ProcessId> {
        self.process_of(&record.waits_for_reply(clock::nanos())?.0)
    }

    /// Returns the process that a call went to; `None` if no process has the name.
    pub(super) fn process_of(&self, callee: &WaitsFor) -> Option<ProcessId> {
        match callee {
            WaitsFor::Actor(local) => Some(self.id(*local)),
            WaitsFor::Recipient(recipient) => match recipient.split_once('\n') {
                Some((scope, name)) => self.further_names.0.get()?.first(scope, name),
                None => recipient.parse().ok(),
            },
        }
    }

    /// Returns the sandbox of a running process.
    pub fn sandbox_of(&self, local: u64) -> Option<ProcessSandbox> {
        let has_sandboxes = !self.table().sandboxes.is_empty();
        self.sandbox(&*has_sandboxes.then(|| self.source.get(local))??)
    }

    /// Returns the types of the supervisors above a running process, the highest first.
    pub fn supervisors_of(&self, local: u64) -> Vec<String> {
        let above = self.source.get(local).into_iter().flat_map(|cell| ancestors(&*cell));
        let named = above.take(SUPERVISORS_MAX).map(|cell| {
            let local = cell.key().pid;
            let of_record = records::get(local).map(|record| short_type(record.types.actor));
            let name = self.label(local).map(Into::into).or(of_record);
            name.map_or_else(|| String::from("supervisor"), Into::into)
        });
        let mut names: Vec<String> = named.collect();
        names.reverse();
        names
    }
}
