//! The names of all nodes, as one node knows them. Pure: no lock, no clock, no I/O.

mod sources;

use std::{
    collections::{BTreeMap, BTreeSet},
    ops::Bound,
};

use arsenal_core::{
    name::NodeName,
    process::{ProcessId, ProcessName},
};
use arsenal_network::PeerId;
use serde::{Deserialize, Serialize};

use super::{
    row::{NameClass, NameEntry, Row, hash_of},
    rows::{Claim, Claims, ME, NodeIndex},
};
use crate::Scope;

/// The local number of a name that belongs to no process. No process has it: they are counted from zero.
pub const NO_PROCESS: u64 = u64::MAX;

/// The stamps begin here. Smaller ones are for claims that have to win against an earlier one: a child gets one each
/// time it moves.
const FIRST_STAMP: u64 = 1 << 32;

/// Identifies the content of a node's own names at one moment.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Digest {
    /// Number of changes since the start of the node.
    pub sequence: u64,
    /// Number of names.
    pub count: u64,
    /// The combined hash of all names, so that each change costs one operation.
    pub hash: u64,
}

/// A node whose names the table has.
#[derive(Clone, Debug)]
struct Source {
    id: PeerId,
    digest: Digest,
    /// Number of its names by scope.
    counts: BTreeMap<Scope, usize>,
    /// True once all names of the node have arrived.
    is_complete: bool,
    /// True while the node does not answer: its names are kept, but not found.
    is_hidden: bool,
    /// True while its names are removed: no others are added.
    is_over: bool,
    /// The names that this node may have to give up. They are judged only once the other node has
    /// sent all its changes, because some of its names may have ended since.
    unjudged: Unjudged,
    /// The hidden names that a process on another node has had since, and has given up.
    superseded: BTreeSet<(Scope, ProcessName)>,
}

impl Source {
    fn is_superseded(&self, scope: &Scope, name: &ProcessName) -> bool {
        self.superseded.contains(&(scope.clone(), name.clone()))
    }
}

/// Names that more than one node claims, and that were not judged yet.
#[derive(Clone, Debug)]
enum Unjudged {
    All,
    Some(Vec<(Scope, ProcessName)>),
}

/// An own name that another node keeps.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LostName {
    /// The name as this node had it.
    pub lost: NameEntry,
    /// The name as the other node has it.
    pub kept: NameEntry,
}

/// A node that has a name.
#[derive(Clone, Debug)]
#[doc(hidden)]
pub struct Holder {
    /// The node.
    pub node: NodeName,
    /// True if the node answers this one.
    pub answers: bool,
    /// The value of the name there, as JSON text.
    pub value: Option<Box<str>>,
}

/// All known names.
#[derive(Debug)]
pub(super) struct Table {
    /// By index. The place of a node that was forgotten is used again.
    sources: Vec<Option<Source>>,
    scopes: BTreeMap<Scope, BTreeMap<ProcessName, Claims>>,
    /// The names that more than one node claims.
    contested: BTreeSet<(Scope, ProcessName)>,
    /// The names of the processes of this node.
    own: BTreeMap<u64, BTreeSet<(Scope, ProcessName)>>,
    /// The names of this node in order, so that it need not look for them among all others.
    own_by_scope: BTreeMap<Scope, BTreeSet<ProcessName>>,
    /// The highest stamp of all claims but strict ones, seen so far.
    latest_stamp: u64,
}

impl Table {
    pub(super) fn new(me: PeerId) -> Self {
        let me = Source {
            id: me,
            digest: Digest::default(),
            counts: BTreeMap::new(),
            is_complete: true,
            is_hidden: false,
            is_over: false,
            unjudged: Unjudged::Some(Vec::new()),
            superseded: BTreeSet::new(),
        };
        Self {
            sources: vec![Some(me)],
            scopes: BTreeMap::new(),
            contested: BTreeSet::new(),
            own: BTreeMap::new(),
            own_by_scope: BTreeMap::new(),
            latest_stamp: FIRST_STAMP,
        }
    }

    /// Returns the digest of the names of this node.
    pub(super) fn own_digest(&self) -> Digest {
        self.source(ME).map_or_default(|source| source.digest)
    }

    /// Returns the digest of the names that are known of a peer; `None` if they are not complete.
    pub(super) fn digest_of(&self, peer: &PeerId) -> Option<Digest> {
        let source = self.source(self.index_of(peer)?)?;
        source.is_complete.then_some(source.digest)
    }

    /// Returns the stamp of a new claim: it is younger than all claims that this node has seen.
    pub(super) const fn next_stamp(&self) -> u64 {
        self.latest_stamp + 1
    }

