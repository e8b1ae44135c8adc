//! Keeps the rules, the pause and the ledger as records of the settings.
//!
//! The *pause* is a switch that stops all rules. The *ledger* is the stored list of the attempts, proposals and
//! observations of all rules.
//!
//! The settings live with the voters, or in a file if the program has no cluster. Reads come from this
//! node's copy. Most writes are conditional on the record that was read, so that of two concurrent
//! changes one fails instead of being lost.

use std::{
    collections::BTreeMap,
    mem,
    sync::{Arc, Mutex},
    time::Duration,
};

use arsenal_access::settings::{Change, Settings};
use arsenal_core::{
    error::OperationError, lean::from_json, locks::IgnorePoison as _, registry::Registry,
};
use serde::Serialize;

use super::RemedyPause;
use crate::{
    ledger::{Ledger, LedgerEntry},
    rule::{BUILT_IN_RULES, StoredRule, check_rule_name},
};

/// The kind of the records that hold rules.
pub const RULE: &str = "remedy";

/// The name of the record that holds the pause. The record has the kind of the rules, so that a restore
/// brings back both. No rule can have this name.
const PAUSE_RECORD: &str = "*paused";

/// The kind of the records of the ledger. Backups do not contain them.
const LEDGER_ENTRY: &str = "remedy_attempt";

/// The time for one answer of the settings. A survey (the reading of all inputs of a decision) and the claim of its
/// entry each need one answer, within the lifetime of the survey.
const STORE_TIMEOUT: Duration = Duration::from_secs(3);

/// Checks a record of the kind [`RULE`] from a backup. The error is the reason against the record.
///
/// The steps are not checked: a rule that does not fit the program is restored, and shown as `blocked`.
pub fn check_record(name: &str, value: &str) -> Result<(), String> {
    if name == PAUSE_RECORD {
        from_json::<RemedyPause>(value).map_err(|error| error.to_string())?;
        return Ok(());
    }
    check_rule_name(name).map_err(|reason| format!("the name {reason}"))?;
    let stored: StoredRule = from_json(value).map_err(|error| error.to_string())?;
    // A rule without an author would count as built in, and escape the checks before each use.
    if stored.author.is_none() {
        return Err(String::from("has no `author`"));
    }
    Ok(())
}

/// The typed view of the records that belong to the remedies.
pub(super) struct RemedyStore {
    /// The records of the node.
    settings: Arc<dyn Settings>,
    /// The entries of the ledger by their stored texts. Every round of decisions reads the whole ledger, and this
    /// cache lets it parse only the entries that have changed.
    parsed_entries: Mutex<BTreeMap<Box<str>, Arc<LedgerEntry>>>,
}

impl RemedyStore {
    /// Creates the view of these settings.
    pub(super) fn new(settings: Arc<dyn Settings>) -> Self {
        Self { settings, parsed_entries: Mutex::default() }
    }

    /// Waits until this node's copy has all changes that were acknowledged before the call.
    pub(super) async fn catch_up(&self) -> Result<(), OperationError> {
        self.settings.catch_up(STORE_TIMEOUT).await
    }

    /// Returns all rules by name: the built-in rules whose operations the program has, and the stored
    /// rules, which replace built-in rules of the same name.
    pub(super) fn rules(&self, registry: &Registry) -> BTreeMap<String, StoredRule> {
        let mut rules = BTreeMap::new();
        for (&name, rule) in BUILT_IN_RULES.iter() {
            if rule.steps_and_undo().all(|step| step.spec(registry).is_some()) {
                rules.insert(name.to_owned(), StoredRule { rule: rule.clone(), author: None });
            }
        }
        for (name, record) in self.settings.all(RULE) {
            // This skips the pause, and rules that only a later release can read.
            if let Ok(stored) = from_json(&record) {
                rules.insert(name, stored);
            }
        }
        rules
    }

    /// Returns the stored text of a rule; `None` also for a built-in rule without changes.
    pub(super) fn rule_record(&self, name: &str) -> Option<Box<str>> {
        self.settings.get(RULE, name)
    }

