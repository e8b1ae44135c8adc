//! The settings of a cluster: the voters keep them.

use std::{sync::Weak, time::Duration};

use arsenal_core::error::OperationError;
use arsenal_directory::agreement::{Command, Expected, RecordKey};
use arsenal_node::Settings;
use async_trait::async_trait;

use crate::node::ClusterNode;

/// Weak, because the node owns its settings.
pub(crate) struct AgreedSettings(pub(crate) Weak<ClusterNode>);

impl AgreedSettings {
    async fn decide(&self, command: Command, time: Duration) -> Result<(), OperationError> {
        let ended = || OperationError::internal().because("the node has ended");
        self.0.upgrade().ok_or_else(ended)?.decide(command, time).await?;
        Ok(())
    }
}

#[async_trait]
impl Settings for AgreedSettings {
    fn all(&self, kind: &str) -> Vec<(String, Box<str>)> {
        let Some(node) = self.0.upgrade() else { return Vec::new() };
        node.directory().agreement().look(|agreed| {
            agreed.records(kind).map(|(name, row)| (name.to_owned(), row.value.clone())).collect()
        })
    }

    async fn add(
        &self,
        kind: &str,
        name: &str,
        value: String,
        time: Duration,
    ) -> Result<(), OperationError> {
        let (key, value) = (RecordKey::new(kind, name), value.into());
        self.decide(Command::Put { key, value, expected: Expected::Nothing }, time).await
    }

    async fn set(
        &self,
        kind: &str,
        name: &str,
        value: Option<String>,
        time: Duration,
    ) -> Result<(), OperationError> {
        let (key, expected) = (RecordKey::new(kind, name), Expected::Anything);
        let command = match value {
            Some(value) => Command::Put { key, value: value.into(), expected },
            None => Command::Remove { key, expected },
        };
        self.decide(command, time).await
    }
}
