//! Pauses processes, and sets how closely their handlers are measured.

use std::time::Duration;

use arsenal_core::{
    answer::Unit,
    context::NodeContext,
    error::OperationError,
    process::{ProcessAddress, ProcessId},
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use tokio::time::Instant;

use crate::{
    process::{ProcessTable, instrumented, millis},
    recording::{Flag, Record, clock},
};

/// The pause of an actor.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct ProcessPause {
    /// The id of the actor.
    pub pid: ProcessId,
    /// True if the actor is paused: it handles no further messages.
    pub paused: bool,
    /// True if the actor was already paused before this request.
    pub was_paused: bool,
    /// The time at which the pause ends by itself (RFC 3339); absent if the actor is not paused.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(transform = Unit::Time)]
    pub until: Option<String>,
    /// Running time of the current handler, which a pause does not interrupt, in ms; absent if no
    /// handler runs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub handling_for_ms: Option<u64>,
    /// Number of waiting messages; known if their type derives `ArsenalMessage`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mailbox_depth: Option<u64>,
}

/// The choice of which handlers are timed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum MeasureMode {
    /// One handler in 64, and the first handler in each tenth of a second.
    Sampled,
    /// Every handler.
    Full,
}

/// The choice of which handlers of an actor are timed.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct ProcessMeasure {
    /// The id of the actor.
    pub pid: ProcessId,
    /// The handlers that are timed.
    pub mode: MeasureMode,
}

/// Pauses a process for this long.
///
/// # Errors
///
/// `not_found`; `forbidden` if the process is protected; `conflict` if it is not instrumented.
pub fn pause(
    context: &NodeContext,
    address: &ProcessAddress,
    time: Duration,
) -> Result<ProcessPause, OperationError> {
    let table = ProcessTable::of(context)?;
    let cell = table.locate_free(address)?;
    let record = instrumented(&*cell, "be paused")?;
    let was_paused = record.paused_until().is_some();
    let until = record.pause(time);
    Ok(shown(table, &record, was_paused, Some(until)))
}

/// Resumes a paused process.
///
/// # Errors
///
/// As [`pause`].
pub fn resume(
    context: &NodeContext,
    address: &ProcessAddress,
) -> Result<ProcessPause, OperationError> {
    let table = ProcessTable::of(context)?;
    let cell = table.locate_free(address)?;
    let record = instrumented(&*cell, "be paused")?;
    let was_paused = record.resume();
    Ok(shown(table, &record, was_paused, None))
}

fn shown(
    table: &ProcessTable,
    record: &Record,
    was_paused: bool,
    until: Option<Instant>,
) -> ProcessPause {
    let handling = record.handling(clock::nanos());
    ProcessPause {
        pid: table.id(record.local),
        paused: until.is_some(),
        was_paused,
        until: until.map(|until| table.clock.at(until)),
        handling_for_ms: handling.map(|handling| millis(handling.duration)),
        mailbox_depth: record.depth(),
    }
}

/// Measures every handler of a process, or only samples again.
///
/// # Errors
///
/// As [`pause`].
pub fn measure(
    context: &NodeContext,
    address: &ProcessAddress,
    mode: MeasureMode,
) -> Result<ProcessMeasure, OperationError> {
    let table = ProcessTable::of(context)?;
    let cell = table.locate_free(address)?;
    let record = instrumented(&*cell, "be measured")?;
    record.set(Flag::Full, mode == MeasureMode::Full);
    Ok(ProcessMeasure { pid: table.id(record.local), mode })
}
