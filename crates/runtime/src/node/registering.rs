//! Names that processes get while they run, unique in the cluster if that is wanted.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, Mutex},
    time::Duration,
};

use arsenal_actors::instrument::records;
use arsenal_core::{
    error::{Code, OperationError},
    locks::IgnorePoison as _,
    process::{ProcessAddress, ProcessName},
};
use arsenal_directory::{
    Scope,
    agreement::{Answer, Command, Revision},
    names::{NameClass, NameEntry, NameRefused, NewName},
};
use ractor::ActorCell;
use tokio::{
    sync::mpsc,
    time::{Instant, sleep, timeout},
};

use super::ClusterNode;
use crate::node::{handle::Fence, is_scope_of_supervisor};

/// The interval at which the owned names are compared with what the voters agreed on.
const COMPARE_EVERY: Duration = Duration::from_secs(1);

/// The interval at which a request looks if another one for the same name is over.
const LOOK_EVERY: Duration = Duration::from_millis(10);

/// Maximum time for the voters to take a name back. It is free after the lease at the latest.
const RELEASED_WITHIN: Duration = Duration::from_secs(2);

/// The strict names of one process, with their epochs.
type OfProcess = BTreeMap<(Scope, ProcessName), Revision>;

/// The strict names of the processes of this node, apart from the names of children.
#[derive(Debug)]
pub(crate) struct StrictNames {
    /// By process.
    owned: Mutex<BTreeMap<u64, OfProcess>>,
    /// The names that the voters are asked for, or that are given back, one request at a time: the voters only know
    /// which node has a name, not which process.
    pending: Mutex<BTreeSet<(Scope, ProcessName)>>,
    pub(super) ended: mpsc::UnboundedSender<NameEntry>,
    ended_incoming: tokio::sync::Mutex<mpsc::UnboundedReceiver<NameEntry>>,
}

impl Default for StrictNames {
    #[expect(clippy::disallowed_methods, reason = "holds at most one entry for each owned name")]
    fn default() -> Self {
        let (ended, incoming) = mpsc::unbounded_channel();
        let ended_incoming = tokio::sync::Mutex::new(incoming);
        Self { owned: Mutex::default(), pending: Mutex::default(), ended, ended_incoming }
    }
}

impl StrictNames {
    fn add(&self, local: u64, of: (Scope, ProcessName), epoch: Revision) {
        self.owned.lock().ignore_poison().entry(local).or_default().insert(of, epoch);
    }

    /// Removes a name. Returns its epoch.
    fn remove(&self, local: u64, of: &(Scope, ProcessName)) -> Option<Revision> {
        let mut owned = self.owned.lock().ignore_poison();
        let names = owned.get_mut(&local)?;
        let epoch = names.remove(of);
        if names.is_empty() {
            owned.remove(&local);
        }
        epoch
    }

    fn of_process(&self, local: u64) -> OfProcess {
        self.owned.lock().ignore_poison().get(&local).cloned().unwrap_or_default()
    }

    fn all(&self) -> BTreeMap<u64, OfProcess> {
        self.owned.lock().ignore_poison().clone()
    }
}

/// The right to ask the voters for a name. Ends when it is dropped.
struct Pending<'a> {
    names: &'a StrictNames,
    of: (Scope, ProcessName),
}

impl Drop for Pending<'_> {
    fn drop(&mut self) {
        self.names.pending.lock().ignore_poison().remove(&self.of);
    }
}

/// A name for a process that is running.
#[derive(Clone, Debug)]
pub struct NameRequest {
    /// The set of names.
    pub scope: Scope,
    /// The name.
    pub name: ProcessName,
    /// The rule for its uniqueness.
    pub class: NameClass,
    /// The value, as JSON text.
    pub value: Option<Box<str>>,
}

