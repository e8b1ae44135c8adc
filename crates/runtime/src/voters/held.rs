//! The records that a repair or a recovery has held back. They have no effect until an operator
//! keeps them, and stay until an operator keeps or drops them.

use std::{collections::BTreeSet, sync::Arc, time::Duration};

use arsenal_actors::{process::AnyJson, secrets::shown_record};
use arsenal_core::{answer::columns, error::OperationError, lean::from_json};
use arsenal_directory::agreement::{Agreed, Command, Expected, HeldRecord};
use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Value, value::RawValue};
use tokio::time::Instant;

use super::{Backup, BackupRecord};
use crate::voters::Voters;

/// Number of held records whose removal the voters decide at the same time.
const AT_ONCE: usize = 64;

/// A version of a record that is held back: it has no effect until an operator keeps it.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
#[schemars(transform = columns(["id", "kind", "name", "Deletion=is_deletion", "Other_version=has_other_version"]))]
pub struct HeldRow {
    /// The id of this version.
    pub id: String,
    /// The kind of record.
    pub kind: String,
    /// The name of the record within its kind.
    pub name: String,
    /// True if this version is the deletion of the record.
    #[serde(default)]
    pub is_deletion: bool,
    /// True if another version is in effect.
    pub has_other_version: bool,
    /// The content of the record; `null` for a deletion.
    pub value: AnyJson,
}

/// A selection among the records that are held back.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HeldChoice {
    /// All held records.
    All,
    /// The held records with these ids.
    Ids(BTreeSet<String>),
}

/// The result of keeping or dropping records.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct HeldOutcome {
    /// Number of records that were kept or dropped.
    pub done: usize,
    /// Number of records that are still held back.
    pub held: usize,
}

impl Voters {
    /// Returns at most `limit` held records in the order of their ids, beginning after the id
    /// `after`.
    pub fn held_records(&self, after: &str, limit: usize) -> Vec<HeldRow> {
        self.node.directory().agreement().look(|agreed| {
            let row = |held: HeldRecord| {
                let has_other_version = agreed.record(&held.key).is_some();
                let BackupRecord { kind, name, value } = as_in_backup(&held);
                let value = AnyJson(shown_record(&value.0));
                HeldRow {
                    is_deletion: held.is_deletion(),
                    id: held.id,
                    kind,
                    name,
                    has_other_version,
                    value,
                }
            };
            agreed.held_after(after).take(limit).map(row).collect()
        })
    }

    /// Puts held records into effect, as a restore would. A record that has another version in
    /// effect stays held back, unless `replaces` is true.
    ///
    /// # Errors
    ///
    /// `not_found` for an unknown id, and the errors of [`restore`](Self::restore).
    pub async fn keep_held(
        self: &Arc<Self>,
        choice: &HeldChoice,
        replaces: bool,
        time: Duration,
    ) -> Result<HeldOutcome, OperationError> {
        let deadline = Instant::now() + time;
        let mut chosen = self.chosen(choice, time / 2).await?;
        // Of several versions of a record, only one can be in effect.
        let mut keys = BTreeSet::new();
        chosen.retain(|held| keys.insert(held.key.clone()));
        let values = chosen.iter().filter(|held| !held.is_deletion());
        let records = values.map(as_in_backup).collect();
        let records = self.check_backup(Backup { records }).await?.records;
        self.write_records(records, replaces, deadline).await?;
        for held in chosen.iter().filter(|held| held.is_deletion() && replaces) {
            let remove = Command::Remove { key: held.key.clone(), expected: Expected::Anything };
            self.node.decide(remove, deadline.saturating_duration_since(Instant::now())).await?;
        }
        chosen.retain(|held| self.is_in_effect(held));
        self.forget(chosen, deadline).await
    }

    /// Returns true if the agreed state has the version that is held back.
    fn is_in_effect(&self, held: &HeldRecord) -> bool {
        let agreement = self.node.directory().agreement();
        let Some(stored) = agreement.look(|agreed| agreed.record(&held.key).cloned()) else {
            return held.is_deletion();
        };
        // Compared as values, because a record is written in another spelling of the same JSON.
        let read = |text: &str| from_json::<Value>(text).ok();
        read(&stored.value) == read(&held.value)
    }

    /// Drops held records permanently.
    ///
    /// # Errors
    ///
    /// `not_found` for an unknown id; an error if the voters do not decide.
    pub async fn drop_held(
        self: &Arc<Self>,
        choice: &HeldChoice,
        time: Duration,
    ) -> Result<HeldOutcome, OperationError> {
        let deadline = Instant::now() + time;
        self.forget(self.chosen(choice, time / 2).await?, deadline).await
    }

    /// Fails with `not_found` if a choice names a record that is not held back. Changes nothing.
    pub async fn check_held_choice(
        &self,
        choice: &HeldChoice,
        time: Duration,
    ) -> Result<(), OperationError> {
        self.chosen(choice, time).await.map(drop)
    }

    /// Returns the selected records, from a copy that the voters have confirmed.
    async fn chosen(
        &self,
        choice: &HeldChoice,
        time: Duration,
    ) -> Result<Vec<HeldRecord>, OperationError> {
        self.node.confirm_copy(time).await?;
        let mut held: Vec<HeldRecord> =
            self.node.directory().agreement().look(|agreed| agreed.held_after("").collect());
        if let HeldChoice::Ids(ids) = choice {
            held.retain(|held| ids.contains(&held.id));
            let is_unknown = |id: &&String| held.binary_search_by_key(id, |held| &held.id).is_err();
            if let Some(id) = ids.iter().find(is_unknown) {
                return Err(OperationError::not_found(format!("no record `{id}` is held back")));
            }
        }
        Ok(held)
    }

    /// Removes records from the list of held records.
    async fn forget(
        self: &Arc<Self>,
        records: Vec<HeldRecord>,
        deadline: Instant,
    ) -> Result<HeldOutcome, OperationError> {
        let done = records.len();
        let forget = |held: HeldRecord| {
            self.node.decide(held.forget(), deadline.saturating_duration_since(Instant::now()))
        };
        let forgotten = stream::iter(records).map(forget).buffer_unordered(AT_ONCE);
        forgotten.map_ok(drop).try_collect::<()>().await?;
        Ok(HeldOutcome { done, held: self.node.directory().agreement().look(Agreed::held_count) })
    }
}

/// Returns a held record in the form that a backup has.
fn as_in_backup(held: &HeldRecord) -> BackupRecord {
    // Damaged bytes are shown as `null`, which cannot be kept.
    let value = RawValue::from_string(held.value.to_string()).unwrap_or_default();
    BackupRecord {
        kind: held.key.kind.to_string(),
        name: held.key.name.to_string(),
        value: AnyJson(value),
    }
}
