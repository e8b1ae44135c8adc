//! Writes the records of a backup, after all of them have been checked.

use std::{collections::BTreeMap, sync::Arc, time::Duration};

use arsenal_core::{
    decode::Misread,
    error::{Code, OperationError, Violation},
    lean::{CollectInserting as _, from_json},
    membership::Ran,
};
use arsenal_directory::agreement::{Answer, Command, Expected, RecordKey};
use futures_util::{StreamExt as _, stream};
use serde_json::Value;
use tokio::{sync::Semaphore, time::Instant};

use super::{Backup, BackupRecord, Epochs, Restored, is_epochs};
use crate::voters::Voters;

/// Maximum number of records that are written at the same time.
const AT_ONCE: usize = 256;

/// Maximum total size of the records that are written at the same time, so that other decisions are
/// not delayed. A larger record is written alone.
const BYTES_AT_ONCE: u32 = 256 << 10;

/// Maximum time for the voters to answer before the first record is written.
const ANSWERED_WITHIN: Duration = Duration::from_secs(10);

/// Maximum number of characters of a kind or a name in a violation.
const NAME_SHOWN_MAX: usize = 80;

impl Voters {
    /// Checks all records of a backup, and returns it.
    ///
    /// # Errors
    ///
    /// `invalid_input` with the violations of all records.
    pub async fn check_backup(self: &Arc<Self>, backup: Backup) -> Result<Backup, OperationError> {
        let voters = Arc::clone(self);
        self.node.run_blocking(move || {
            let refusal = OperationError::invalid_input(voters.violations_of(&backup.records));
            if refusal.violations().is_empty() {
                return Ok(backup);
            }
            Err(refusal.suggest(
                "nothing was written; correct these records, or leave them out (`--skip-invalid` on the command line)",
            ))
        })
        .await?
    }

    /// Writes the records of a backup. A record that exists already is overwritten only if
    /// `replaces` is true.
    ///
    /// # Errors
    ///
    /// `invalid_input` if any record is invalid; then nothing is written. `distributed_timeout` if
    /// the voters do not decide on all records in time; the records written so far stay.
    pub async fn restore(
        self: &Arc<Self>,
        backup: Backup,
        replaces: bool,
        time: Duration,
    ) -> Result<Restored, OperationError> {
        let deadline = Instant::now() + time;
        let time_left = || deadline.saturating_duration_since(Instant::now());
        let records = self.check_backup(backup).await?.records;
        let total = records.len();
        let (epochs, records): (Vec<_>, Vec<_>) =
            records.into_iter().partition(|record| is_epochs(&record.kind, &record.name));
        let epochs = epochs.first().and_then(|record| from_json(record.value.0.get()).ok());

        self.node.catch_up_with_voters(time_left().min(ANSWERED_WITHIN)).await?;
        let is_raised = self.continue_epochs(epochs, time_left().min(ANSWERED_WITHIN)).await?;
        let written = self.write_records(records, replaces, deadline).await?;
        let written = written + usize::from(is_raised && epochs.is_some());
        Ok(Restored { written, kept: total - written })
    }

    /// Writes records that have been checked. Returns the number of records that were changed.
    pub(crate) async fn write_records(
        self: &Arc<Self>,
        records: Vec<BackupRecord>,
        replaces: bool,
        deadline: Instant,
    ) -> Result<usize, OperationError> {
        let time_left = || deadline.saturating_duration_since(Instant::now());
        let mut written = 0;
        let voters = Arc::clone(self);
        let changes = self.node.run_blocking(move || voters.changes(records, replaces)).await?;
        let expected = if replaces { Expected::Anything } else { Expected::Nothing };
        let byte_budget = &Semaphore::new(BYTES_AT_ONCE as usize);
        let writes = changes.into_iter().map(|(key, value)| async move {
            let bytes = u32::try_from(value.len()).unwrap_or(u32::MAX).min(BYTES_AT_ONCE);
            let _permit = byte_budget.acquire_many(bytes).await;
            self.node.decide(Command::Put { key, value, expected }, time_left()).await
        });
        let mut writes = stream::iter(writes).buffer_unordered(AT_ONCE);
        while let Some(answer) = writes.next().await {
            let answer = answer.map_err(|undecided| {
                let detail = format!("{undecided}; at least {written} records were written");
                let is_untouched = written == 0 && undecided.ran == Ran::No;
                let code =
                    if is_untouched { Code::ClusterUnstable } else { Code::DistributedTimeout };
                OperationError::new(code, detail)
                    .suggest("repeat the restore: it continues with the records that are missing")
            })?;
            written += usize::from(matches!(answer, Answer::Done(_)));
        }
        Ok(written)
    }

