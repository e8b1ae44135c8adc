//! The names of processes in the cluster.
//!
//! Each node is the only writer of its own names. It sends each change to all other nodes at once, and
//! tells the digest of its names in gossip, so that a node that missed something notices. Look-ups read
//! the table of their own node and never wait.
//!
//! The voters do not decide on them unless they are strict, so both sides of a partition go on. The names of a node
//! that is cut off are hidden, not forgotten.

mod awaited;
mod changes;
mod event;
mod receiving;
mod row;
mod rows;
mod sending;
mod table;
#[cfg(test)]
mod tests;

use std::{
    collections::BTreeMap,
    ops::Bound,
    sync::{Mutex, MutexGuard, RwLock, RwLockReadGuard, RwLockWriteGuard},
};

use arsenal_core::{
    locks::IgnorePoison as _,
    name::NodeName,
    process::{ProcessId, ProcessName},
};
use arsenal_network::PeerId;
use tokio::sync::{broadcast, watch};

#[doc(hidden)]
pub use self::awaited::{NameChange, NamesVersion};
pub(crate) use self::sending::Progress;
use self::{
    awaited::{AwaitedNames, ChangeCounter},
    changes::RecentChanges,
    receiving::Partial,
    table::Table,
};
pub use self::{
    changes::Change,
    event::NameEvent,
    receiving::{NamesReply, NamesUpdate},
    row::{NameClass, NameEntry, Row, VALUE_BYTES_MAX},
    table::{Digest, Holder, LostName, NO_PROCESS},
};
use crate::Scope;

/// Maximum number of names of one node.
pub const NAMES_MAX: u64 = 1_000_000;

/// Number of events that a slow listener may be behind before it misses some.
const EVENTS_MAX: usize = 4_096;

/// Number of names in a scope above which listeners do not hear of each name that goes or comes with its node: look-ups
/// would have to wait for too long.
const TOLD_MAX: usize = 50_000;

/// A request to give a process of this node a name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewName {
    /// The set of names.
    pub scope: Scope,
    /// The name.
    pub name: ProcessName,
    /// The rule for its uniqueness.
    pub class: NameClass,
    /// The local number of the process.
    pub local: u64,
    /// The epoch of a strict name. For others, the place in the order of claims, if it is not to be the
    /// last one: a process that moves keeps the age of its name.
    pub stamp: Option<u64>,
    /// The value, as JSON text.
    pub value: Option<Box<str>>,
}

/// The reason why a name was not given.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum NameRefused {
    /// Another process has the name.
    #[error("the name `{}` belongs to the actor `{}`", .0.name, .0.process)]
    Taken(Box<NameEntry>),
    /// The value is too long.
    #[error("the value of a name has at most {VALUE_BYTES_MAX} bytes")]
    ValueTooLong,
    /// The node has too many names.
    #[error("this node has {NAMES_MAX} names, which is the maximum")]
    TooMany,
}

/// A part of a list of names.
#[derive(Clone, Copy, Debug)]
pub struct Part<'a> {
    /// The beginning of each name.
    pub prefix: &'a str,
    /// The name after which the part begins.
    pub after: Option<&'a str>,
    /// Maximum number of names.
    pub limit: usize,
}

impl Part<'_> {
    /// All names.
    pub const ALL: Self = Part { prefix: "", after: None, limit: usize::MAX };

    fn start(&self) -> Bound<&str> {
        // The position may come from a list without the prefix.
        let after = self.after.filter(|after| *after >= self.prefix);
        after.map_or(Bound::Included(self.prefix), Bound::Excluded)
    }
}

/// The names that one node knows.
#[derive(Debug)]
pub struct Names {
    me: PeerId,
    table: RwLock<Table>,
    /// Locked after the table.
    recent: Mutex<RecentChanges>,
    /// The rows of nodes that are sending all of their names.
    partial: Mutex<BTreeMap<PeerId, Partial>>,
    changed: watch::Sender<()>,
    /// The listeners of each scope.
    listeners: RwLock<BTreeMap<Scope, broadcast::Sender<NameEvent>>>,
    /// The names that have ended with their nodes, in the scopes for which somebody takes them.
    orphans: Mutex<BTreeMap<Scope, Vec<NameEntry>>>,
    awaited: AwaitedNames,
    /// Advances whenever the table is locked for a change.
    counter: ChangeCounter,
}

