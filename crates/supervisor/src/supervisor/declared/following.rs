//! Brings the records of the voters in line with the declarations. Every node does that, and each write is conditional on
//! the revision that the node has read.

use std::{collections::BTreeSet, sync::Arc, time::Duration};

use arsenal_core::{
    lean::from_json,
    membership::{Cluster as _, NodeStatus, Verdict},
    process::ProcessName,
};
use arsenal_directory::agreement::{Command, Expected, RecordKey, Revision};
use arsenal_runtime::node::{ClusterNode, declarations_scope};
use serde::Serialize;

use super::{
    DECLARATION, DeclarationRecord, DeclaredChildren, Digests,
    plan::{self, Change},
};
use crate::supervisor::{CHILD, DesiredChild, run::Run};

/// The time for a former member of a pool to handle its last messages, from when handles no longer choose it.
const RETIRED_AFTER: Duration = Duration::from_secs(5);

/// The record of a declaration in the copy of this node.
pub(super) struct Stored {
    pub(super) record: DeclarationRecord,
    revision: Revision,
}

impl Stored {
    pub(super) fn read(node: &ClusterNode, name: &str) -> Option<Self> {
        node.directory().agreement().look(|agreed| {
            let stored = agreed.record(&RecordKey::new(DECLARATION, name))?;
            Some(Self { record: from_json(&stored.value).ok()?, revision: stored.revision })
        })
    }
}

impl Run {
    /// Takes the next step for each declaration of this node, and for each one that no node has any more.
    pub(in crate::supervisor) fn follow_declarations(&mut self) {
        let supervisor = Arc::clone(&self.supervisor);
        let agreement = supervisor.node.directory().agreement();
        if self.is_leaving || agreement.session().is_none() {
            return;
        }
        for declared in &supervisor.declared.children {
            self.follow(declared);
        }
        let recorded: Vec<ProcessName> = agreement.look(|agreed| {
            agreed.records(DECLARATION).filter_map(|(name, _)| name.parse().ok()).collect()
        });
        for name in recorded {
            self.remove_if_abandoned(&name);
        }
    }

    fn follow(&mut self, declared: &DeclaredChildren) {
        let DeclaredChildren { name, size, digests, .. } = declared;
        let node = &self.supervisor.node;
        let holders = node.directory().names().holders(declarations_scope(), name.as_str());
        let live =
            holders.iter().filter(|holder| holder.answers || self.alive.contains(&holder.node));
        let published: Vec<Digests> =
            live.filter_map(|holder| from_json(holder.value.as_deref()?).ok()).collect();

        let Some(Stored { record, revision }) = Stored::read(node, name.as_str()) else {
            let first = DeclarationRecord::after(None, name, &digests.rules, *size);
            return self.put(DECLARATION, name, &first, Expected::Nothing);
        };
        if record.digest != digests.rules {
            if published.iter().all(|other| other.rules == digests.rules) {
                let next = DeclarationRecord::after(Some(&record), name, &digests.rules, *size);
                self.put(DECLARATION, name, &next, Expected::Revision(revision));
            }
            return;
        }
        let do_arguments_agree = published.iter().all(|other| other.arguments == digests.arguments);
        for member in plan::members(name, *size) {
            self.follow_child(&member, &declared.child, do_arguments_agree);
        }
        let is_due = !record.retired.is_empty() && self.declared_at.elapsed() >= RETIRED_AFTER;
        if is_due && self.remove_children(&record.retired) {
            let without = DeclarationRecord { retired: BTreeSet::new(), ..record };
            self.put(DECLARATION, name, &without, Expected::Revision(revision));
        }
    }

    fn follow_child(
        &mut self,
        name: &ProcessName,
        declared: &DesiredChild,
        do_arguments_agree: bool,
    ) {
        let node = &self.supervisor.node;
        let Some(wanted) = self.wanted.get(name) else {
            // The process of a removed child may still be saving its state.
            if node.directory().names().first(&self.scope, name).is_none() {
                let child = DesiredChild { created_at: node.clock().now(), ..declared.clone() };
                self.put(CHILD, name, &child, Expected::Nothing);
            }
            return;
        };
        let Some(revision) = wanted.revision else { return };
        match plan::change(declared, &wanted.child, do_arguments_agree) {
            Change::Nothing => {}
            Change::Update(child) => self.put(CHILD, name, &child, Expected::Revision(revision)),
            Change::Remove => self.remove(CHILD, name, revision),
        }
    }

    /// Removes a declaration and its children, if every member answers and none has the declaration.
    fn remove_if_abandoned(&mut self, name: &ProcessName) {
        let node = &self.supervisor.node;
        let view = node.view();
        let do_all_answer = matches!(view.quorum.verdict, Verdict::Whole | Verdict::Solo)
            && view
                .members
                .iter()
                .all(|member| matches!(member.status, NodeStatus::Up | NodeStatus::Left));
        if do_all_answer
            && node.directory().names().holders(declarations_scope(), name.as_str()).is_empty()
            && let Some(Stored { record, revision }) = Stored::read(node, name.as_str())
            && self.remove_children(&record.children(name))
        {
            self.remove(DECLARATION, name, revision);
        }
    }

    /// Asks the voters to remove these children. Returns true if all are gone already.
    fn remove_children(&mut self, names: &BTreeSet<ProcessName>) -> bool {
        let mut are_gone = true;
        for name in names {
            if let Some(revision) = self.wanted.get(name).and_then(|wanted| wanted.revision) {
                self.remove(CHILD, name, revision);
                are_gone = false;
            }
        }
        are_gone
    }

    fn put(&mut self, kind: &str, name: &ProcessName, value: &impl Serialize, expected: Expected) {
        let value = serde_json::to_string(value).expect("it has only text keys").into();
        self.ask_voters(
            name,
            Command::Put { key: RecordKey::new(kind, name.as_str()), value, expected },
        );
    }

    fn remove(&mut self, kind: &str, name: &ProcessName, revision: Revision) {
        let key = RecordKey::new(kind, name.as_str());
        self.ask_voters(name, Command::Remove { key, expected: Expected::Revision(revision) });
    }
}