    /// Sets a name of this node.
    pub(super) fn set_own(&mut self, row: Row) {
        // A name may stand for something else than a process.
        if row.local != NO_PROCESS {
            let names = self.own.entry(row.local).or_default();
            names.insert((row.scope.clone(), row.name.clone()));
        }
        self.own_by_scope.entry(row.scope.clone()).or_default().insert(row.name.clone());
        self.set(ME, row);
    }

    /// Removes a name of this node. Returns it.
    pub(super) fn remove_own(&mut self, scope: &Scope, name: &ProcessName) -> Option<NameEntry> {
        let entry = self.own_entry(scope, name)?;
        if let Some(names) = self.own.get_mut(&entry.process.local) {
            names.remove(&(scope.clone(), name.clone()));
            if names.is_empty() {
                self.own.remove(&entry.process.local);
            }
        }
        if let Some(names) = self.own_by_scope.get_mut(scope) {
            names.remove(name);
            if names.is_empty() {
                self.own_by_scope.remove(scope);
            }
        }
        self.remove(ME, scope, name);
        Some(entry)
    }

    /// Returns a name of this node.
    pub(super) fn own_entry(&self, scope: &Scope, name: &ProcessName) -> Option<NameEntry> {
        self.entry(scope, name, self.claims(scope, name)?.of(ME)?)
    }

    /// Returns the names of a process of this node.
    pub(super) fn own_names(&self, local: u64) -> Vec<(Scope, ProcessName)> {
        self.own.get(&local).into_iter().flatten().cloned().collect()
    }

    /// Sets a name of a peer.
    pub(super) fn hear(&mut self, peer: &PeerId, row: Row) {
        let Some(node) = self.index_for(peer) else { return };
        if row.class != NameClass::Strict {
            self.latest_stamp = self.latest_stamp.max(row.stamp);
        }
        let of = (row.scope.clone(), row.name.clone());
        self.set(node, row);
        if self.contested.contains(&of)
            && let Some(source) = self.source_mut(node)
            && let Unjudged::Some(names) = &mut source.unjudged
        {
            names.push(of);
        }
    }

    /// Removes a name of a peer.
    pub(super) fn hear_removed(&mut self, peer: &PeerId, scope: &Scope, name: &ProcessName) {
        if let Some(node) = self.index_for(peer) {
            self.remove(node, scope, name);
        }
    }

    /// Returns the names of a peer.
    pub(super) fn names_of(&self, peer: &PeerId) -> Vec<(Scope, ProcessName)> {
        let Some(node) = self.index_of(peer) else { return Vec::new() };
        let scopes = self.scopes.iter();
        let names = scopes.flat_map(|(scope, names)| {
            let names = names.iter().filter(|(_, claims)| claims.of(node).is_some());
            names.map(|(name, _)| (scope.clone(), name.clone()))
        });
        names.collect()
    }

    /// Returns the names of a peer in a scope.
    pub(super) fn entries_of(&self, peer: &PeerId, scope: &Scope) -> Vec<NameEntry> {
        let (Some(node), Some(names)) = (self.index_of(peer), self.scopes.get(scope)) else {
            return Vec::new();
        };
        let entry =
            |(name, claims): (&ProcessName, &Claims)| self.entry(scope, name, claims.of(node)?);
        names.iter().filter_map(entry).collect()
    }

    /// Returns a name of a peer.
    pub(super) fn entry_of(
        &self,
        peer: &PeerId,
        scope: &Scope,
        name: &ProcessName,
    ) -> Option<NameEntry> {
        let node = self.index_of(peer)?;
        self.entry(scope, name, self.claims(scope, name)?.of(node)?)
    }

    /// Returns the processes that have a name, the one with the strongest claim first.
    pub(super) fn find(&self, scope: &Scope, name: &ProcessName) -> Vec<NameEntry> {
        let Some(claims) = self.claims(scope, name) else { return Vec::new() };
        let ranked = match claims {
            Claims::One(claim) if self.is_shown(claim.node) => vec![claim],
            Claims::One(_) => Vec::new(),
            Claims::Several(_) => claims.ranked(|node| self.shown_name(node)),
        };
        ranked.into_iter().filter_map(|claim| self.entry(scope, name, claim)).collect()
    }

    /// Returns the process with the strongest claim to a name. Much faster than [`Self::find`].
    pub(super) fn first(&self, scope: &Scope, name: &ProcessName) -> Option<(ProcessId, u64)> {
        let claim = match self.claims(scope, name)? {
            Claims::One(claim) => self.is_shown(claim.node).then_some(claim)?,
            several @ Claims::Several(_) => {
                several.ranked(|node| self.shown_name(node)).into_iter().next()?
            }
        };
        Some((self.process(claim)?, claim.stamp))
    }

