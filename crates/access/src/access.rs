//! The named tokens, ended sessions and audit of one server, and their background tasks.
//!
//! Tokens and sign-outs are records in the store of settings. The server keeps a table of each in
//! memory, and one task applies the changes of the store to these tables. A request is checked
//! against the tables alone, so it never waits for a disk or for another node.
//!
//! The *local state* is the files in which this node keeps revocations, sign-outs and the last uses of tokens. It
//! covers the time after a restart in which the node's copy of the store is out of date.

use std::{
    io,
    path::Path,
    pin::pin,
    sync::{Arc, Mutex},
    time::Duration,
};

use arsenal_core::{
    context::{NodeContext, NodeParts},
    credential::{Credential, Revocation, Surface},
    error::OperationError,
    locks::IgnorePoison as _,
    principal::{Grant, Principal, Role, TokenRole},
    telemetry::audit::Record,
};
use futures_util::FutureExt as _;
use futures_util::future::{join, select};
use tokio::{
    task::JoinSet,
    time::{sleep, timeout},
};

use crate::{
    audit::Trail,
    settings::{MemorySettings, Settings},
    sign_outs::{SIGN_OUT, SignOuts},
    tokens::{CallerName, NamedTokens, TOKEN},
};

/// Pause after each refresh of the tables, so that a burst of changes in the store costs one refresh.
const REFRESH_DEBOUNCE: Duration = Duration::from_millis(50);

/// Time without a new revision after which all records are compared anyway. A repair of the store
/// can change records without changing the revision.
const FULL_REFRESH_INTERVAL: Duration = Duration::from_secs(60);

/// Interval at which local state is saved while it changes, and at which writes that the store missed are retried.
const SAVE_INTERVAL: Duration = Duration::from_secs(1);

/// Maximum wait for the files of local state when the program ends. A disk may hang.
const FINAL_SAVE_TIMEOUT: Duration = Duration::from_secs(1);

/// Everything that one server knows about its callers.
///
/// Credentials are checked against memory only, so the checks also work during a partition.
#[derive(Debug)]
pub struct Access {
    /// The named tokens.
    pub tokens: NamedTokens,
    /// The sessions that were ended before their expiry.
    pub sign_outs: SignOuts,
    /// The audit trail; `None` if the server keeps no audit.
    trail: Option<Arc<Trail>>,
    /// The store that has the records of tokens and sign-outs.
    settings: Arc<dyn Settings>,
    /// The revision of the store that the tables reflect. The lock also serialises refreshes.
    revision: Mutex<u64>,
}

/// The records that a refresh of the tables reads from the store.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Refresh {
    /// The refresh reads all records.
    Full,
    /// The refresh reads the records that changed since the last one, if the store can name them.
    Incremental,
}

impl Access {
    /// Loads the tokens and sign-outs from the store.
    ///
    /// Without a `data_dir`, the server does not follow the store, and forgets sign-outs when it ends.
    pub fn new(
        settings: Arc<dyn Settings>,
        data_dir: Option<&Path>,
        trail: Option<Trail>,
    ) -> Arc<Self> {
        let access = Self {
            tokens: NamedTokens::new(Arc::clone(&settings), data_dir),
            sign_outs: SignOuts::new(Arc::clone(&settings), data_dir),
            trail: trail.map(Arc::new),
            settings,
            revision: Mutex::default(),
        };
        access.refresh(Refresh::Full);
        Arc::new(access)
    }

    /// Creates an `Access` without named tokens and without an audit, which writes nothing to disk.
    pub fn in_memory() -> Arc<Self> {
        Self::new(Arc::new(MemorySettings::default()), None, None)
    }

    /// Returns the `Access` of the server on which an operation runs.
    ///
    /// Fails with `conflict` in a program that mounts the routes behind its own authentication.
    pub fn of(context: &NodeContext) -> Result<&Arc<Self>, OperationError> {
        context
            .service()
            .ok_or_else(|| OperationError::conflict("this program has neither named tokens nor an audit, because it checks credentials by itself"))
    }

    /// Returns the audit trail. Fails with `conflict` if the server keeps no audit.
    pub fn trail(&self) -> Result<&Arc<Trail>, OperationError> {
        self.trail.as_ref().ok_or_else(|| {
            OperationError::conflict("this server keeps no audit")
                .suggest("start it without `--audit off`")
        })
    }

    /// Adds a record to the audit without waiting for the disk. If the server keeps no audit,
    /// `build_record` is not called.
    pub fn record(&self, build_record: impl FnOnce() -> Record) {
        if let Some(trail) = &self.trail {
            trail.queue().add(build_record());
        }
    }