impl ClusterNode {
    /// Gives a process of this node a further name. The name ends with the process.
    ///
    /// If an actor in a sandbox calls this, the default scope is that of its sandbox. For a strict name, the `stamp` of
    /// the returned entry is its epoch.
    ///
    /// # Errors
    ///
    /// `conflict` if another process has the name; `cluster_unstable` if the voters do not decide on a strict
    /// one, and `distributed_timeout` if they may have.
    pub async fn register_name(
        self: &Arc<Self>,
        cell: &ActorCell,
        request: NameRequest,
        time: Duration,
    ) -> Result<NameEntry, OperationError> {
        let NameRequest { scope, name, class, value } = request;
        let own = (scope == Scope::default()).then(|| self.scope_here()).flatten();
        let scope = own.unwrap_or(scope);
        if is_scope_of_supervisor(&scope) {
            let detail = format!("the names in the scope `{scope}` belong to the supervisor");
            return Err(OperationError::forbidden(detail));
        }
        let local = cell.get_id().pid();
        let names = self.directory().names();
        let of = (scope.clone(), name.clone());
        let is_other = |entry: &NameEntry| entry.process.local != local;
        if let Some(other) = names.own_entry(&scope, &name).filter(is_other) {
            return Err(refused_name(&NameRefused::Taken(Box::new(other))));
        }
        let mut stamp = None;
        let mut pending = None;
        if class == NameClass::Strict {
            let until = Instant::now() + time;
            pending = Some(self.strict_names_pending(&of, until).await?);
            let left = until.saturating_duration_since(Instant::now());
            stamp = Some(self.claim_name(&scope, &name, left).await?);
        }
        let new = NewName { scope, name, class, local, stamp, value };
        let entry = match names.register(new) {
            Ok(entry) => entry,
            Err(refused) => {
                if let Some(epoch) = stamp {
                    self.release_name(of, epoch).await;
                }
                return Err(refused_name(&refused));
            }
        };
        if let Some(epoch) = stamp {
            self.strict_names().add(local, of.clone(), epoch);
            if let Some(record) = records::get(local) {
                record.screen(Fence::of_names(Arc::downgrade(self), local, of));
            }
        }
        drop(pending);
        // Its end is reported even if the program started it.
        if let Some(root) = self.root() {
            root.monitor(cell.clone());
        }
        if cell.get_status() >= ractor::ActorStatus::Stopping {
            names.process_ended(local);
        }
        let epoch = stamp.map(|began_at| self.directory().agreement().epoch(began_at));
        Ok(NameEntry { stamp: epoch.unwrap_or(entry.stamp), ..entry })
    }

    /// Takes a name from a process of this node. Returns false if no process here has it.
    pub async fn unregister_name(self: &Arc<Self>, scope: &Scope, name: &ProcessName) -> bool {
        let Some(entry) = self.directory().names().unregister(scope, name) else { return false };
        let of = (scope.clone(), name.clone());
        if let Some(epoch) = self.strict_names().remove(entry.process.local, &of) {
            self.give_back(of, epoch).await;
        }
        true
    }

    /// True if this node still owns all strict names of a process.
    pub(crate) fn owns_strict_names_of(&self, local: u64) -> bool {
        let agreement = self.directory().agreement();
        let mut names = self.strict_names().of_process(local).into_iter();
        names.all(|((scope, name), epoch)| agreement.may_act(&scope, &name) == Some(epoch))
    }

