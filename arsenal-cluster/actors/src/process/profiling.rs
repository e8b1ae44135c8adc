//! The processes of a node, as a profiler reads them.

use std::sync::Arc;

use super::{ProcessId, ProcessSandbox, ProcessTable};
use crate::{
    library::ancestors,
    recording::{Record, WaitsFor, clock, records, short_type},
};

/// Maximum number of supervisors that are named above a process in a profile.
const SUPERVISORS_MAX: usize = 16;

#[doc(hidden)]
impl ProcessTable {
    /// Calls `look` for the records of this node, in no particular order.
    pub fn each_record(&self, mut visit: impl FnMut(&Arc<Record>)) {
        records::each(|record| {
            if record.home == self.home {
                visit(record);
            }
        });
    }

    /// Returns the process whose reply a handler waits for, if that is known.
    pub fn callee(&self, record: &Record) -> Option<ProcessId> {
        let (callee, _duration) = record.waits_for_reply(clock::nanos())?;
        self.process_of(&callee)
    }

    /// Returns the process that a call went to; `None` if no process has the name.
    pub(super) fn process_of(&self, callee: &WaitsFor) -> Option<ProcessId> {
        match callee {
            WaitsFor::Actor(local) => Some(self.id(*local)),
            WaitsFor::Process(id) => Some(id.clone()),
            WaitsFor::Name(scope, name) => self.further_names.0.get()?.first(scope, name.as_str()),
        }
    }

    /// Returns the sandbox of a running process.
    pub fn sandbox_of(&self, local: u64) -> Option<ProcessSandbox> {
        // Most nodes have no sandboxes, and need not look for the actor.
        if self.table().sandboxes.is_empty() {
            return None;
        }
        let actor = self.source.get(local)?;
        self.sandbox(&*actor)
    }

    /// Returns the types of the supervisors above a running process, the highest first.
    pub fn supervisors_of(&self, local: u64) -> Vec<String> {
        let Some(actor) = self.source.get(local) else { return Vec::new() };
        let supervisors = ancestors(&*actor).take(SUPERVISORS_MAX);
        let mut names: Vec<String> =
            supervisors.map(|supervisor| self.supervisor_name(supervisor.key().pid)).collect();
        names.reverse();
        names
    }

    /// Returns the label of an internal supervisor, the type of an instrumented supervisor, or else `supervisor`.
    fn supervisor_name(&self, local: u64) -> String {
        if let Some(label) = self.label(local) {
            return label.to_owned();
        }
        match records::get(local) {
            Some(record) => short_type(record.types.actor).into_owned(),
            None => String::from("supervisor"),
        }
    }
}