impl Names {
    /// Creates the names of a node that has just started.
    pub fn new(me: PeerId) -> Self {
        Self {
            table: RwLock::new(Table::new(me.clone())),
            me,
            recent: Mutex::default(),
            partial: Mutex::default(),
            changed: watch::Sender::new(()),
            listeners: RwLock::default(),
            orphans: Mutex::default(),
            awaited: AwaitedNames::default(),
            counter: ChangeCounter::default(),
        }
    }

    /// Gives a process of this node a name. The name can be found here at once.
    ///
    /// # Errors
    ///
    /// The reason why the process does not get the name.
    pub fn register(&self, new: NewName) -> Result<NameEntry, NameRefused> {
        if new.value.as_ref().is_some_and(|value| value.len() > VALUE_BYTES_MAX) {
            return Err(NameRefused::ValueTooLong);
        }
        let mut table = self.write();
        let is_rival = |entry: &NameEntry| {
            let is_own = entry.process.node == self.me.name;
            match new.class {
                NameClass::Local => is_own,
                // An older claim wins.
                NameClass::Eventual => is_own || new.stamp.is_none_or(|stamp| stamp >= entry.stamp),
                // The voters have decided: whoever else has the name will give it up.
                NameClass::Strict => is_own && entry.class != NameClass::Strict,
            }
        };
        let holders = table.find(&new.scope, &new.name);
        if let Some(holder) = holders.into_iter().find(is_rival) {
            let is_same = holder.process.node == self.me.name
                && holder.process.local == new.local
                && holder.class == new.class;
            return if is_same { Ok(holder) } else { Err(NameRefused::Taken(Box::new(holder))) };
        }
        if table.own_digest().count >= NAMES_MAX {
            return Err(NameRefused::TooMany);
        }
        let NewName { scope, name, class, local, stamp, value } = new;
        let stamp = stamp.unwrap_or_else(|| table.next_stamp());
        let row = Row { scope, name, class, local, stamp, value };
        Ok(self.set(&mut table, row))
    }

    /// Sets the value of a name of this node. Returns false if this node does not have the name.
    ///
    /// # Errors
    ///
    /// The value is too long.
    pub fn set_value(
        &self,
        scope: &Scope,
        name: &ProcessName,
        value: Option<Box<str>>,
    ) -> Result<bool, NameRefused> {
        self.update_value(scope, name, |_| value)
    }

    /// Replaces the value of a name of this node by a new one that depends on it, as one step.
    /// Returns false if this node does not have the name.
    ///
    /// # Errors
    ///
    /// The new value is too long.
    pub fn update_value(
        &self,
        scope: &Scope,
        name: &ProcessName,
        update: impl FnOnce(Option<&str>) -> Option<Box<str>>,
    ) -> Result<bool, NameRefused> {
        let mut table = self.write();
        let Some(entry) = table.own_entry(scope, name) else { return Ok(false) };
        let value = update(entry.value.as_deref());
        if value.as_ref().is_some_and(|value| value.len() > VALUE_BYTES_MAX) {
            return Err(NameRefused::ValueTooLong);
        }
        let NameEntry { scope, name, class, process, stamp, .. } = entry;
        let row = Row { scope, name, class, local: process.local, stamp, value };
        self.set(&mut table, row);
        Ok(true)
    }

    /// Takes a name from a process of this node. Returns the name as it was.
    pub fn unregister(&self, scope: &Scope, name: &ProcessName) -> Option<NameEntry> {
        let mut table = self.write();
        self.remove(&mut table, scope, name)
    }

    /// Removes all names of a process of this node, because it has ended. Returns them.
    pub fn process_ended(&self, local: u64) -> Vec<NameEntry> {
        if self.read().own_names(local).is_empty() {
            return Vec::new();
        }
        let mut table = self.write();
        let names = table.own_names(local).into_iter();
        names.filter_map(|(scope, name)| self.remove(&mut table, &scope, &name)).collect()
    }

    /// Returns the names of a process of this node.
    pub fn of_process(&self, local: u64) -> Vec<NameEntry> {
        let table = self.read();
        let names = table.own_names(local).into_iter();
        names.filter_map(|(scope, name)| table.own_entry(&scope, &name)).collect()
    }