    /// Returns the violations of all records, each with a pointer into the backup and the name of
    /// its record.
    fn violations_of(&self, records: &[BackupRecord]) -> impl Iterator<Item = Violation> {
        let mut earlier_values = BTreeMap::new();
        records.iter().enumerate().flat_map(move |(index, BackupRecord { kind, name, value })| {
            let json = value.0.get();
            let mut mistakes = self.check_record(kind, name, json);
            let earlier_json = earlier_values.insert((kind, name), json);
            if earlier_json.is_some_and(|earlier_json| earlier_json != json) {
                let message = String::from("is given twice, with different values");
                mistakes.push(Misread { pointer: String::from("/name"), message });
            }
            mistakes.into_iter().map(move |Misread { pointer, message }| {
                let message =
                    format!("{message} ({kind:.NAME_SHOWN_MAX$} `{name:.NAME_SHOWN_MAX$}`)");
                let pointer = format!("/records/{index}{pointer}");
                Violation { pointer, ..Violation::of_body("records", message) }
            })
        })
    }

    /// Makes new epochs continue above the epochs of a backup. Returns false if nothing was raised.
    async fn continue_epochs(
        self: &Arc<Self>,
        epochs: Option<Epochs>,
        time: Duration,
    ) -> Result<bool, OperationError> {
        let agreement = self.node.directory().agreement();
        let highest = epochs.map(|epochs| epochs.highest);
        let Some(raise) = agreement.raise_epochs(highest, self.node.clock().millis()) else {
            return Ok(false);
        };
        if self.all_add_epoch_offsets() {
            self.node.decide(raise, time).await?;
            return Ok(true);
        }
        // Some node runs an earlier release, where a child that moved there would get a lower
        // epoch. That matters only for the backup of another cluster: the bound in a backup of this
        // cluster is at most the present bound.
        if highest.is_some_and(|highest| agreement.is_beyond_epochs(highest)) {
            let detail = "nodes of an earlier release cannot issue epochs that are higher than \
                          those of this backup";
            return Err(OperationError::conflict(detail).suggest("upgrade all nodes first"));
        }
        tracing::warn!("a restore does not raise the epochs: some nodes run an earlier release");
        Ok(false)
    }

    /// Returns true if all other nodes run a release that can raise its epochs.
    fn all_add_epoch_offsets(&self) -> bool {
        let members = self.node.members();
        let mut facts = members.others().values().filter_map(|state| state.facts.as_ref());
        facts.all(|(facts, _)| facts.node.adds_epoch_offsets)
    }

    /// Returns the records that have to be written, as compact JSON.
    fn changes(&self, records: Vec<BackupRecord>, replaces: bool) -> BTreeMap<RecordKey, Box<str>> {
        let agreement = self.node.directory().agreement();
        let read = |text: &str| from_json::<Value>(text).ok();
        let changes = records.into_iter().filter_map(|BackupRecord { kind, name, value }| {
            let key = RecordKey::new(&kind, &name);
            let value = read(value.0.get())?;
            let stored =
                agreement.look(|agreed| agreed.record(&key).map(|record| record.value.clone()));
            let needs_write = match stored {
                None => true,
                Some(stored) => replaces && read(&stored).as_ref() != Some(&value),
            };
            needs_write.then(|| (key, value.to_string().into()))
        });
        changes.collect_inserting()
    }
}
