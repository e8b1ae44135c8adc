//! Sessions that were ended before their expiry.
//!
//! A session is a signed text that the client keeps, so servers store nothing when it begins. They
//! only keep a deny list: the ids of the sessions that were signed out, until these would have
//! expired anyway. A sign-out takes effect on this node at once, and reaches the other nodes through
//! the store of settings: the records that the voting nodes of a cluster keep, and that each node copies.

use std::{
    collections::{BTreeMap, BTreeSet},
    path::{Path, PathBuf},
    sync::{Arc, Mutex, MutexGuard},
    time::{Duration, SystemTime},
};

use arsenal_core::{
    credential::Revocation,
    error::{Code, OperationError},
    lean::from_json,
    locks::IgnorePoison as _,
};
use serde::{Deserialize, Serialize};
use tokio::sync::Notify;

use crate::{
    local_state,
    settings::{Change, Settings},
    time::{now_ms, to_epoch_ms},
};

/// The kind of the records of sign-outs in the store. A record is named by the id of its session.
pub(crate) const SIGN_OUT: &str = "sign_out";

/// The file in the data directory that has this node's copy of the sign-outs.
const FILE_NAME: &str = "sign-outs.json";

/// Maximum number of sign-outs that are kept for one token. Any caller may sign out, also a reader,
/// and must not be able to fill the store that way.
const PER_TOKEN_MAX: usize = 1_000;

/// Time for which a sign-out is kept after its session has expired, because the clocks of nodes differ.
const CLOCK_SKEW_MARGIN_MS: u64 = 3_600_000;

/// Number of obsolete records that each sign-out removes. A sign-out adds one record, so with two
/// the obsolete records drain without a task of their own.
const PRUNED_PER_SIGN_OUT: usize = 2;

/// Maximum wait for a write to the store. A sign-out that takes longer is stored in the background.
const STORE_TIMEOUT: Duration = Duration::from_secs(2);

/// The sessions that were signed out, and the signals by which running requests learn of a sign-out.
#[derive(Debug)]
pub struct SignOuts {
    /// The store that carries sign-outs to other nodes; `None` without a data directory.
    settings: Option<Arc<dyn Settings>>,
    /// The local copy of the sign-outs. A node that does not vote starts with an empty store, and
    /// without this file would accept the ended sessions again.
    file: Option<PathBuf>,
    state: Mutex<SessionTable>,
    /// Notified when there may be something to save or to store.
    pub(crate) changed: Notify,
}

/// The sessions that this node knows, by their ids.
#[derive(Debug, Default)]
struct SessionTable {
    /// The signals of the sessions that requests have used lately.
    active: BTreeMap<String, Revocation>,
    /// The deny list.
    ended: BTreeMap<String, SignOut>,
    /// The ended sessions that are not in the store yet, so that other nodes still accept them.
    pending: BTreeSet<String>,
    /// True if `ended` has sessions that the local file lacks.
    is_dirty: bool,
}

/// The record of one ended session, in the store and in the local file.
#[derive(Clone, Debug, Serialize, Deserialize)]
struct SignOut {
    /// The time at which the session would have expired, in milliseconds since 1970.
    until_ms: u64,
    /// The id of the credential that the session was opened with, for [`PER_TOKEN_MAX`].
    credential: String,
}

impl SignOuts {
    /// Creates the table with the sign-outs of the local file.
    pub(crate) fn new(settings: Arc<dyn Settings>, data_dir: Option<&Path>) -> Self {
        let file = data_dir.map(|data_dir| data_dir.join(FILE_NAME));
        let ended = file.as_deref().map_or_default(local_state::read);
        Self {
            settings: data_dir.is_some().then_some(settings),
            file,
            changed: Notify::new(),
            state: Mutex::new(SessionTable { ended, ..SessionTable::default() }),
        }
    }

    /// Returns the signal that fires when a session is signed out; `None` if that has happened already.
    pub fn session(&self, session_id: &str) -> Option<Revocation> {
        let mut state = self.state();
        if state.ended.contains_key(session_id) {
            return None;
        }
        if !state.active.contains_key(session_id) {
            // The table is about to grow. A signal that no request holds has nobody to notify.
            state.active.retain(|_, signal| signal.is_shared());
        }
        let signal = state.active.entry(session_id.to_owned()).or_default();
        Some(signal.clone())
    }

    /// Signs out a session that would otherwise last until `expires_at`.
    ///
    /// Returns false if the store could not be changed. The session has then ended on this node, and
    /// other nodes learn of it later.
    pub async fn end(
        &self,
        session_id: &str,
        credential_id: &str,
        expires_at: SystemTime,
    ) -> Result<bool, OperationError> {
        let sign_out =
            SignOut { until_ms: to_epoch_ms(expires_at), credential: credential_id.to_owned() };
        let pruned_ids = self.end_locally(session_id, sign_out)?;
        let is_stored = self.store(session_id).await;
        if is_stored && let Some(settings) = &self.settings {
            for pruned_id in pruned_ids {
                // If the removal fails, the record is loaded again, and a later sign-out prunes it.
                let removal = Change::set(SIGN_OUT, &pruned_id, None);
                drop(settings.change(removal, STORE_TIMEOUT).await);
            }
        }
        Ok(is_stored)
    }

