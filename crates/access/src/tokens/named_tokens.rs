//! The named tokens of one node: checks presented tokens, lists them, and follows the store.
//!
//! Tokens are created in `create.rs` and revoked in `revoke.rs`.
//!
//! A *named token* belongs to one person or program, and has a role, scopes and an expiry. Its record is in the store
//! of settings, which all nodes share. A token has *ended* if it has expired or was revoked. The *history* is a local
//! file with the uses and revocations that this node has seen.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt,
    ops::Bound,
    path::{Path, PathBuf},
    sync::{
        Arc, RwLock, RwLockReadGuard, RwLockWriteGuard,
        atomic::{AtomicBool, Ordering::Relaxed},
    },
    time::Duration,
};

use arsenal_core::{
    credential::Credential,
    error::OperationError,
    lean::CollectInserting as _,
    locks::IgnorePoison as _,
    principal::{Principal, Role},
};
use tokio::{
    sync::{Mutex, Notify},
    time::Instant,
};

use super::{
    NamedToken, TOKEN, TokenRecord, TokenState,
    entry::TokenEntry,
    format::PresentedToken,
    history::{self, TokenHistory},
    table::TokenTable,
};
use crate::{
    local_state,
    settings::{Change, Settings},
    time::{format_epoch_ms, now_ms},
};

/// Maximum wait for one write of a token to the store.
pub(super) const STORE_TIMEOUT: Duration = Duration::from_secs(5);

/// The named tokens, as one node knows them.
pub struct NamedTokens {
    /// The store that has the records of the tokens.
    pub(super) settings: Arc<dyn Settings>,
    table: RwLock<TokenTable>,
    /// The file with this node's [`TokenHistory`]; `None` without a data directory.
    history_file: Option<PathBuf>,
    /// True if a token was used since the history was saved.
    has_unsaved_use: AtomicBool,
    /// True if a token was revoked since the history was saved.
    has_unsaved_revocation: AtomicBool,
    /// Notified when there may be something to save or to store.
    pub(crate) changed: Notify,
    /// The time at which the history was last saved. The lock is held while the file is written.
    history_saved_at: Mutex<Option<Instant>>,
}

impl NamedTokens {
    /// Minimum time between two writes of the history for uses alone. A node that is killed forgets
    /// the uses of at most this time.
    pub(crate) const SAVE_USES_INTERVAL: Duration = Duration::from_secs(60);

    /// Creates an empty table, with the history from the data directory. [`Self::reload_all`] fills it.
    pub(crate) fn new(settings: Arc<dyn Settings>, data_dir: Option<&Path>) -> Self {
        let history_file = data_dir.map(|data_dir| data_dir.join(history::FILE_NAME));
        let history = history_file.as_deref().map_or_default(local_state::read);
        Self {
            settings,
            table: RwLock::new(TokenTable::new(history)),
            history_file,
            has_unsaved_use: AtomicBool::new(false),
            has_unsaved_revocation: AtomicBool::new(false),
            changed: Notify::new(),
            history_saved_at: Mutex::default(),
        }
    }

    /// Returns true if the server has a data directory, without which it has no named tokens.
    pub(crate) const fn has_data_dir(&self) -> bool {
        self.history_file.is_some()
    }

    /// Authenticates the token that a request presents, and notes the use.
    ///
    /// Returns `None` if the token is unknown or its secret is wrong. Returns an error with the
    /// reason if the token has expired or was revoked: only a holder of the secret learns that.
    pub fn caller(&self, token_text: &[u8]) -> Option<Result<Principal, String>> {
        let presented = PresentedToken::parse(token_text)?;
        let table = self.table();
        let entry = table.with_id(presented.id)?;
        entry.has_secret(presented.secret).then(|| self.admit(entry))
    }

    /// Returns the holder of a token that may have ended, so that the audit can say who was refused.
    /// The returned caller has no role.
    pub fn holder(&self, token_text: &[u8]) -> Option<Principal> {
        let presented = PresentedToken::parse(token_text)?;
        let table = self.table();
        let entry = table.with_id(presented.id)?;
        entry.has_secret(presented.secret).then(|| entry.principal.clone().at_most(Role::Nobody))
    }

    /// Returns the caller for a valid token, by its id alone, and notes the use.
    ///
    /// The id is public. It must come from a trusted source, such as the signed text of a session.
    pub fn caller_with_id(&self, token_id: &str) -> Option<Principal> {
        let table = self.table();
        let entry = table.with_id(token_id.as_bytes())?;
        self.admit(entry).ok()
    }

    /// Returns the caller for a token and notes the use, or returns the reason why the token has ended.
    fn admit(&self, entry: &TokenEntry) -> Result<Principal, String> {
        let now_ms = now_ms();
        let ending = match entry.record.state(now_ms) {
            TokenState::Valid => {
                if entry.note_use(now_ms) {
                    self.has_unsaved_use.store(true, Relaxed);
                    self.changed.notify_one();
                }
                return Ok(entry.principal.clone());
            }
            TokenState::Expired => "expired",
            TokenState::Revoked => "was revoked",
        };
        let end = format_epoch_ms(entry.end_ms().unwrap_or_default());
        Err(format!("the token `{}` {ending} at {end}", entry.name))
    }

    /// Returns the credential of the token with a name, even if the token has ended.
    pub(crate) fn credential_of(&self, name: &str) -> Option<Arc<Credential>> {
        self.table().by_name.get(name)?.principal.credential().cloned()
    }

