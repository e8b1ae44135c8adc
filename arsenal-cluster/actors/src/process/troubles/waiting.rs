//! Handlers that wait for the replies of other processes. Those that wait for each other wait for ever.

use std::{cmp::Reverse, sync::Arc, time::Duration};

use arsenal_core::lean::SharedSort as _;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    process::{ProcessId, ProcessTable, observing::millis},
    recording::{Record, WaitsFor, short_type},
};

/// Maximum number of handlers that a node reports, those that wait for longest.
const WAITING_MAX: usize = 200;

/// The time from which on a handler is reported. Ordinary calls take less.
const WAITS_MIN: Duration = Duration::from_secs(1);

/// A process whose handler waits for the reply of another process.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct WaitingProcess {
    /// The actor.
    pub pid: ProcessId,
    /// The Rust type of the actor, without its modules.
    #[serde(rename = "type")]
    pub actor_type: String,
    /// The message that the handler processes, if its name is known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// Time since when it waits, in ms.
    pub for_ms: u64,
    /// The process that is to reply: its id. Older nodes may give a scope and a name, with a line break between them.
    pub waits_for: String,
}

/// The handlers that wait, while a node looks at its processes.
#[derive(Debug, Default)]
pub(super) struct Waiting(Vec<(Duration, Arc<Record>, Option<&'static str>, WaitsFor)>);

impl Waiting {
    pub(super) fn look(&mut self, record: &Arc<Record>, now: u64) {
        let Some((callee, time)) = record.waits_for_reply(now) else { return };
        if time < WAITS_MIN {
            return;
        }
        let message = record.handling(now).and_then(|one| one.message);
        self.0.push((time, Arc::clone(record), message, callee));
        if self.0.len() >= 2 * WAITING_MAX {
            self.keep_longest();
        }
    }

    /// Looks up the names that were called. That takes a lock, so it comes after the walk over the records.
    pub(super) fn longest(mut self, table: &ProcessTable) -> Vec<WaitingProcess> {
        self.keep_longest();
        let told = self.0.into_iter().filter_map(|(time, record, message, callee)| {
            Some(WaitingProcess {
                pid: table.id(record.local),
                actor_type: short_type(record.types.actor).into_owned(),
                message: message.map(str::to_owned),
                for_ms: millis(time),
                waits_for: table.process_of(&callee)?.to_string(),
            })
        });
        told.collect()
    }

    fn keep_longest(&mut self) {
        self.0.shared_sort_by_key(|(time, ..)| Reverse(millis(*time)));
        self.0.truncate(WAITING_MAX);
    }
}