    /// Returns the node that has a name but does not answer.
    pub(super) fn hidden_holder(&self, scope: &Scope, name: &ProcessName) -> Option<NodeName> {
        let claims = self.claims(scope, name)?.as_slice();
        let hidden = claims.iter().find(|claim| !self.is_shown(claim.node))?;
        Some(self.source(hidden.node)?.id.name.clone())
    }

    /// Returns the node that has a name but does not answer, unless another process has had that name since.
    pub(super) fn previous_holder(&self, scope: &Scope, name: &ProcessName) -> Option<NodeName> {
        let claims = self.claims(scope, name)?.as_slice();
        let mut sources = claims.iter().filter_map(|claim| self.source(claim.node));
        let previous =
            sources.find(|source| source.is_hidden && !source.is_superseded(scope, name))?;
        Some(previous.id.name.clone())
    }

    /// Returns the names of a peer in a scope, without those that another process has had since it was hidden.
    pub(super) fn orphans_of(&self, peer: &PeerId, scope: &Scope) -> Vec<NameEntry> {
        let Some(source) = self.index_of(peer).and_then(|node| self.source(node)) else {
            return Vec::new();
        };
        let mut entries = self.entries_of(peer, scope);
        entries.retain(|entry| !source.is_superseded(scope, &entry.name));
        entries
    }

    /// Returns all claims to a name, also those of nodes that do not answer, in no particular order.
    pub(super) fn holders(&self, scope: &Scope, name: &str) -> Vec<Holder> {
        let claims = self.scopes.get(scope).and_then(|names| names.get(name));
        let holder = |claim: &Claim| {
            let source = self.source(claim.node)?;
            Some(Holder {
                node: source.id.name.clone(),
                answers: !source.is_hidden,
                value: claim.value.clone(),
            })
        };
        claims.map_or_default(Claims::as_slice).iter().filter_map(holder).collect()
    }

    /// Calls `each` for the names of a scope from a place on, in order, until it returns false. Names
    /// of nodes that do not answer are left out.
    pub(super) fn each(
        &self,
        scope: &Scope,
        from: Bound<&str>,
        mut each: impl FnMut(NameEntry) -> bool,
    ) {
        let Some(names) = self.scopes.get(scope) else { return };
        for (name, claims) in names.range::<str, _>((from, Bound::Unbounded)) {
            for claim in claims.ranked(|node| self.shown_name(node)) {
                let Some(entry) = self.entry(scope, name, claim) else { continue };
                if !each(entry) {
                    return;
                }
            }
        }
    }

    /// Returns the names of this node in a scope that have a prefix, from a place on, in order.
    pub(super) fn own_entries(
        &self,
        scope: &Scope,
        from: Bound<&str>,
        prefix: &str,
    ) -> impl Iterator<Item = NameEntry> {
        let names = self.own_by_scope.get(scope).into_iter();
        names
            .flat_map(move |names| names.range::<str, _>((from, Bound::Unbounded)))
            .take_while(move |name| name.as_str().starts_with(prefix))
            .filter_map(|name| self.own_entry(scope, name))
    }

    /// Returns the rows of this node after a name, at most so many.
    pub(super) fn own_rows(&self, after: Option<&(Scope, ProcessName)>, limit: usize) -> Vec<Row> {
        let from = after.map_or(Bound::Unbounded, |(scope, _)| Bound::Included(scope));
        let scopes = self.scopes.range::<Scope, _>((from, Bound::Unbounded));
        let rows = scopes.flat_map(|(scope, names)| {
            let after = after.filter(|(last, _)| last == scope);
            let from = after.map_or(Bound::Unbounded, |(_, name)| Bound::Excluded(name.as_str()));
            let names = names.range::<str, _>((from, Bound::Unbounded));
            names.filter_map(move |(name, claims)| {
                let Claim { class, local, stamp, value, .. } = claims.of(ME)?.clone();
                Some(Row { scope: scope.clone(), name: name.clone(), class, local, stamp, value })
            })
        });
        rows.take(limit).collect()
    }

    /// Returns the scopes that have names.
    pub(super) fn scopes(&self) -> Vec<Scope> {
        self.scopes.keys().cloned().collect()
    }

    pub(super) fn has_scope_below(&self, prefix: &str) -> bool {
        let mut from_prefix =
            self.scopes.range::<str, _>((Bound::Included(prefix), Bound::Unbounded));
        from_prefix.next().is_some_and(|(scope, _)| scope.as_str().starts_with(prefix))
    }

    /// Returns the number of names in a scope.
    pub(super) fn count(&self, scope: &Scope) -> usize {
        self.scopes.get(scope).map_or(0, BTreeMap::len)
    }