    /// Returns true if there is a token with this name that is neither revoked nor expired.
    pub fn is_valid(&self, name: &str) -> bool {
        self.table().by_name.get(name).is_some_and(|entry| entry.is_valid(now_ms()))
    }

    /// Returns true if there is a token with this name, even if it has ended.
    pub fn is_listed(&self, name: &str) -> bool {
        self.table().by_name.contains_key(name)
    }

    /// Returns a page of the tokens that a caller may see, ordered by name. The page begins after
    /// `after_name`. With a `state`, it has only the tokens in that state.
    pub fn list(
        &self,
        caller: &Principal,
        state: Option<TokenState>,
        after_name: &str,
        limit: usize,
    ) -> Vec<NamedToken> {
        let table = self.table();
        let now_ms = now_ms();
        table
            .by_name
            .range::<str, _>((Bound::Excluded(after_name), Bound::Unbounded))
            .filter(|(_, entry)| entry.is_managed_by(caller))
            .filter(|(_, entry)| state.is_none_or(|state| entry.record.state(now_ms) == state))
            .take(limit)
            .map(|(name, entry)| entry.record.to_listing(name, now_ms))
            .collect()
    }

    /// Returns the last use on this node, by id, for those of the given tokens that were used here.
    pub(crate) fn last_uses(&self, token_ids: &[String]) -> BTreeMap<String, u64> {
        let table = self.table();
        let entries = token_ids.iter().filter_map(|token_id| table.with_id(token_id.as_bytes()));
        entries.filter_map(|entry| entry.last_use()).collect_inserting()
    }

    /// Applies the record that the store has for one name, or its absence.
    pub(crate) fn reload(&self, name: &str) {
        // The table is locked before the store is read. Otherwise, of two concurrent reloads, the
        // one with the older record could be applied last.
        let mut table = self.table_mut();
        let stored_json = self.settings.get(TOKEN, name);
        let is_stored = stored_json.is_some();
        let is_newly_revoked = table.apply(name, stored_json);
        if is_stored && !table.by_name.contains_key(name) {
            tracing::warn!(name, "the record of a named token is damaged, so the token is refused");
        }
        if is_newly_revoked {
            self.has_unsaved_revocation.store(true, Relaxed);
        }
        self.changed.notify_one();
    }

    /// Returns true if the history file has all uses and revocations, and the store all revocations.
    pub(crate) fn is_saved(&self) -> bool {
        !self.has_unsaved_use.load(Relaxed)
            && !self.has_unsaved_revocation.load(Relaxed)
            && !self.table().has_unstored_revocations
    }

    /// Applies all records of the store, and removes the tokens that the store no longer has.
    pub(crate) fn reload_all(&self) {
        let mut names: BTreeSet<String> = self.table().by_name.keys().cloned().collect_inserting();
        names.extend(self.settings.all(TOKEN).into_iter().map(|(name, _json)| name));
        for name in names {
            self.reload(&name);
        }
    }

    /// Writes the history to its file if there is a new revocation, or if there is a new use and the
    /// last write was at least `uses_interval` ago.
    pub(crate) async fn save_history(&self, uses_interval: Duration) {
        let Some(file) = &self.history_file else { return };
        let mut saved_at = self.history_saved_at.lock().await;
        let is_interval_over = saved_at.is_none_or(|saved_at| saved_at.elapsed() >= uses_interval);
        let are_uses_due = is_interval_over && self.has_unsaved_use.swap(false, Relaxed);
        let are_revocations_due = self.has_unsaved_revocation.swap(false, Relaxed);
        if !are_uses_due && !are_revocations_due {
            return;
        }
        let is_saved = local_state::write(file, self.current_history()).await;
        if !is_saved {
            // The write is retried after the interval. It has the revocations, too.
            self.has_unsaved_use.store(true, Relaxed);
        }
        *saved_at = Some(Instant::now());
    }

    /// Returns a copy of the history with the latest uses. Uses of removed tokens are dropped.
    fn current_history(&self) -> TokenHistory {
        let mut table = self.table_mut();
        let uses = table.by_name.values().filter_map(|entry| entry.last_use()).collect_inserting();
        table.history.used = uses;
        table.history.clone()
    }

    /// Replaces the record of a token in the store, if the store still has `expected_json` for it.
    /// `None` stands for no record on either side. Returns false if the store has something else.
    pub(super) async fn compare_and_swap(
        &self,
        name: &str,
        expected_json: Option<&str>,
        new_record: Option<&TokenRecord>,
    ) -> Result<bool, OperationError> {
        let new_json = new_record.map(TokenRecord::to_json);
        let change = Change::set(TOKEN, name, new_json).only_if(expected_json);
        let outcome = self.settings.change(change, STORE_TIMEOUT).await;
        // Also after a failure: a write that timed out may have been applied.
        self.reload(name);
        outcome
    }

    /// Returns the entry of the token that a caller has authenticated with, if that is a named token.
    pub(super) fn entry_of(&self, caller: &Principal) -> Option<Arc<TokenEntry>> {
        let credential = caller.credential()?;
        self.table().with_id(credential.id.as_bytes()).cloned()
    }

    pub(super) fn table(&self) -> RwLockReadGuard<'_, TokenTable> {
        self.table.read().ignore_poison()
    }

    pub(super) fn table_mut(&self) -> RwLockWriteGuard<'_, TokenTable> {
        self.table.write().ignore_poison()
    }
}

impl fmt::Debug for NamedTokens {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "NamedTokens({})", self.table().by_name.len())
    }
}
