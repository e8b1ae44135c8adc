//! Backup and restore of what the voters keep.

mod checks;
mod kinds;
mod restore;

use std::{sync::Arc, time::Duration};

use arsenal_access::tokens::TOKEN;
use arsenal_actors::{process::AnyJson, secrets::shown_record};
use arsenal_core::error::OperationError;
use arsenal_directory::agreement::{Answer, Command, Expected, Record, RecordKey};
use arsenal_node::{alerts::SILENCE, health::THRESHOLD};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::value::{RawValue, to_raw_value};

pub use self::checks::{Mistakes, RESTORED_RECORD_BYTES_MAX, RecordKind, fields, reads};
pub(super) use self::kinds::kinds_of_node;
use crate::voters::Voters;

/// The kinds of records that a backup holds. A backup has all of these kinds, including the kinds
/// of tools that this node lacks.
const KINDS: [&str; 8] =
    ["child", "group", "remedy", SETTING, "sandbox", SILENCE, THRESHOLD, TOKEN];

/// The kind of the records with settings of the cluster.
pub const SETTING: &str = "setting";

/// The name of the setting that holds the [`Epochs`]. It exists in backups only.
const EPOCHS: &str = "epochs";

/// Everything that the voters keep for the cluster.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(extend("x-arsenal-document" = true))]
pub struct Backup {
    /// The records.
    pub records: Vec<BackupRecord>,
}

/// A record of the voters.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(extend("x-arsenal-batch-key" = ["kind", "name"]))]
pub struct BackupRecord {
    /// The kind of record.
    pub kind: String,
    /// The name of the record within its kind.
    pub name: String,
    /// The content of the record.
    pub value: AnyJson,
}

/// The result of restoring a backup.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Restored {
    /// Number of records that were written.
    pub written: usize,
    /// Number of records that were left unchanged.
    pub kept: usize,
}

/// The bound on the epochs of the cluster from which a backup was taken. A restore lets new epochs
/// continue above it.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, JsonSchema)]
struct Epochs {
    /// A number that no epoch of that cluster exceeds.
    highest: u64,
}

impl Voters {
    /// Returns everything that the voters keep for the cluster, with all changes that were acknowledged before the call.
    ///
    /// # Errors
    ///
    /// `cluster_unstable` if the voters do not confirm in time that the copy of this node is current.
    pub async fn current_backup(
        self: &Arc<Self>,
        time: Duration,
    ) -> Result<Backup, OperationError> {
        self.node.catch_up_with_voters(time).await.map_err(|error| {
            OperationError::from(error).suggest(
                "try again, or ask another node; if the voters are lost, `supervisor.salvage` returns the copy of \
                 this node",
            )
        })?;
        let voters = Arc::clone(self);
        self.node.run_blocking(move || voters.backup()).await
    }

    /// Returns everything that the voters keep for the cluster, at the last revision that this node knows.
    pub fn backup(&self) -> Backup {
        let agreement = self.node.directory().agreement();
        let records = agreement.look(|agreed| agreed.all_records().clone());
        let rows = records.into_iter().filter(|(key, _)| KINDS.contains(&&*key.kind));
        // A restore by an earlier release stores the epochs like any other setting. That stale
        // record is left out.
        let rows = rows.filter(|(key, _)| !is_epochs(&key.kind, &key.name));
        let rows = rows.filter_map(|(key, record)| {
            let value = AnyJson(RawValue::from_string(record.value.into()).ok()?);
            Some(BackupRecord { kind: key.kind.into(), name: key.name.into(), value })
        });
        // The epochs come first, so that a restore in batches has raised them before it writes any
        // child.
        let epochs = agreement.epoch_bound().map(|highest| BackupRecord {
            kind: SETTING.to_owned(),
            name: EPOCHS.to_owned(),
            value: AnyJson(to_raw_value(&Epochs { highest }).expect("it has only text keys")),
        });
        Backup { records: epochs.into_iter().chain(rows).collect() }
    }

    /// Removes a record that a restore would refuse. Returns the record.
    ///
    /// # Errors
    ///
    /// `not_found`; `conflict` if the record is valid, or belongs to a tool that the node lacks;
    /// `cluster_unstable` if the voters do not decide.
    pub async fn delete_invalid_record(
        self: &Arc<Self>,
        kind: &str,
        name: &str,
        time: Duration,
    ) -> Result<BackupRecord, OperationError> {
        let record = self.find_invalid_record(kind, name, time / 2).await?;
        let key = RecordKey::new(kind, name);
        // Bound to the revision that was checked, so that a record that has become valid is not
        // removed.
        let remove = Command::Remove { key, expected: Expected::Revision(record.revision) };
        if self.node.decide(remove, time / 2).await? == Answer::Outdated {
            return Err(OperationError::conflict(format!(
                "the record `{name}` has changed in the meantime"
            )));
        }
        let value = shown_record(&RawValue::from_string(record.value.into()).unwrap_or_default());
        Ok(BackupRecord { kind: kind.to_owned(), name: name.to_owned(), value: AnyJson(value) })
    }

    /// Fails as [`Self::delete_invalid_record`] would fail, but changes nothing.
    pub async fn check_record_removal(
        self: &Arc<Self>,
        kind: &str,
        name: &str,
        time: Duration,
    ) -> Result<(), OperationError> {
        self.find_invalid_record(kind, name, time).await.map(drop)
    }

    /// Returns a record if it exists and is invalid, from a copy that has all acknowledged changes.
    async fn find_invalid_record(
        self: &Arc<Self>,
        kind: &str,
        name: &str,
        time: Duration,
    ) -> Result<Record, OperationError> {
        self.node.catch_up_with_voters(time).await?;
        let key = RecordKey::new(kind, name);
        let record = self.node.directory().agreement().look(|agreed| agreed.record(&key).cloned());
        let record = record.filter(|_| KINDS.contains(&kind)).ok_or_else(|| {
            OperationError::not_found(format!("the voters keep no {kind} `{name}`"))
        })?;
        if self.rules(kind).is_none() {
            let error = OperationError::conflict(format!("this program cannot check a {kind}"));
            return Err(error.suggest(
                "send the request to a node whose program has the feature for this kind of record",
            ));
        }
        if self.check_record(kind, name, &record.value).is_empty() {
            let error = OperationError::conflict(format!("the {kind} `{name}` is valid"));
            return Err(error.suggest(
                "only invalid records are deleted this way; delete a valid one with the operation \
                 for its kind",
            ));
        }
        Ok(record)
    }
}

/// Returns true for the record that holds the [`Epochs`].
fn is_epochs(kind: &str, name: &str) -> bool {
    kind == SETTING && name == EPOCHS
}