    /// Returns a name of a process of this node.
    pub fn own_entry(&self, scope: &Scope, name: &ProcessName) -> Option<NameEntry> {
        self.read().own_entry(scope, name)
    }

    /// Returns the processes with this name on the nodes that answer, the one with the strongest claim
    /// first.
    pub fn find(&self, scope: &Scope, name: &ProcessName) -> Vec<NameEntry> {
        self.read().find(scope, name)
    }

    /// Returns the process with the strongest claim to a name, and the stamp of its claim.
    pub fn first(&self, scope: &Scope, name: &ProcessName) -> Option<(ProcessId, u64)> {
        self.read().first(scope, name)
    }

    /// Returns the next change of a name. Call this before the look-up whose result is not the wanted one.
    #[doc(hidden)]
    pub fn next_change(&self, scope: &Scope, name: &ProcessName) -> NameChange {
        self.awaited.next_change(scope, name)
    }

    /// Returns the version of all names. A later look-up stays right for as long as that version is current.
    #[doc(hidden)]
    pub fn version(&self) -> NamesVersion {
        self.counter.version()
    }

    /// Returns true if a scope that begins with this text has names.
    #[doc(hidden)]
    pub fn has_scope_below(&self, prefix: &str) -> bool {
        self.read().has_scope_below(prefix)
    }

    /// Returns the node that has a name but does not answer.
    pub fn hidden_holder(&self, scope: &Scope, name: &ProcessName) -> Option<NodeName> {
        self.read().hidden_holder(scope, name)
    }

    /// Does the same, unless another process has had that name since.
    #[doc(hidden)]
    pub fn previous_holder(&self, scope: &Scope, name: &ProcessName) -> Option<NodeName> {
        self.read().previous_holder(scope, name)
    }

    /// Returns all nodes that have a name, also those that do not answer, in no particular order.
    #[doc(hidden)]
    pub fn holders(&self, scope: &Scope, name: &str) -> Vec<Holder> {
        self.read().holders(scope, name)
    }

    /// Returns a part of the names of a scope for which the predicate holds, in order.
    pub fn list(
        &self,
        scope: &Scope,
        part: Part<'_>,
        is_wanted: impl Fn(&NameEntry) -> bool,
    ) -> Vec<NameEntry> {
        let Part { prefix, limit, .. } = part;
        let mut found = Vec::new();
        self.read().each(scope, part.start(), |entry| {
            let is_within = entry.name.as_str().starts_with(prefix);
            if is_within && is_wanted(&entry) {
                found.push(entry);
            }
            is_within && found.len() < limit
        });
        found
    }

    /// Works like [`list`](Self::list) for the names of this node, and looks at none of the others.
    pub fn list_own(
        &self,
        scope: &Scope,
        part: Part<'_>,
        is_wanted: impl Fn(&NameEntry) -> bool,
    ) -> Vec<NameEntry> {
        let table = self.read();
        let own = table.own_entries(scope, part.start(), part.prefix);
        own.filter(is_wanted).take(part.limit).collect()
    }

    /// Returns the scopes that have names.
    pub fn scopes(&self) -> Vec<Scope> {
        self.read().scopes()
    }

    /// Returns the number of names in a scope, of all nodes.
    pub fn count(&self, scope: &Scope) -> usize {
        self.read().count(scope)
    }

    /// Returns the number of names in a scope that each node has which answers.
    pub fn count_by_node(&self, scope: &Scope) -> BTreeMap<NodeName, usize> {
        self.read().counts(scope)
    }

    /// Returns the digest of the names of this node, for gossip.
    pub fn digest(&self) -> Digest {
        self.read().own_digest()
    }

    /// Returns the digest of the names that are known of a peer; `None` if they are not complete.
    pub fn digest_of(&self, peer: &PeerId) -> Option<Digest> {
        if *peer == self.me { Some(self.digest()) } else { self.read().digest_of(peer) }
    }

    /// Returns the events of a scope from now on.
    pub fn subscribe(&self, scope: &Scope) -> NameEvents {
        let mut listeners = self.listeners.write().ignore_poison();
        listeners.retain(|_, events| events.receiver_count() > 0);
        let events = listeners.entry(scope.clone());
        NameEvents(events.or_insert_with(|| broadcast::Sender::new(EVENTS_MAX)).subscribe())
    }

