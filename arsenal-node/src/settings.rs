//! The store of what operators have set for the whole cluster.

use std::time::Duration;

use arsenal_core::error::OperationError;
use async_trait::async_trait;

/// Records of JSON text, by kind and name. Reads are local; a change is stored when it is acknowledged.
#[async_trait]
pub trait Settings: Send + Sync + 'static {
    /// Returns the records of a kind, with their names.
    fn all(&self, kind: &str) -> Vec<(String, Box<str>)>;

    /// Stores a record within this time, unless there is one with the name.
    async fn add(
        &self,
        kind: &str,
        name: &str,
        value: String,
        time: Duration,
    ) -> Result<(), OperationError>;

    /// Stores a record within this time, or removes it.
    async fn set(
        &self,
        kind: &str,
        name: &str,
        value: Option<String>,
        time: Duration,
    ) -> Result<(), OperationError>;
}
