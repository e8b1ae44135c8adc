//! Takes in the names that other nodes send.

use std::collections::BTreeSet;

use arsenal_core::{defect::Defect, locks::IgnorePoison as _, process::ProcessName};
use arsenal_network::PeerId;
use serde::{Deserialize, Serialize};

use super::{Digest, LostName, NameEvent, Names, changes::Change, row::Row, table::Table};
use crate::Scope;

/// A message about the names of its sender.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum NamesUpdate {
    /// The changes after a sequence.
    Changes {
        /// The sequence.
        after: u64,
        /// The changes.
        changes: Vec<Change>,
        /// The latest sequence of the sender.
        newest: u64,
    },
    /// A part of all names, in order.
    All {
        /// The number of the part, from zero.
        part: u32,
        /// The names.
        rows: Vec<Row>,
        /// In the last part: the sequence that the names have at least.
        last: Option<u64>,
        /// The latest sequence of the sender.
        newest: u64,
    },
}

/// The answer: what the receiver has of the sender's names. `None` if it needs all of them.
pub type NamesReply = Option<Digest>;

/// The state of a transfer of all names of a node.
#[derive(Debug)]
pub(super) struct Partial {
    next_part: u32,
    /// The names that arrived. Empty if there were none before, and so none to remove in the end.
    arrived: Option<BTreeSet<(Scope, ProcessName)>>,
}

impl Names {
    /// Takes in names of a peer. Returns the answer, and the names that this node gave up because a
    /// process of the peer keeps them: their processes have to end.
    pub fn receive(&self, peer: &PeerId, update: NamesUpdate) -> (NamesReply, Vec<LostName>) {
        let before = self.read().earlier_life(peer);
        if let Some(before) = before {
            self.forget(&before);
        }
        let newest = match update {
            NamesUpdate::Changes { after, changes, newest } => {
                self.receive_changes(peer, after, changes);
                newest
            }
            NamesUpdate::All { part, rows, last, newest } => {
                self.receive_part(peer, part, rows, last);
                newest
            }
        };
        let is_all = self.digest_of(peer).is_some_and(|known| known.sequence == newest);
        let lost = if is_all { self.write().judge(peer) } else { Vec::new() };
        let lost: Vec<LostName> = lost.into_iter().filter(|lost| self.give_up(lost)).collect();
        (self.digest_of(peer), lost)
    }

    fn receive_changes(&self, peer: &PeerId, after: u64, changes: Vec<Change>) {
        let mut table = self.write();
        let Some(known) = table.digest_of(peer).map(|digest| digest.sequence) else {
            return;
        };
        // After a lost answer, a change arrives twice.
        let Some(repeated) = known.checked_sub(after) else { return };
        let repeated = usize::try_from(repeated).unwrap_or(usize::MAX);
        let newest = after + changes.len() as u64;
        for change in changes.into_iter().skip(repeated) {
            match change {
                Change::Set(_) if Defect::ForgottenName.is_present() => {}
                Change::Set(row) => self.set_of(&mut table, peer, row),
                Change::Removed(scope, name) => self.remove_of(&mut table, peer, &scope, &name),
            }
        }
        table.reached(peer, newest.max(known));
    }

    /// Receives one part of a peer's full list of names. The lock is held for one part only, so
    /// that look-ups can continue.
    fn receive_part(&self, peer: &PeerId, part: u32, rows: Vec<Row>, last: Option<u64>) {
        let mut partials = self.partial.lock().ignore_poison();
        let mut table = self.write();
        if part == 0 {
            let has_some = table.has_names_of(peer);
            let partial = Partial { next_part: 0, arrived: has_some.then(BTreeSet::new) };
            // At most one transfer for each node: an earlier generation sends no more.
            partials.retain(|other, _| other.name != peer.name);
            partials.insert(peer.clone(), partial);
            table.begins(peer);
        }
        let Some(partial) = partials.get_mut(peer).filter(|known| known.next_part == part) else {
            return;
        };
        partial.next_part += 1;
        for row in rows {
            if let Some(arrived) = &mut partial.arrived {
                arrived.insert((row.scope.clone(), row.name.clone()));
            }
            self.set_of(&mut table, peer, row);
        }
        if let Some(sequence) = last {
            let arrived = partials.remove(peer).and_then(|partial| partial.arrived);
            if let Some(arrived) = arrived {
                for (scope, name) in table.names_of(peer) {
                    if !arrived.contains(&(scope.clone(), name.clone())) {
                        self.remove_of(&mut table, peer, &scope, &name);
                    }
                }
            }
            table.reached(peer, sequence);
        }
    }

    fn set_of(&self, table: &mut Table, peer: &PeerId, row: Row) {
        let scope = row.scope.clone();
        let name = row.name.clone();
        table.hear(peer, row);
        self.awaited.changed(&scope, &name);
        if table.shows(peer)
            && self.has_listeners(&scope)
            && let Some(entry) = table.entry_of(peer, &scope, &name)
        {
            self.tell(&scope, || NameEvent::Joined(entry));
        }
    }

    fn remove_of(&self, table: &mut Table, peer: &PeerId, scope: &Scope, name: &ProcessName) {
        if table.shows(peer)
            && self.has_listeners(scope)
            && let Some(entry) = table.entry_of(peer, scope, name)
        {
            self.tell(scope, || NameEvent::Left(entry));
        }
        table.hear_removed(peer, scope, name);
        self.awaited.changed(scope, name);
    }

    /// Removes a name of this node that another node keeps. Returns false if it has changed since.
    pub fn give_up(&self, lost: &LostName) -> bool {
        let mut table = self.write();
        let LostName { lost: own, .. } = lost;
        let is_same = |entry: &super::NameEntry| entry.process == own.process;
        if !table.own_entry(&own.scope, &own.name).as_ref().is_some_and(is_same) {
            return false;
        }
        self.remove(&mut table, &own.scope, &own.name);
        drop(table);
        self.tell(&own.scope, || NameEvent::Conflict(Box::new(lost.clone())));
        true
    }
}
