//! The children that should run, as the voters agreed on them.

use std::{collections::BTreeSet, sync::Arc};

use arsenal_core::{
    lean::{CollectInserting as _, from_json},
    process::ProcessName,
};
use arsenal_directory::agreement::{Command, RecordKey, Revision};
use tokio::time::Instant;

use super::{
    CHILD, DECLARATION, DesiredChild, GROUP, SETTING, own::Phase, run::Run, siblings::Siblings,
};

/// The kinds of the records that the supervisor follows.
pub(super) const KINDS_READ: &[&str] = &[CHILD, GROUP, DECLARATION, SETTING];

/// A child that should run.
#[derive(Clone, Debug)]
pub(super) struct Wanted {
    pub(super) child: Arc<DesiredChild>,
    /// The revision of its record; `None` while it is unconfirmed.
    pub(super) revision: Option<Revision>,
    pub(super) claim: Claim,
}

/// The claim to a child, as far as this node has seen it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Claim {
    /// No node has had one, or that node was lost.
    Never,
    Held,
    /// The claim has been gone since this time.
    Vacant(Instant),
}

impl Run {
    /// Takes in what the voters decided since the last time.
    pub(super) fn decided(&mut self) {
        let supervisor = Arc::clone(&self.supervisor);
        let agreement = supervisor.node.directory().agreement();
        let Some((decisions, revision)) = agreement.since(self.revision) else {
            self.read_all();
            return self.compare_all();
        };
        self.revision = revision;
        let mut concerned = BTreeSet::new();
        let mut is_all = false;
        let mut are_groups_new = false;
        for (_, command) in decisions {
            match command {
                Command::Put { key, .. } | Command::Remove { key, .. } if *key.kind == *CHILD => {
                    concerned.extend(key.name.parse());
                }
                Command::Put { key, .. } | Command::Remove { key, .. } if *key.kind == *GROUP => {
                    (are_groups_new, is_all) = (true, true);
                }
                Command::Put { key, .. } if *key.kind == *DECLARATION => {
                    self.declared_at = Instant::now();
                    is_all = true;
                }
                Command::Put { .. } | Command::Remove { .. } => self.read_settings(),
                Command::Claim { scope, name, .. }
                | Command::Release { scope, name, .. }
                | Command::Move { scope, name, .. } => {
                    if scope == self.scope {
                        concerned.insert(name);
                    }
                }
                Command::Enter { .. } => {}
                // Its names are free now.
                Command::End { .. } => is_all = true,
            }
        }
        for name in &concerned {
            self.read_one(name);
        }
        if are_groups_new {
            self.siblings = Siblings::new(supervisor.groups());
        }
        if is_all {
            self.compare_all();
        } else {
            for name in &concerned {
                self.compare(name);
            }
        }
    }

    /// Reads all children from the agreed state.
    pub(super) fn read_all(&mut self) {
        let supervisor = Arc::clone(&self.supervisor);
        let agreement = supervisor.node.directory().agreement();
        self.revision = agreement.revision();
        let mut known = agreement.look(|agreed| {
            let names = agreed.records(CHILD).map(|(name, _)| name.parse().ok());
            names.flatten().collect_inserting::<BTreeSet<ProcessName>>()
        });
        known.extend(self.wanted.keys().cloned());
        known.extend(supervisor.unconfirmed.children().keys().cloned());
        for name in &known {
            self.read_one(name);
        }
        self.siblings = Siblings::new(supervisor.groups());
        self.read_settings();
    }

    /// Reads one child from the agreed state, or else from the unconfirmed children.
    pub(super) fn read_one(&mut self, name: &ProcessName) {
        let supervisor = &self.supervisor;
        supervisor.watchers.wake(name);
        // Read first: a child leaves these only after the voters have it.
        let unconfirmed = supervisor.unconfirmed.get(name);
        let key = RecordKey::new(CHILD, name.as_str());
        let known = self.wanted.get(name).and_then(|wanted| wanted.revision);
        let record = self.supervisor.node.directory().agreement().look(|agreed| {
            let record = agreed.record(&key)?;
            // Most records have not changed.
            Some((Some(record.revision) != known).then(|| record.clone()))
        });
        match (record, unconfirmed) {
            (Some(Some(record)), _) => match from_json(&record.value) {
                Ok(child) => self.want(name, Arc::new(child), Some(record.revision)),
                Err(error) => tracing::error!(%name, %error, "a child cannot be read"),
            },
            (Some(None), _) => {}
            (None, Some(child)) => self.want(name, child, None),
            (None, None) => {
                self.wanted.remove(name);
                self.forget_sibling(name);
            }
        }
    }

    fn want(&mut self, name: &ProcessName, child: Arc<DesiredChild>, revision: Option<Revision>) {
        let claim = self.wanted.get(name).map_or(Claim::Never, |wanted| wanted.claim);
        self.wanted.insert(name.clone(), Wanted { child: Arc::clone(&child), revision, claim });
        let Some(own) = self.own.get_mut(name) else { return };
        let before = std::mem::replace(&mut own.child, child);
        let child = &own.child;
        let declared = &self.supervisor.declared;
        if matches!(own.phase, Phase::Done) && before.created_at != child.created_at {
            // The name has a new child, which must not be removed in place of the one that is done.
            self.stop(name, "it is done");
        } else if before.restart_requests < child.restart_requests
            || before.blueprint != child.blueprint
            || declared.arguments_of(name, &before) != declared.arguments_of(name, child)
        {
            self.restart(name);
        }
    }

    fn read_settings(&mut self) {
        let new = self.supervisor.redistribution();
        if new.rebalances > self.redistribution.rebalances {
            self.rebalanced.extend(self.own.keys().cloned());
        }
        if new != self.redistribution {
            self.redistribution = new;
            self.see_nodes();
            self.compare_all();
        }
    }
}
