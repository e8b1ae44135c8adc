//! The start and the end of an actor's record.

use std::sync::Arc;

use crate::{
    recording::{End, History, Record, Types, panics, records},
    trace,
};

/// Returns the record of an actor whose `pre_start` is about to run; creates it if necessary.
pub(crate) fn begin(local: u64, name: Option<&str>, types: Types) -> Arc<Record> {
    panics::note_panics();
    let record = records::begin(local, types);
    if let Some(name) = name {
        record.set_name(name);
    }
    trace::spawned(&record);
    record
}

/// Completes the record of an actor that has started: its supervisor is known from now on.
pub(crate) fn started(record: &Record, supervisor: Option<u64>) {
    let restarts = History::of(record.home).started(supervisor, record.types.actor);
    record.started_under(supervisor, restarts);
    if restarts > 0 {
        History::of(record.home).restarted(record);
    }
}

/// Moves the record of an actor that has ended to the history.
pub(crate) fn end(record: &Record) {
    records::end(record.local);
    if let Some(quota) = record.quota.get() {
        quota.release();
    }
    record.show_nothing();
    record.forget_task();
    // Neither a regular end nor a failure was recorded, so the actor was killed.
    let end = record.end().unwrap_or(End::Killed);
    trace::stopped(record, &end);
    History::of(record.home).ended(record, end);
}
