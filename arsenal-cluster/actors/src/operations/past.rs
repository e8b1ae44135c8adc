//! The last messages and log lines of an actor, also after its end.

use std::{cmp::Reverse, sync::Arc};

use arsenal_core::{
    OperationError,
    answer::{NodeAnswer, Unit, columns},
    lean::SharedSort as _,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    logs::{ActorChoice, LogFilter, LogLine},
    process::{ProcessId, ProcessTable},
    recording::{End, Ended, Record, TakenMessage, TypeRecord, records},
};

/// Maximum number of processes that are shown for one name.
const PROCESSES_MAX: usize = 3;

/// Number of log lines that are shown.
const LINES_MAX: usize = 8;

/// The last messages and log lines of an actor. All lists are empty if no node remembers it.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct ProcessHistory {
    /// The actor with the requested id, or the last three actors with the requested name, the latest first.
    pub processes: Vec<PastProcess>,
    /// The last 16 messages of each of these actors, the oldest first.
    pub messages: Vec<PastMessage>,
    /// The last log lines, the oldest first; absent if the program keeps no log lines. `log.search` finds more.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lines: Option<Vec<LogLine>>,
}

/// An actor that is running or has ended.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["pid", "name", "Started=started_at", "Ended=ended_at", "end", "reason", "Lost=lost_messages", "error", "location"]))]
#[non_exhaustive]
pub struct PastProcess {
    /// The id of the actor.
    pub pid: ProcessId,
    /// The name of the actor, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The Rust type of the actor, without its modules.
    #[serde(rename = "type")]
    pub actor_type: String,
    /// The time at which the actor started (RFC 3339).
    #[schemars(transform = Unit::Time)]
    pub started_at: String,
    /// The time at which the actor ended (RFC 3339); absent while it runs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(transform = Unit::Time)]
    pub ended_at: Option<String>,
    /// The way in which the actor ended: `stopped`, `killed` or `failed`; absent while it runs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub end: Option<String>,
    /// The reason for the stop; present if Arsenal stopped the actor because it was idle.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// The error with which the actor failed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub error: Option<String>,
    /// The source location of the panic, if the actor panicked.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub location: Option<String>,
    /// Number of messages that were left in its mailbox, if they were counted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lost_messages: Option<u64>,
}

/// A message whose handler has begun.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["at", "pid", "number", "message", "trace", "payload"]))]
#[non_exhaustive]
pub struct PastMessage {
    /// The time at which the handler began (RFC 3339); it may be up to 0.2 s too early.
    pub at: String,
    /// The id of the actor.
    pub pid: ProcessId,
    /// The position of the message among all that the actor has handled, from 1.
    pub number: u64,
    /// The name of the message, if it is known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// The trace id of the message's request, if a trace was running. `log.search` finds the lines of that request by
    /// this id.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub trace: Option<String>,
    /// The content of the message, if a trace with payloads was running.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub payload: Option<String>,
}

/// Returns what this node remembers of the actor with an id or a name.
pub async fn history(
    table: &Arc<ProcessTable>,
    actor: String,
) -> Result<ProcessHistory, OperationError> {
    let choice = ActorChoice::of(table, &actor);
    let mut history = table.run_blocking(move |table| processes_of(table, &choice)).await?;
    let is_grouped = false;
    let searched = table
        .search_log(LogFilter { actor: Some(actor), ..LogFilter::default() }, LINES_MAX, is_grouped)
        .await;
    history.lines = searched.ok().map(|share| share.found.lines);
    Ok(history)
}

/// Joins what all nodes remember.
pub fn merge_histories(answers: Vec<NodeAnswer<ProcessHistory>>) -> ProcessHistory {
    let mut all = ProcessHistory::default();
    for NodeAnswer { mut answer, .. } in answers {
        all.processes.append(&mut answer.processes);
        all.messages.append(&mut answer.messages);
        if let Some(lines) = &mut answer.lines {
            all.lines.get_or_insert_default().append(lines);
        }
    }
    all.keep_latest();
    all
}