    /// Waits until no other request on this node is asking the voters for a name.
    async fn strict_names_pending(
        &self,
        of: &(Scope, ProcessName),
        until: Instant,
    ) -> Result<Pending<'_>, OperationError> {
        let names = self.strict_names();
        while !names.pending.lock().ignore_poison().insert(of.clone()) {
            if Instant::now() >= until {
                let detail =
                    format!("another actor on this node is about to get the name `{}`", of.1);
                return Err(OperationError::conflict(detail));
            }
            sleep(LOOK_EVERY).await;
        }
        Ok(Pending { names, of: of.clone() })
    }

    /// Gives a name back to the voters, before another process of this node can ask for it.
    async fn give_back(self: &Arc<Self>, of: (Scope, ProcessName), epoch: Revision) {
        let until = Instant::now() + RELEASED_WITHIN;
        let Ok(_pending) = self.strict_names_pending(&of, until).await else { return };
        let has_successor = |names: &OfProcess| names.get(&of) == Some(&epoch);
        if !self.strict_names().all().values().any(has_successor) {
            self.release_name(of.clone(), epoch).await;
        }
    }

    async fn claim_name(
        self: &Arc<Self>,
        scope: &Scope,
        name: &ProcessName,
        time: Duration,
    ) -> Result<Revision, OperationError> {
        let unstable = |why: String| {
            let error = OperationError::new(Code::ClusterUnstable, why);
            error.suggest("try again in a few seconds; `cluster.partitions` shows the voters")
        };
        let agreement = self.directory().agreement();
        let session = agreement.session().ok_or_else(|| {
            unstable(String::from(
                "strict names need a lease from the voters, and this node has none",
            ))
        })?;
        let claim = Command::Claim { scope: scope.clone(), name: name.clone(), session };
        match self.decide(claim, time).await {
            Ok(Answer::Done(epoch)) => Ok(epoch),
            Ok(Answer::Taken { session, .. }) => {
                let owner = agreement.look(|agreed| agreed.session(session).cloned());
                let node = owner.map_or_else(String::new, |of| format!(" on node `{}`", of.node));
                let detail = format!("the name `{name}` belongs to another actor{node}");
                Err(OperationError::conflict(detail))
            }
            Ok(_) => Err(unstable(String::from("the lease of this node has just ended"))),
            Err(undecided) => Err(undecided.into()),
        }
    }

    async fn release_name(self: &Arc<Self>, (scope, name): (Scope, ProcessName), epoch: Revision) {
        let release = Command::Release { scope, name, epoch };
        if let Err(undecided) = self.decide(release, RELEASED_WITHIN).await {
            tracing::debug!(%undecided, "a strict name is free once its lease is over");
        }
    }

    /// Gives strict names back whose processes have ended, and ends processes that lost their strict names.
    pub(super) async fn guard_strict_names(self: &Arc<Self>) {
        let strict = self.strict_names();
        let mut ended = strict.ended_incoming.lock().await;
        let mut sessions = self.directory().agreement().sessions();
        loop {
            tokio::select! {
                biased;
                _ = sessions.changed() => {}
                Some(NameEntry { scope, name, process, .. }) = ended.recv() => {
                    let of = (scope, name);
                    if let Some(epoch) = strict.remove(process.local, &of) {
                        // Not longer than the next name may wait.
                        let _late = timeout(COMPARE_EVERY, self.give_back(of, epoch)).await;
                    }
                }
                () = self.ticks().wait(COMPARE_EVERY) => {}
            }
            self.end_without_name();
        }
    }

    /// Ends the processes whose strict names no longer belong to this node.
    fn end_without_name(&self) {
        let agreement = self.directory().agreement();
        for (local, names) in self.strict_names().all() {
            let is_lost = |((scope, name), epoch): &(&(Scope, ProcessName), &Revision)| {
                agreement.may_act(scope, name) != Some(**epoch)
            };
            let Some((lost, _)) = names.iter().find(is_lost) else { continue };
            let process = self.processes.id(local);
            tracing::warn!(name = %lost.1, %process, "a process lost its strict name, and ends");
            if let Ok(cell) = self.processes.find(&ProcessAddress::Id(process)) {
                if let Some(record) = records::get(local) {
                    record.close_screen();
                }
                cell.kill();
            }
            for of in names.keys() {
                self.directory().names().unregister(&of.0, &of.1);
                self.strict_names().remove(local, of);
            }
        }
    }
}

fn refused_name(refused: &NameRefused) -> OperationError {
    let text = refused.to_string();
    match refused {
        NameRefused::Taken(_) => OperationError::conflict(text),
        NameRefused::ValueTooLong => OperationError::new(Code::TooLarge, text),
        NameRefused::TooMany => OperationError::new(Code::Overloaded, text),
    }
}
