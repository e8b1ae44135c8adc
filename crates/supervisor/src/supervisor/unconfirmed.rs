//! Eventual children that this node has accepted without the voters.
//!
//! The node stores such a child on its own disk before it answers, runs the child, and submits it
//! to the voters as soon as they decide again. From then on it is a child like any other.

use std::{
    collections::BTreeMap,
    io,
    sync::{Arc, Mutex, MutexGuard},
    time::Duration,
};

use arsenal_core::{
    error::{Code, OperationError},
    locks::IgnorePoison as _,
    process::ProcessName,
};
use arsenal_directory::agreement::{
    Answer, Command, Expected, LocalStore, RecordKey, Revision, Storage,
};
use futures_util::{StreamExt as _, stream};
use serde::{Deserialize, Serialize};
use tokio::{sync::Notify, time::sleep};

use super::{CHILD, DesiredChild, Supervisor, requests::Request};

/// Maximum number of children that a node keeps without the voters. The limit is low, because each
/// change rewrites all of them.
pub const UNCONFIRMED_MAX: usize = 1_000;

/// Maximum size of these children together, as JSON.
pub const UNCONFIRMED_BYTES_MAX: usize = 4 << 20;

/// Number of children that are handed to the voters at the same time.
const AT_ONCE: usize = 64;

/// Maximum time for one decision of the voters.
const DECIDED_WITHIN: Duration = Duration::from_secs(2);

/// The delay between two attempts to submit the children.
const RETRY_AFTER: Duration = Duration::from_millis(250);

/// A child that this node has accepted, and that the voters may not have recorded.
// Stored as JSON: fields are only ever added, each with a default.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Accepted {
    pub(super) child: Arc<DesiredChild>,
    /// The revision of this node's copy before the node first asked the voters to record the child.
    pub(super) known_at: Revision,
}

type Children = BTreeMap<ProcessName, Accepted>;

/// The children that only this node is sure to have.
#[derive(Debug)]
pub(super) struct Unconfirmed {
    children: Mutex<Children>,
    /// The durable copy of `children`. To avoid a deadlock, this lock is taken before the lock of
    /// `children`.
    store: tokio::sync::Mutex<LocalStore>,
    /// Wakes [`Self::run`] when a child is added.
    added: Notify,
}

impl Unconfirmed {
    pub(super) fn new(storage: &Storage) -> Self {
        let store = tokio::sync::Mutex::new(LocalStore::new(storage));
        Self { children: Mutex::default(), store, added: Notify::new() }
    }

    /// Reads the children of an earlier run of the node.
    pub(super) async fn load(&self) -> io::Result<()> {
        if let Some(stored) = self.store.lock().await.take_stored().await? {
            *self.children() = serde_json::from_slice(&stored)?;
        }
        Ok(())
    }

    /// Locks the children.
    pub(super) fn children(&self) -> MutexGuard<'_, Children> {
        self.children.lock().ignore_poison()
    }

    /// Returns the child with this name, if it is unconfirmed.
    pub(super) fn get(&self, name: &ProcessName) -> Option<Arc<DesiredChild>> {
        self.children().get(name).map(|accepted| Arc::clone(&accepted.child))
    }

    /// Stores a child durably. Returns false if the limits leave no room for it.
    ///
    /// # Errors
    ///
    /// `conflict` if another unconfirmed child has the name; `internal` if the disk fails.
    pub(super) async fn add(
        &self,
        name: &ProcessName,
        accepted: Accepted,
    ) -> Result<bool, OperationError> {
        let mut store = self.store.lock().await;
        // The change is made on a copy, so that the child becomes visible only once it is on disk.
        let mut with_child = self.children().clone();
        if with_child.insert(name.clone(), accepted.clone()).is_some() {
            return Err(super::requests::name_taken(name));
        }
        let json = encoded(&with_child);
        if with_child.len() > UNCONFIRMED_MAX || json.len() > UNCONFIRMED_BYTES_MAX {
            return Ok(false);
        }
        store.write(json).await.map_err(|error| {
            let detail = "the voters cannot decide at the moment, and this node failed to store \
                          the child itself";
            let failed = OperationError::new(Code::Internal, detail).because(error);
            failed.suggest("check the disk of this node, or ask another node")
        })?;
        self.children().insert(name.clone(), accepted);
        self.added.notify_one();
        Ok(true)
    }

    /// Submits the children to the voters whenever there are any, until the node ends.
    #[expect(clippy::infinite_loop, reason = "ended with the tasks of the node")]
    pub(super) async fn run(&self, supervisor: &Arc<Supervisor>) {
        let mut is_saved = true;
        loop {
            if is_saved && self.children().is_empty() {
                self.added.notified().await;
            }
            let has_changed = self.hand_in_all(supervisor).await;
            // A write that has failed is repeated even if nothing has changed since.
            if has_changed || !is_saved {
                let mut store = self.store.lock().await;
                let value = encoded(&self.children());
                is_saved = store.write(value).await.is_ok();
            }
            sleep(RETRY_AFTER).await;
        }
    }

    /// Submits all children to the voters, and removes those that they decide on. Returns true if
    /// any child was removed.
    async fn hand_in_all(&self, supervisor: &Arc<Supervisor>) -> bool {
        let children = self.children().clone();
        // After catching up, this node knows what has become of its earlier attempts.
        if children.is_empty()
            || supervisor.node.catch_up_with_voters(DECIDED_WITHIN).await.is_err()
        {
            return false;
        }
        let submissions = children.into_iter().map(|(name, accepted)| async move {
            let is_decided = hand_in(supervisor, &name, &accepted).await;
            if is_decided {
                self.children().remove(&name);
                // The supervisor's loop now reads the child from the record. The request fails only
                // while the node is ending.
                let _gone = supervisor.ask_supervisor(Request::Read { name }).await;
            }
            is_decided
        });
        let decided: Vec<bool> =
            stream::iter(submissions).buffer_unordered(AT_ONCE).collect().await;
        decided.contains(&true)
    }
}

/// Submits one child to the voters. Returns true if they have decided, by recording or by refusing
/// it.
async fn hand_in(supervisor: &Arc<Supervisor>, name: &ProcessName, accepted: &Accepted) -> bool {
    let key = RecordKey::new(CHILD, name.as_str());
    let value = serde_json::to_string(&accepted.child).expect("it has only text keys").into();
    let put = Command::Put { key, value, expected: Expected::Nothing };
    // An earlier attempt may have succeeded with only its answer lost, and the child may have been
    // terminated since. Submitting it again would bring it back.
    let since = supervisor.node.directory().agreement().since(accepted.known_at);
    if since.is_some_and(|(decisions, _)| decisions.iter().any(|(_, decided)| *decided == put)) {
        return true;
    }
    let answer = supervisor.node.decide(put, DECIDED_WITHIN).await;
    if answer == Ok(Answer::Outdated) {
        tracing::warn!(%name, "a child that was started without the voters is dropped: they have another one with its name");
    }
    answer.is_ok()
}

fn encoded(children: &Children) -> Vec<u8> {
    serde_json::to_vec(children).expect("it has only text keys")
}
