//! The store of settings: small records that operators change while a program runs, such as named
//! tokens, silences of alerts, and thresholds.
//!
//! [`Settings`] is the interface. In a cluster, the voters (the nodes whose majority decides changes) keep the records,
//! and each node has a copy. A program without a cluster keeps them in a file: [`FileSettings`]. Without a data
//! directory, it has [`MemorySettings`].

mod file;
mod memory;

use std::{fmt, time::Duration};

use arsenal_core::error::OperationError;
pub use file::FileSettings;
use futures_util::future::BoxFuture;
pub use memory::MemorySettings;

/// The result of a request that has to wait for the disk or for the voters.
pub type StoreFuture<'a, T> = BoxFuture<'a, Result<T, OperationError>>;

/// A store of JSON texts, each under a kind (such as `token`) and a name.
///
/// Reads use the local copy: they never wait, and may be out of date. A change is durable once it is
/// acknowledged. The *revision* is a number that changes whenever the local copy does.
pub trait Settings: Send + Sync + 'static {
    /// Returns the name and the JSON text of each record of a kind.
    fn all(&self, kind: &str) -> Vec<(String, Box<str>)>;

    /// Returns the JSON text of one record; `None` if there is no such record.
    fn get(&self, kind: &str, name: &str) -> Option<Box<str>>;

    /// Makes a change within a time limit. Returns false, and changes nothing, if the precondition of
    /// the change does not hold.
    fn change(&self, change: Change, time_limit: Duration) -> StoreFuture<'_, bool>;

    /// Waits until reads show every change that was acknowledged before this call, on any node.
    fn catch_up(&self, time_limit: Duration) -> StoreFuture<'_, ()>;

    /// Returns the current revision, and the kind and name of each record that may have changed since
    /// an earlier revision. The list is `None` if the store cannot tell, so that any record may have.
    fn changed_since(&self, revision: u64) -> (u64, Option<Vec<(String, String)>>);

    /// Resolves once the revision of the store differs from the given revision.
    fn wait_for_change(&self, revision: u64) -> BoxFuture<'_, ()>;
}

impl fmt::Debug for dyn Settings {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("Settings")
    }
}

/// The change of one record.
#[derive(Clone, Debug)]
pub struct Change {
    /// The kind of the record.
    pub kind: &'static str,
    /// The name of the record.
    pub name: String,
    /// The new JSON text of the record; `None` removes the record.
    pub value: Option<String>,
    /// The state that the record must have before the change.
    pub before: Precondition,
}

/// The state that a record must have for a change to be made.
#[derive(Clone, Debug)]
pub enum Precondition {
    /// The change is made whatever the record has, and also if there is no record.
    Anything,
    /// The record must have exactly this text. `None` means that the record must not exist.
    Exactly(Option<Box<str>>),
}

impl Change {
    /// Returns an unconditional change that stores a record, or removes the record if `value` is `None`.
    pub fn set(kind: &'static str, name: &str, value: Option<String>) -> Self {
        Self { kind, name: name.to_owned(), value, before: Precondition::Anything }
    }

    /// Makes the change in a copy of the records. Returns false if its precondition does not hold.
    fn apply_to(self, records: &mut file::Records) -> bool {
        let records_of_kind = records.entry(self.kind.to_owned()).or_default();
        let current_value = records_of_kind.get(&self.name).map(String::as_str);
        if matches!(&self.before, Precondition::Exactly(expected) if expected.as_deref() != current_value)
        {
            return false;
        }
        match self.value {
            Some(value) => records_of_kind.insert(self.name, value),
            None => records_of_kind.remove(&self.name),
        };
        true
    }

    /// Turns the change into a compare-and-swap: the record must have the `expected` text, or must not
    /// exist if `expected` is `None`.
    #[must_use]
    pub fn only_if(self, expected: Option<&str>) -> Self {
        Self { before: Precondition::Exactly(expected.map(Box::from)), ..self }
    }
}