    /// Completes a caller whom another node has authenticated and forwarded to this node.
    ///
    /// Nodes send only the name and the role of a caller. If the caller has a named token, this node
    /// attaches the credential from its own table, so that a long operation ends here, too, when the
    /// token is revoked or expires.
    pub fn forwarded(node: &NodeParts, mut caller: Principal) -> Principal {
        // The first node has checked the scopes against the operation that the client named. They
        // do not apply to the operations that this one calls on other nodes.
        caller.delegate();
        // The name of a caller whom the program has identified ends with an id that its users may choose.
        if caller.role() != Role::Nobody
            && let Some(token_name) = CallerName::parse(caller.name()).token()
            && let Some(access) = node.services.get::<Arc<Self>>()
        {
            let credential = access.tokens.credential_of(token_name);
            caller = caller.with_credential(credential.unwrap_or_else(placeholder_credential));
        }
        caller.through(Surface::Node)
    }

    /// Starts the audit of a node, and the tasks that keep the tables up to date. The tasks end when
    /// the returned set is dropped.
    pub fn start(self: &Arc<Self>, node: &Arc<NodeParts>) -> io::Result<JoinSet<()>> {
        let mut tasks = JoinSet::new();
        if let Some(trail) = &self.trail {
            trail.start(node, &mut tasks)?;
        }
        if self.tokens.has_data_dir() {
            tasks.spawn(Arc::clone(self).follow_store().boxed());
            tasks.spawn(Arc::clone(self).save_periodically().boxed());
        }
        Ok(tasks)
    }

    /// Writes the local state and the rest of the audit to disk. Call this before the program ends.
    pub async fn finish(&self) {
        // With an interval of zero, the uses of tokens are saved however recent the last write was.
        let saving = join(self.tokens.save_history(Duration::ZERO), self.sign_outs.save());
        let _elapsed = timeout(FINAL_SAVE_TIMEOUT, saving).await;
        if let Some(trail) = &self.trail {
            trail.queue().close();
            trail.flush().await;
        }
    }

    /// Waits until the tables reflect every change that the store acknowledged before this call.
    pub async fn catch_up(&self, time_limit: Duration) -> Result<(), OperationError> {
        self.settings.catch_up(time_limit).await?;
        self.refresh(Refresh::Incremental);
        Ok(())
    }

    /// Refreshes the tables whenever the store changes.
    #[expect(clippy::infinite_loop, reason = "it ends when its task is dropped")]
    async fn follow_store(self: Arc<Self>) {
        let mut next_refresh = Refresh::Full;
        loop {
            let revision = self.refresh(next_refresh);
            sleep(REFRESH_DEBOUNCE).await;
            let next_change = self.settings.wait_for_change(revision);
            next_refresh = match timeout(FULL_REFRESH_INTERVAL, next_change).await {
                Ok(()) => Refresh::Incremental,
                Err(_elapsed) => Refresh::Full,
            };
        }
    }

    /// Saves the local state, and writes to the store the sign-outs and revocations that it lacks.
    #[expect(clippy::infinite_loop, reason = "it ends when its task is dropped")]
    async fn save_periodically(self: Arc<Self>) {
        loop {
            if self.tokens.is_saved() && self.sign_outs.is_saved() {
                let token_changed = pin!(self.tokens.changed.notified());
                select(token_changed, pin!(self.sign_outs.changed.notified())).await;
            }
            sleep(SAVE_INTERVAL).await;
            self.tokens.save_history(NamedTokens::SAVE_USES_INTERVAL).await;
            self.sign_outs.save().await;
            self.sign_outs.store_pending().await;
            if let Err(error) = self.tokens.store_again().await {
                tracing::debug!(%error, "a revocation that the store lacks is not stored yet");
            }
        }
    }

    /// Brings the tables up to date with this node's copy of the store, and returns its revision.
    fn refresh(&self, refresh: Refresh) -> u64 {
        let mut applied_revision = self.revision.lock().ignore_poison();
        let (current_revision, changed_records) = self.settings.changed_since(*applied_revision);
        match changed_records {
            Some(changed_records) if refresh == Refresh::Incremental => {
                for (kind, name) in changed_records {
                    match kind.as_str() {
                        TOKEN => self.tokens.reload(&name),
                        SIGN_OUT => self.sign_outs.reload(&name),
                        // The store also has silences, thresholds and the like.
                        _ => {}
                    }
                }
            }
            Some(_) | None => {
                self.tokens.reload_all();
                self.sign_outs.reload_all();
            }
        }
        *applied_revision = current_revision;
        current_revision
    }
}

/// Returns the credential for a forwarded caller whose token this node does not know yet.
///
/// The first node has accepted the token, so the call goes ahead with the role that was sent. But a
/// caller without any credential would have no scopes to narrow that role, and could read the long
/// operations of other callers. The placeholder therefore has the narrowest grant there is: the lowest role, and
/// the scope `caller`, whose operations every token may call anyway. An empty list of scopes would mean all scopes.
fn placeholder_credential() -> Arc<Credential> {
    let grant = Grant { role: TokenRole::Monitor, scopes: vec![String::from("caller")] };
    Arc::new(Credential {
        id: String::new(),
        grant: Some(grant),
        expires_at: None,
        revocation: Revocation::default(),
    })
}
