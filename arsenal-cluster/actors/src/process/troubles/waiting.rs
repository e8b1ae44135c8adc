//! Handlers that wait for the replies of other processes. Those that wait for each other wait for ever.

use std::{cmp::Reverse, time::Duration};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    process::{ProcessId, ProcessTable, observing::millis},
    recording::{Record, short_type},
};

/// Maximum number of handlers that a node reports, those that wait for longest.
const WAITING_MAX: usize = 200;

/// The time from which on a handler is reported. Ordinary calls take less.
const WAITS_MIN: Duration = Duration::from_secs(1);

/// A process whose handler waits for the reply of another process.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct WaitingProcess {
    /// The process.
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
pub(super) struct Waiting(Vec<WaitingProcess>);

impl Waiting {
    pub(super) fn look(&mut self, table: &ProcessTable, record: &Record, now: u64) {
        let Some((callee, time)) = record.waits_for_reply(now) else { return };
        let Some(callee) = (time >= WAITS_MIN).then(|| table.process_of(&callee)).flatten() else {
            return;
        };
        self.0.push(WaitingProcess {
            pid: table.id(record.local),
            actor_type: short_type(record.types.actor).into_owned(),
            message: record.handling(now).and_then(|one| one.message).map(str::to_owned),
            for_ms: millis(time),
            waits_for: callee.to_string(),
        });
        if self.0.len() >= 2 * WAITING_MAX {
            self.keep_longest();
        }
    }

    pub(super) fn longest(mut self) -> Vec<WaitingProcess> {
        self.keep_longest();
        self.0
    }

    fn keep_longest(&mut self) {
        self.0.sort_by_key(|waiting| Reverse(waiting.for_ms));
        self.0.truncate(WAITING_MAX);
    }
}
