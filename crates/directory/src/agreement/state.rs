//! What the voters have agreed on. Pure: every node that applies the same commands has the same state.

use std::collections::{BTreeMap, BTreeSet};

use arsenal_core::{name::NodeName, process::ProcessName};
use serde::{Deserialize, Serialize};

use super::{
    command::{Answer, Command, Expected, RecordKey, Revision, Session},
    digest::StateDigest,
};
use crate::Scope;

/// The owner of a strict name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Owner {
    /// The session of the owner.
    pub session: Session,
    /// The revision at which it became the owner.
    pub epoch: Revision,
    /// The epoch of the owner before, if the name was moved. A repeated move is recognised by it.
    moved_from: Option<Revision>,
}

/// The node of a session.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SessionNode {
    /// The node.
    pub node: NodeName,
    /// The generation of the node.
    pub generation: u64,
}

/// A record: desired state as JSON text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Record {
    /// The revision of the last change.
    pub revision: Revision,
    /// The value.
    pub value: Box<str>,
}

type NamesOfSession = BTreeSet<(Scope, ProcessName)>;

/// The state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Agreed {
    sessions: BTreeMap<Session, SessionNode>,
    names: BTreeMap<Scope, BTreeMap<ProcessName, Owner>>,
    records: BTreeMap<RecordKey, Record>,
    /// The names by session, so that the end of a session costs what it had.
    #[serde(skip)]
    owned: BTreeMap<Session, NamesOfSession>,
    #[serde(skip)]
    digest: StateDigest,
}

impl Agreed {
    /// Applies a command.
    pub fn apply(&mut self, revision: Revision, command: &Command) -> Answer {
        match command {
            Command::Enter { node, generation } => {
                let node = SessionNode { node: node.clone(), generation: *generation };
                self.digest.add(&(revision, &node));
                self.sessions.insert(revision, node);
                Answer::Done(revision)
            }
            Command::End { session } => self.end(revision, *session),
            Command::Claim { scope, name, session } => self.claim(revision, scope, name, *session),
            Command::Release { scope, name, epoch } => match self.take(scope, name, *epoch) {
                Some(_) => Answer::Done(revision),
                None => Answer::Outdated,
            },
            Command::Move { scope, name, epoch, to } => {
                self.hand_over(revision, (scope, name), *epoch, *to)
            }
            Command::Put { key, value, expected } => self.put(revision, key, value, *expected),
            Command::Remove { key, expected } => match self.records.get(key) {
                // Removed before: the command may have been repeated.
                None => Answer::Done(revision),
                Some(record) if !expected.allows(Some(record)) => Answer::Outdated,
                Some(record) => {
                    self.digest.remove(&(key, record));
                    self.records.remove(key);
                    Answer::Done(revision)
                }
            },
        }
    }

    /// Returns the owner of a strict name.
    pub fn owner(&self, scope: &Scope, name: &ProcessName) -> Option<Owner> {
        self.names.get(scope)?.get(name.as_str()).copied()
    }

    /// Returns the node of a session that has not ended.
    pub fn session(&self, session: Session) -> Option<&SessionNode> {
        self.sessions.get(&session)
    }

    /// Returns all sessions.
    pub const fn sessions(&self) -> &BTreeMap<Session, SessionNode> {
        &self.sessions
    }

    /// Returns the strict names of a session.
    pub fn owned_by(&self, session: Session) -> impl Iterator<Item = &(Scope, ProcessName)> {
        self.owned.get(&session).into_iter().flatten()
    }

    /// Returns the strict names of a scope, with their owners.
    pub fn names(&self, scope: &Scope) -> Option<&BTreeMap<ProcessName, Owner>> {
        self.names.get(scope)
    }

    /// Returns a record.
    pub fn record(&self, key: &RecordKey) -> Option<&Record> {
        self.records.get(key)
    }

    /// Returns the records of a kind, by name.
    pub fn records(&self, kind: &str) -> impl Iterator<Item = (&str, &Record)> {
        let from = RecordKey::new(kind, "");
        let rows = self.records.range(from..);
        let kind = kind.to_owned();
        let rows = rows.take_while(move |(key, _)| *key.kind == *kind);
        rows.map(|(key, record)| (&*key.name, record))
    }

    /// Returns all records.
    pub const fn all_records(&self) -> &BTreeMap<RecordKey, Record> {
        &self.records
    }

    /// Returns a digest of the whole state. Equal states have equal digests.
    pub const fn digest(&self) -> u64 {
        self.digest.get()
    }