    /// Adds a session to this node's deny list. Returns the ids of the obsolete records that it pruned.
    fn end_locally(
        &self,
        session_id: &str,
        sign_out: SignOut,
    ) -> Result<Vec<String>, OperationError> {
        let mut state = self.state();
        let now_ms = now_ms();
        if state.count_for(&sign_out.credential, now_ms) >= PER_TOKEN_MAX {
            let detail = format!(
                "the session stays valid, because its token has reached the limit of {PER_TOKEN_MAX} recent sign-outs"
            );
            return Err(OperationError::new(Code::RateLimited, detail)
                .suggest("revoke the token to end all its sessions"));
        }
        state.end(session_id, sign_out);
        self.changed.notify_one();
        if self.settings.is_some() {
            state.pending.insert(session_id.to_owned());
        }
        Ok(state.prune(now_ms))
    }

    /// Returns true if the local file and the store have all sign-outs.
    pub(crate) fn is_saved(&self) -> bool {
        let state = self.state();
        !state.is_dirty && state.pending.is_empty()
    }

    /// Writes the local file, if there are sign-outs that it lacks.
    pub(crate) async fn save(&self) {
        let is_dirty = std::mem::take(&mut self.state().is_dirty);
        if is_dirty && let Some(file) = &self.file {
            let ended = self.state().ended.clone();
            if !local_state::write(file, ended).await {
                // The next call tries again. Otherwise a restart could bring an ended session back.
                self.state().is_dirty = true;
            }
        }
    }

    /// Stores the sign-outs that happened while the store could not be changed.
    pub(crate) async fn store_pending(&self) {
        let pending = self.state().pending.clone();
        for session_id in pending {
            if !self.store(&session_id).await {
                // The store is still unavailable, and each further write would wait for its timeout.
                return;
            }
        }
    }

    /// Writes one sign-out to the store. Returns false if the sign-out is still pending. Without a store, nothing is
    /// ever pending.
    async fn store(&self, session_id: &str) -> bool {
        let Some(settings) = &self.settings else { return true };
        let sign_out = self.state().ended.get(session_id).cloned();
        let json = sign_out.and_then(|sign_out| serde_json::to_string(&sign_out).ok());
        let change = Change::set(SIGN_OUT, session_id, json);
        let is_stored = settings.change(change, STORE_TIMEOUT).await.is_ok();
        if is_stored {
            self.state().pending.remove(session_id);
        }
        is_stored
    }

    /// Applies the record of one session from the store, or its absence.
    pub(crate) fn reload(&self, session_id: &str) {
        let Some(settings) = &self.settings else { return };
        let json = settings.get(SIGN_OUT, session_id);
        let stored = json.and_then(|json| from_json::<SignOut>(&json).ok());
        let mut state = self.state();
        if let Some(sign_out) = stored {
            state.end(session_id, sign_out);
            self.changed.notify_one();
            return;
        }
        // A record that disappears does not revive its session: only an expired one is forgotten.
        let local = state.ended.get(session_id);
        if local.is_some_and(|sign_out| sign_out.until_ms <= now_ms()) {
            state.ended.remove(session_id);
        }
    }

    /// Applies all sign-outs that the store has.
    pub(crate) fn reload_all(&self) {
        let Some(settings) = &self.settings else { return };
        for (session_id, _json) in settings.all(SIGN_OUT) {
            self.reload(&session_id);
        }
    }

    fn state(&self) -> MutexGuard<'_, SessionTable> {
        self.state.lock().ignore_poison()
    }
}

impl SignOut {
    /// Returns true if the session has expired on every node, so that the record is not needed.
    const fn is_obsolete(&self, now_ms: u64) -> bool {
        self.until_ms.saturating_add(CLOCK_SKEW_MARGIN_MS) < now_ms
    }
}

impl SessionTable {
    /// Adds a session to the deny list, and signals the requests that run in it.
    fn end(&mut self, session_id: &str, sign_out: SignOut) {
        let is_new = self.ended.insert(session_id.to_owned(), sign_out).is_none();
        self.is_dirty |= is_new;
        if let Some(signal) = self.active.remove(session_id) {
            signal.revoke();
        }
    }

    /// Returns the number of sign-outs that count against the limit of a credential.
    fn count_for(&self, credential_id: &str, now_ms: u64) -> usize {
        self.ended
            .values()
            .filter(|sign_out| sign_out.credential == credential_id)
            .filter(|sign_out| !sign_out.is_obsolete(now_ms))
            .count()
    }

    /// Removes a few obsolete sign-outs, and returns the ids of their sessions.
    fn prune(&mut self, now_ms: u64) -> Vec<String> {
        let obsolete = self.ended.iter().filter(|(_, sign_out)| sign_out.is_obsolete(now_ms));
        let session_ids: Vec<String> =
            obsolete.take(PRUNED_PER_SIGN_OUT).map(|(session_id, _)| session_id.clone()).collect();
        for session_id in &session_ids {
            self.ended.remove(session_id);
        }
        session_ids
    }
}