    /// Returns the number of names in a scope that each node has which answers.
    pub(super) fn counts(&self, scope: &Scope) -> BTreeMap<NodeName, usize> {
        let shown = self.sources.iter().flatten().filter(|source| !source.is_hidden);
        let count = |source: &Source| Some((source.id.name.clone(), *source.counts.get(scope)?));
        shown.filter_map(count).collect()
    }

    /// Returns this node's claim to a name, if another node has a stronger claim.
    fn lost(&self, scope: &Scope, name: &ProcessName) -> Option<LostName> {
        let claims = self.claims(scope, name)?;
        let own = claims.of(ME).filter(|own| own.class != NameClass::Local)?;
        let ranked = claims.ranked(|node| self.shown_name(node));
        let kept = ranked.into_iter().next().filter(|first| first.node != ME)?;
        if kept.class == NameClass::Local {
            return None;
        }
        Some(LostName { lost: self.entry(scope, name, own)?, kept: self.entry(scope, name, kept)? })
    }

    fn set(&mut self, node: NodeIndex, row: Row) {
        let Row { scope, name, class, local, stamp, value } = row;
        if class != NameClass::Strict {
            self.latest_stamp = self.latest_stamp.max(stamp);
        }
        let claim = Claim { node, class, local, stamp, value };
        let hash = hash_of(&scope, &name, &claim);
        let names = self.scopes.entry(scope.clone()).or_default();
        let mut former = None;
        let mut is_contested = false;
        match names.get_mut(name.as_str()) {
            Some(claims) => {
                former = claims.set(claim);
                is_contested = claims.as_slice().len() > 1;
            }
            None => {
                names.insert(name.clone(), Claims::One(claim));
            }
        }
        let former = former.map(|claim| hash_of(&scope, &name, &claim));
        if let Some(source) = self.source_mut(node) {
            source.digest.hash ^= hash ^ former.unwrap_or_default();
            if former.is_none() {
                source.digest.count += 1;
                match source.counts.get_mut(&scope) {
                    Some(count) => *count += 1,
                    None => drop(source.counts.insert(scope.clone(), 1)),
                }
            }
        }
        if is_contested {
            self.contested.insert((scope, name));
        }
    }

    fn remove(&mut self, node: NodeIndex, scope: &Scope, name: &ProcessName) {
        let Some(names) = self.scopes.get_mut(scope) else { return };
        let Some(claims) = names.remove(name.as_str()) else { return };
        let former = claims.of(node).map(|claim| hash_of(scope, name, claim));
        if let Some(left) = claims.without(|claim| claim.node == node) {
            if left.as_slice().len() == 1 {
                self.contested.remove(&(scope.clone(), name.clone()));
            }
            for claim in left.as_slice().iter().filter(|_| former.is_some()) {
                if let Some(Some(source)) = self.sources.get_mut(usize::from(claim.node))
                    && source.is_hidden
                {
                    source.superseded.insert((scope.clone(), name.clone()));
                }
            }
            names.insert(name.clone(), left);
        } else if names.is_empty() {
            self.scopes.remove(scope);
        }
        if let (Some(former), Some(source)) = (former, self.source_mut(node)) {
            source.digest.hash ^= former;
            source.digest.count = source.digest.count.saturating_sub(1);
            if let Some(count) = source.counts.get_mut(scope) {
                *count = count.saturating_sub(1);
            }
        }
    }

    fn claims(&self, scope: &Scope, name: &ProcessName) -> Option<&Claims> {
        self.scopes.get(scope)?.get(name.as_str())
    }

    fn entry(&self, scope: &Scope, name: &ProcessName, claim: &Claim) -> Option<NameEntry> {
        Some(NameEntry {
            scope: scope.clone(),
            name: name.clone(),
            class: claim.class,
            process: self.process(claim)?,
            stamp: claim.stamp,
            value: claim.value.clone(),
        })
    }

    fn process(&self, claim: &Claim) -> Option<ProcessId> {
        let PeerId { name, generation } = &self.source(claim.node)?.id;
        Some(ProcessId { node: name.clone(), generation: *generation, local: claim.local })
    }

    fn source(&self, node: NodeIndex) -> Option<&Source> {
        self.sources.get(usize::from(node))?.as_ref()
    }

    fn source_mut(&mut self, node: NodeIndex) -> Option<&mut Source> {
        self.sources.get_mut(usize::from(node))?.as_mut()
    }

    fn is_shown(&self, node: NodeIndex) -> bool {
        self.source(node).is_some_and(|source| !source.is_hidden)
    }

    fn shown_name(&self, node: NodeIndex) -> Option<&str> {
        let source = self.source(node).filter(|source| !source.is_hidden)?;
        Some(source.id.name.as_str())
    }

    /// Counts a change of this node.
    pub(super) fn advance(&mut self) {
        if let Some(me) = self.source_mut(ME) {
            me.digest.sequence += 1;
        }
    }
}