    /// Returns the state at the beginning of a new log, without sessions and names. No record keeps a revision before
    /// this one: a record of another log could have the same.
    #[must_use]
    pub(super) fn only_records(mut self, revision: Revision) -> Self {
        for record in self.records.values_mut() {
            record.revision = record.revision.max(revision);
        }
        Self { records: self.records, ..Self::default() }.indexed()
    }

    /// Adds a record, or replaces it.
    #[must_use]
    pub(super) fn with(mut self, revision: Revision, key: &RecordKey, value: &str) -> Self {
        self.put(revision, key, value, Expected::Anything);
        self
    }

    /// Restores what is not stored.
    #[must_use]
    pub(super) fn indexed(mut self) -> Self {
        self.owned.clear();
        self.digest = StateDigest::default();
        self.sessions.iter().for_each(|session| self.digest.add(&session));
        self.records.iter().for_each(|record| self.digest.add(&record));
        for (scope, names) in &self.names {
            for (name, owner) in names {
                self.digest.add(&(scope, name, owner));
                let owned = self.owned.entry(owner.session).or_default();
                owned.insert((scope.clone(), name.clone()));
            }
        }
        self
    }

    fn end(&mut self, revision: Revision, session: Session) -> Answer {
        let Some(node) = self.sessions.remove(&session) else { return Answer::NoSession };
        self.digest.remove(&(session, node));
        for (scope, name) in self.owned.remove(&session).unwrap_or_default() {
            self.remove(&scope, &name);
        }
        Answer::Done(revision)
    }

    fn claim(
        &mut self,
        revision: Revision,
        scope: &Scope,
        name: &ProcessName,
        session: Session,
    ) -> Answer {
        if !self.sessions.contains_key(&session) {
            return Answer::NoSession;
        }
        match self.owner(scope, name) {
            // Asked again by the same owner: it is the same claim.
            Some(owner) if owner.session == session => Answer::Done(owner.epoch),
            Some(Owner { session, epoch, .. }) => Answer::Taken { session, epoch },
            None => {
                let owner = Owner { session, epoch: revision, moved_from: None };
                self.give(scope, name, owner);
                Answer::Done(revision)
            }
        }
    }

    fn hand_over(
        &mut self,
        revision: Revision,
        (scope, name): (&Scope, &ProcessName),
        epoch: Revision,
        to: Session,
    ) -> Answer {
        if !self.sessions.contains_key(&to) {
            return Answer::NoSession;
        }
        match self.owner(scope, name) {
            Some(owner) if owner.session == to && owner.moved_from == Some(epoch) => {
                return Answer::Done(owner.epoch);
            }
            Some(_) | None => {}
        }
        if self.take(scope, name, epoch).is_none() {
            return Answer::Outdated;
        }
        let owner = Owner { session: to, epoch: revision, moved_from: Some(epoch) };
        self.give(scope, name, owner);
        Answer::Done(revision)
    }

    fn put(
        &mut self,
        revision: Revision,
        key: &RecordKey,
        value: &str,
        expected: Expected,
    ) -> Answer {
        let known = self.records.get(key);
        if !expected.allows(known) {
            // The same value: the command was repeated, or another node wanted the same.
            return match known {
                Some(record) if *record.value == *value => Answer::Done(record.revision),
                Some(_) | None => Answer::Outdated,
            };
        }
        let record = Record { revision, value: value.into() };
        self.digest.add(&(key, &record));
        if let Some(replaced) = self.records.insert(key.clone(), record) {
            self.digest.remove(&(key, replaced));
        }
        Answer::Done(revision)
    }

    fn give(&mut self, scope: &Scope, name: &ProcessName, owner: Owner) {
        self.digest.add(&(scope, name, owner));
        self.names.entry(scope.clone()).or_default().insert(name.clone(), owner);
        let owned = self.owned.entry(owner.session).or_default();
        owned.insert((scope.clone(), name.clone()));
    }

    /// Takes a name from its owner, if that has it since this epoch.
    fn take(&mut self, scope: &Scope, name: &ProcessName, epoch: Revision) -> Option<Owner> {
        let owner = self.owner(scope, name).filter(|owner| owner.epoch == epoch)?;
        self.remove(scope, name);
        if let Some(owned) = self.owned.get_mut(&owner.session) {
            owned.remove(&(scope.clone(), name.clone()));
        }
        Some(owner)
    }

    fn remove(&mut self, scope: &Scope, name: &ProcessName) {
        if let Some(names) = self.names.get_mut(scope) {
            if let Some(owner) = names.remove(name.as_str()) {
                self.digest.remove(&(scope, name, owner));
            }
            if names.is_empty() {
                self.names.remove(scope);
            }
        }
    }
}