    /// Returns the names of a scope that have ended with their nodes since the last call. The first call begins to keep them.
    #[doc(hidden)]
    pub fn take_orphans(&self, scope: &Scope) -> Vec<NameEntry> {
        std::mem::take(self.orphans.lock().ignore_poison().entry(scope.clone()).or_default())
    }

    /// Hides the names of nodes that do not answer, and forgets the names of nodes that have ended
    /// or are no longer members.
    pub fn see(&self, answers: impl Fn(&PeerId) -> Option<bool>) {
        let known = self.read().known_nodes();
        for (peer, is_shown) in known {
            match answers(&peer) {
                Some(does) if does == is_shown => {}
                Some(does) => self.show(&peer, does),
                None => self.forget(&peer),
            }
        }
    }

    fn show(&self, peer: &PeerId, is_shown: bool) {
        let mut table = self.write();
        if !table.show(peer, is_shown) {
            return;
        }
        self.awaited.all_changed();
        let scopes: Vec<Scope> = self.listeners.read().ignore_poison().keys().cloned().collect();
        for scope in scopes {
            let count = table.count(&scope);
            if count > TOLD_MAX {
                self.tell(&scope, || NameEvent::Missed(count as u64));
                continue;
            }
            for entry in table.entries_of(peer, &scope) {
                let event = if is_shown { NameEvent::Joined } else { NameEvent::Left };
                self.tell(&scope, || event(entry));
            }
        }
    }

    /// Removes all names of a node, in parts, so that look-ups can continue in between.
    fn forget(&self, peer: &PeerId) {
        self.show(peer, false);
        for (scope, orphans) in self.orphans.lock().ignore_poison().iter_mut() {
            orphans.extend(self.read().orphans_of(peer, scope));
        }
        let mut next = None;
        loop {
            next = self.write().forget_part(peer, next);
            if next.is_none() {
                return;
            }
        }
    }

    fn set(&self, table: &mut Table, row: Row) -> NameEntry {
        let scope = row.scope.clone();
        let name = row.name.clone();
        table.set_own(row.clone());
        self.awaited.changed(&scope, &name);
        self.changed_own(table, Change::Set(row));
        let entry = table.own_entry(&scope, &name).expect("it was just set");
        self.tell(&entry.scope, || NameEvent::Joined(entry.clone()));
        entry
    }

    fn remove(&self, table: &mut Table, scope: &Scope, name: &ProcessName) -> Option<NameEntry> {
        let entry = table.remove_own(scope, name)?;
        self.awaited.changed(scope, name);
        self.changed_own(table, Change::Removed(scope.clone(), name.clone()));
        self.tell(scope, || NameEvent::Left(entry.clone()));
        Some(entry)
    }

    fn changed_own(&self, table: &mut Table, change: Change) {
        table.advance();
        self.recent().push(change, table.own_digest().count);
        self.changed.send_replace(());
    }

    fn tell(&self, scope: &Scope, event: impl FnOnce() -> NameEvent) {
        if let Some(events) = self.listeners.read().ignore_poison().get(scope) {
            // The last listener may have gone.
            let _gone = events.send(event());
        }
    }

    fn has_listeners(&self, scope: &Scope) -> bool {
        self.listeners.read().ignore_poison().contains_key(scope)
    }

    fn read(&self) -> RwLockReadGuard<'_, Table> {
        self.table.read().ignore_poison()
    }

    fn write(&self) -> RwLockWriteGuard<'_, Table> {
        let table = self.table.write().ignore_poison();
        self.counter.advance();
        table
    }

    fn recent(&self) -> MutexGuard<'_, RecentChanges> {
        self.recent.lock().ignore_poison()
    }
}

/// The events of names, in order.
#[derive(Debug)]
pub struct NameEvents(broadcast::Receiver<NameEvent>);

impl NameEvents {
    /// Waits for the next event; `None` once the node has ended.
    pub async fn next(&mut self) -> Option<NameEvent> {
        match self.0.recv().await {
            Ok(event) => Some(event),
            Err(broadcast::error::RecvError::Lagged(missed)) => Some(NameEvent::Missed(missed)),
            Err(broadcast::error::RecvError::Closed) => None,
        }
    }
}