    /// Stores a rule, or removes it for `None`. Fails if its record is no longer `expected_record`.
    pub(super) async fn replace_rule(
        &self,
        name: &str,
        expected_record: Option<&str>,
        rule: Option<&StoredRule>,
    ) -> Result<(), OperationError> {
        self.apply(Change::set(RULE, name, rule.map(to_record)).only_if(expected_record)).await
    }

    /// Returns the pause, if all remedies are paused.
    pub(super) fn pause(&self) -> Option<RemedyPause> {
        let record = self.settings.get(RULE, PAUSE_RECORD)?;
        // A pause that cannot be read still stops all rules.
        Some(from_json(&record).unwrap_or_default())
    }

    /// Stores the pause, or ends the pause for `None`.
    pub(super) async fn set_pause(
        &self,
        pause: Option<&RemedyPause>,
    ) -> Result<(), OperationError> {
        self.apply(Change::set(RULE, PAUSE_RECORD, pause.map(to_record))).await
    }

    /// Returns the ledger as this node's copy has it.
    pub(super) fn ledger(&self) -> Ledger {
        let mut cache = self.parsed_entries.lock().ignore_poison();
        // Only the entries that are still stored go back into the cache.
        let mut earlier_cache = mem::take(&mut *cache);
        let mut ledger = Ledger::default();
        for (name, record) in self.settings.all(LEDGER_ENTRY) {
            ledger.mark_id_as_taken(name.parse().unwrap_or_default());
            let cached = earlier_cache.remove(&record);
            if let Some(entry) = cached.or_else(|| from_json(&record).ok().map(Arc::new)) {
                ledger.insert(Arc::clone(&entry));
                cache.insert(record, entry);
            }
        }
        ledger
    }

    /// Adds an entry to the ledger. Fails if the number of the entry is taken.
    ///
    /// The voters accept a write of an equal value as the repetition of an earlier write. So the entry
    /// must have a new `request_id`; otherwise two claims could both succeed.
    pub(super) async fn claim(&self, entry: &LedgerEntry) -> Result<(), OperationError> {
        let name = entry.attempt.id.to_string();
        // `only_if(None)` requires that the record does not exist yet.
        self.apply(Change::set(LEDGER_ENTRY, &name, Some(to_record(entry))).only_if(None)).await
    }

    /// Applies `edit` to the current state of an entry, stores any change, and returns the new state.
    pub(super) async fn amend(
        &self,
        id: u64,
        edit: impl FnOnce(&mut LedgerEntry),
    ) -> Result<LedgerEntry, OperationError> {
        let name = id.to_string();
        let old_record = self.settings.get(LEDGER_ENTRY, &name).ok_or_else(|| unknown_entry(id))?;
        let mut entry = from_json(&old_record).map_err(|_unreadable| unknown_entry(id))?;
        edit(&mut entry);
        let new_record = to_record(&entry);
        if *new_record != *old_record {
            let change = Change::set(LEDGER_ENTRY, &name, Some(new_record));
            self.apply(change.only_if(Some(&old_record))).await?;
        }
        Ok(entry)
    }

    /// Deletes the oldest closed entries, if the ledger has too many.
    pub(super) async fn prune(&self) -> Result<(), OperationError> {
        for id in self.ledger().ids_to_prune() {
            self.apply(Change::set(LEDGER_ENTRY, &id.to_string(), None)).await?;
        }
        Ok(())
    }

    /// Makes a change. A condition that does not hold is the error `conflict`.
    async fn apply(&self, change: Change) -> Result<(), OperationError> {
        if self.settings.change(change, STORE_TIMEOUT).await? {
            Ok(())
        } else {
            Err(OperationError::conflict(
                "the remedies were changed by another request at the same time",
            )
            .suggest("try again"))
        }
    }
}

/// Returns the error for a number that the ledger does not have.
pub(super) fn unknown_entry(id: u64) -> OperationError {
    OperationError::not_found(format!("no attempt or proposal {id}"))
        .suggest("`remedy.history` lists the attempts and proposals")
}

/// Returns the stored text of a value.
fn to_record(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("all maps in these records have texts as keys")
}