impl Expected {
    fn allows(self, known: Option<&Record>) -> bool {
        match self {
            Self::Anything => true,
            Self::Nothing => known.is_none(),
            Self::Revision(revision) => known.is_some_and(|record| record.revision == revision),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn clock() -> (Scope, ProcessName) {
        (Scope::default(), "clock".parse().unwrap())
    }

    fn enter(agreed: &mut Agreed, revision: Revision, node: &str) -> Answer {
        let node = node.parse().unwrap();
        agreed.apply(revision, &Command::Enter { node, generation: 1 })
    }

    #[test]
    fn a_name_has_one_owner_and_epochs_grow() {
        let mut agreed = Agreed::default();
        let (scope, name) = clock();
        let claim = |session| Command::Claim { scope: scope.clone(), name: name.clone(), session };
        assert_eq!(agreed.apply(1, &claim(1)), Answer::NoSession);
        assert_eq!(enter(&mut agreed, 2, "a"), Answer::Done(2));
        assert_eq!(enter(&mut agreed, 3, "b"), Answer::Done(3));
        assert_eq!(agreed.apply(4, &claim(2)), Answer::Done(4));
        assert_eq!(agreed.apply(5, &claim(2)), Answer::Done(4), "repeated");
        assert_eq!(agreed.apply(6, &claim(3)), Answer::Taken { session: 2, epoch: 4 });
        let hand_over = |epoch, to| {
            let (scope, name) = clock();
            Command::Move { scope, name, epoch, to }
        };
        assert_eq!(agreed.apply(7, &hand_over(3, 3)), Answer::Outdated);
        assert_eq!(agreed.apply(8, &hand_over(4, 3)), Answer::Done(8));
        assert_eq!(agreed.apply(9, &hand_over(4, 3)), Answer::Done(8), "repeated");
        assert_eq!(agreed.owned_by(2).count(), 0);
        assert_eq!(agreed.apply(10, &Command::End { session: 3 }), Answer::Done(10));
        assert_eq!(agreed.apply(11, &Command::End { session: 3 }), Answer::NoSession);
        assert_eq!(agreed.apply(12, &claim(2)), Answer::Done(12));
        let (scope, name) = clock();
        let release = Command::Release { scope, name, epoch: 12 };
        assert_eq!(agreed.apply(13, &release), Answer::Done(13));
        assert_eq!(agreed.apply(14, &release), Answer::Outdated);
        assert!(agreed.names(&Scope::default()).is_none());
    }

    #[test]
    fn a_record_changes_under_its_condition() {
        let mut agreed = Agreed::default();
        let key = RecordKey::new("child", "clock");
        let put = |value: &str, expected| Command::Put {
            key: key.clone(),
            value: value.into(),
            expected,
        };
        assert_eq!(agreed.apply(1, &put("1", Expected::Revision(1))), Answer::Outdated);
        assert_eq!(agreed.apply(2, &put("1", Expected::Nothing)), Answer::Done(2));
        assert_eq!(agreed.apply(3, &put("1", Expected::Nothing)), Answer::Done(2), "repeated");
        assert_eq!(agreed.apply(4, &put("2", Expected::Nothing)), Answer::Outdated);
        assert_eq!(agreed.apply(5, &put("2", Expected::Revision(2))), Answer::Done(5));
        assert_eq!(agreed.apply(6, &put("3", Expected::Anything)), Answer::Done(6));
        let rows: Vec<_> = agreed.records("child").map(|(name, row)| (name, &*row.value)).collect();
        assert_eq!(rows, [("clock", "3")]);
        assert_eq!(agreed.records("chil").count() + agreed.records("children").count(), 0);
        let remove = |expected| Command::Remove { key: key.clone(), expected };
        assert_eq!(agreed.apply(7, &remove(Expected::Revision(5))), Answer::Outdated);
        assert_eq!(agreed.apply(8, &remove(Expected::Revision(6))), Answer::Done(8));
        assert_eq!(agreed.apply(9, &remove(Expected::Revision(6))), Answer::Done(9), "repeated");
    }

    #[test]
    fn a_copy_is_the_same_state() {
        let mut agreed = Agreed::default();
        enter(&mut agreed, 1, "a");
        let (scope, name) = clock();
        agreed.apply(2, &Command::Claim { scope, name, session: 1 });
        let bytes = postcard::to_vec(&agreed).unwrap();
        let copy: Agreed = postcard::from_bytes(&bytes).unwrap();
        assert_eq!(copy.indexed(), agreed);
    }
}