fn processes_of(table: &ProcessTable, choice: &ActorChoice) -> ProcessHistory {
    let mut running = Vec::new();
    match choice {
        ActorChoice::Id(local) => {
            running.extend(local.and_then(records::get).filter(|record| record.home == table.home));
        }
        ActorChoice::Name(_) | ActorChoice::Names(_) => table.each_record(|record| {
            if running.len() < PROCESSES_MAX && choice.matches(None, record.name()) {
                running.push(Arc::clone(record));
            }
        }),
    }
    let mut ends = table
        .history()
        .ends_where(&|ended| choice.matches(Some(ended.local), ended.name.as_deref()));
    ends.shared_sort_by_key(|ended| Reverse(ended.started_at));
    running.retain(|record| ends.iter().all(|ended| ended.local != record.local));
    let mut history = ProcessHistory::default();
    for record in running {
        history.add(
            table,
            running_process(table, &record),
            record.of_type(),
            &record.last_messages(),
        );
    }
    for ended in ends.iter().take(PROCESSES_MAX) {
        history.add(
            table,
            ended_process(table, ended),
            TypeRecord::named(ended.actor),
            &ended.last_messages,
        );
    }
    history
}

fn running_process(table: &ProcessTable, record: &Record) -> PastProcess {
    PastProcess {
        pid: table.id(record.local),
        name: record.name().map(str::to_owned),
        actor_type: record.of_type().short_name.to_string(),
        started_at: table.time_of(record.started_at),
        ended_at: None,
        end: None,
        reason: None,
        error: None,
        location: None,
        lost_messages: None,
    }
}

fn ended_process(table: &ProcessTable, ended: &Ended) -> PastProcess {
    let (end, error, location) = match ended.end.clone() {
        End::Stopped => ("stopped", None, None),
        End::Killed => ("killed", None, None),
        End::Failed { error, location } => ("failed", Some(error), location),
    };
    PastProcess {
        pid: table.id(ended.local),
        name: ended.name.clone(),
        actor_type: TypeRecord::named(ended.actor).short_name.to_string(),
        started_at: table.time_of(ended.started_at),
        ended_at: Some(table.time_of(ended.at)),
        end: Some(end.to_owned()),
        reason: ended.was_idle.then(|| String::from("it was idle; any timers ended with it")),
        error,
        location,
        lost_messages: ended.lost,
    }
}

impl ProcessHistory {
    fn add(
        &mut self,
        table: &ProcessTable,
        process: PastProcess,
        of_type: &TypeRecord,
        messages: &[TakenMessage],
    ) {
        self.messages.extend(messages.iter().map(|taken| {
            PastMessage {
                at: table.time_of(taken.at()).max(process.started_at.clone()),
                pid: process.pid.clone(),
                number: taken.number,
                message: of_type
                    .types
                    .get()
                    .and_then(|types| types.message_name(taken.slot.variant()))
                    .map(str::to_owned),
                trace: taken.traced.as_ref().map(|traced| traced.trace.to_string()),
                payload: taken
                    .traced
                    .as_ref()
                    .and_then(|traced| traced.payload.as_deref())
                    .map(str::to_owned),
            }
        }));
        self.processes.push(process);
    }

    fn keep_latest(&mut self) {
        self.processes.shared_sort_by(|left, right| {
            (&right.started_at, &right.pid).cmp(&(&left.started_at, &left.pid))
        });
        self.processes.truncate(PROCESSES_MAX);
        self.messages
            .retain(|message| self.processes.iter().any(|process| process.pid == message.pid));
        self.messages.shared_sort_by(|left, right| {
            (&left.at, &left.pid, left.number).cmp(&(&right.at, &right.pid, right.number))
        });
        if let Some(lines) = &mut self.lines {
            lines.shared_sort_by(|left, right| left.at.cmp(&right.at));
            lines.drain(..lines.len().saturating_sub(LINES_MAX));
        }
    }
}
