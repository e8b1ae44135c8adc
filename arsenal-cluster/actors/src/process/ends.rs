//! The ends of processes that were started through Arsenal. Each failure is logged once, whichever
//! task reports it first.
//!
//! Different tasks report that a process was started, that it has ended, and why it ended, in any
//! order. The part that arrives first is kept until the other one arrives.

use std::collections::BTreeMap;

use super::ProcessTable;
use crate::recording::{End, records, short_type};

/// Maximum number of incomplete reports kept of each kind. If there are more, that of the process
/// that started first is dropped.
const HALVES_MAX: usize = 256;

/// Incomplete reports of ends.
#[derive(Debug, Default)]
pub(super) struct PendingEnds {
    /// Errors of failed processes that were not known to run. Most of them are logged already,
    /// because a supervisor that also monitors a child is notified twice.
    failures: BTreeMap<u64, String>,
    /// Names of processes that were found ended before their exit reason was reported.
    unexplained: BTreeMap<u64, Called>,
}

/// The name of a process, if it had one.
#[derive(Clone, Debug)]
struct Called(Option<String>);

/// The recorded failure of a process.
struct Failed {
    actor: &'static str,
    /// The error, and the place in the source if it was a panic.
    cause: Option<(String, Option<String>)>,
}

impl ProcessTable {
    /// Records that a supervisor was notified of an end, with the error if the process failed.
    #[doc(hidden)]
    pub fn heard_of_end(&self, local: u64, failure: Option<&str>) {
        let ending = self.ending();
        let (ended, found_before) = {
            let mut started = self.table();
            match started.end(local) {
                Some(ended) => (ended, None),
                None => (Vec::new(), started.half_told.explained(local, failure)),
            }
        };
        if ended.is_empty() {
            // Started by the program. It may have a name in the cluster nevertheless.
            self.names().forget(local);
        }
        let name = found_before.or_else(|| (!ended.is_empty()).then(|| self.called(local)));
        self.forget_names(ended, ending);
        if let Some((failure, name)) = failure.zip(name) {
            self.log_failure(local, &name, failure);
        }
    }

    /// Records that a process was found ended. A task that waits for the end of the process may see
    /// the end before any supervisor is notified. On return, its name is free.
    #[doc(hidden)]
    pub fn found_ended(&self, local: u64) {
        let ending = self.ending();
        let name = self.called(local);
        let Some(ended) = self.table().end(local) else {
            // It may have been given its name after its end was known.
            return self.forget_names(vec![local], ending);
        };
        let failure = self.table().half_told.found(local, name.clone());
        self.forget_names(ended, ending);
        if let Some(failure) = failure {
            self.log_failure(local, &name, &failure);
        } else if let Some((error, _)) = self.failed(local).and_then(|failed| failed.cause)
            // If there is no entry, a supervisor was notified just now, and the failure is logged.
            && self.table().half_told.unexplained.remove(&local).is_some()
        {
            self.log_failure(local, &name, &error);
        }
    }

    /// True if an actor was killed, as far as that is remembered.
    #[doc(hidden)]
    pub fn was_killed(&self, local: u64) -> bool {
        let end = records::get(local).and_then(|record| record.end());
        let end = end.or_else(|| self.history().end_of(local).map(|ended| ended.end));
        end == Some(End::Killed)
    }

    fn called(&self, local: u64) -> Called {
        Called(self.names().of(local).map(|name| name.to_string()))
    }

    /// Returns the failure from the record of a process, or from the history if the record is gone.
    fn failed(&self, local: u64) -> Option<Failed> {
        let (actor, end) = match records::get(local) {
            Some(record) => (record.types.actor, record.end()),
            None => {
                let ended = self.history().end_of(local)?;
                (ended.actor, Some(ended.end))
            }
        };
        let cause = match end {
            Some(End::Failed { error, location }) => Some((error, location)),
            _ => None,
        };
        Some(Failed { actor, cause })
    }

    /// Logs a failure. The recorded error says more than `told`, the one that the supervisor
    /// received, and takes precedence.
    fn log_failure(&self, local: u64, name: &Called, told: &str) {
        let failed = self.failed(local);
        let actor_type = failed.as_ref().map(|failed| short_type(failed.actor));
        let cause = failed.as_ref().and_then(|failed| failed.cause.as_ref());
        let (error, location) =
            cause.map_or((told, None), |(error, location)| (error.as_str(), location.as_deref()));
        tracing::warn!(
            process = %self.id(local),
            name = name.0,
            r#type = actor_type.as_deref(),
            error,
            location,
            "a process failed"
        );
    }
}

impl PendingEnds {
    /// Records the exit reason of an untracked process. Returns the name of the process if it was
    /// already found ended.
    fn explained(&mut self, local: u64, failure: Option<&str>) -> Option<Called> {
        let found = self.unexplained.remove(&local);
        if let Some(failure) = failure.filter(|_| found.is_none()) {
            keep(&mut self.failures, local, failure.to_owned());
        }
        found
    }

    /// Records that a process was found ended. Returns the error if it was already reported.
    fn found(&mut self, local: u64, name: Called) -> Option<String> {
        let failure = self.failures.remove(&local);
        if failure.is_none() {
            keep(&mut self.unexplained, local, name);
        }
        failure
    }

    /// Discards the error of a process whose end is not to be logged.
    pub(super) fn forget(&mut self, local: u64) {
        self.failures.remove(&local);
    }
}

fn keep<T>(halves: &mut BTreeMap<u64, T>, local: u64, half: T) {
    halves.insert(local, half);
    if halves.len() > HALVES_MAX {
        halves.pop_first();
    }
}

#[cfg(test)]
#[path = "ends_tests.rs"]
mod tests;
