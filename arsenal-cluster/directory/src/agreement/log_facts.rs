//! What the log of the voters says about itself.

use arsenal_core::lean::from_json;
use serde::{Deserialize, Serialize};

use super::{command::RecordKey, state::Agreed};

/// The kind of the records.
pub(super) const KIND: &str = "voters";

/// The facts about a log, which it has as a record.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct LogFacts {
    /// The store that began the log.
    pub(super) begun_by: u64,
    /// The version of the voter list that its voters follow. Zero until enough of them have joined a new era: before
    /// that, the log is not told to nodes that follow, and grants no names.
    pub(super) list: u64,
}

impl LogFacts {
    pub(super) fn key() -> RecordKey {
        RecordKey::new(KIND, "log")
    }

    pub(super) fn read(agreed: &Agreed) -> Option<Self> {
        from_json(&agreed.record(&Self::key())?.value).ok()
    }

    pub(super) fn to_text(self) -> Box<str> {
        serde_json::to_string(&self).expect("it has only text keys").into()
    }

    /// Returns the key of the record that says that a log has the records of another one.
    pub(super) fn includes(log: u64) -> RecordKey {
        RecordKey::new(KIND, &format!("{log:x}"))
    }

    /// True if the log has the records of another one.
    pub(super) fn has(agreed: &Agreed, log: u64) -> bool {
        Self::read(agreed).is_some_and(|facts| facts.begun_by == log)
            || agreed.record(&Self::includes(log)).is_some()
    }

    /// True if the voters have agreed on the log of an era.
    pub(super) fn is_settled(agreed: &Agreed) -> bool {
        Self::read(agreed).is_none_or(|facts| facts.list > 0)
    }
}
