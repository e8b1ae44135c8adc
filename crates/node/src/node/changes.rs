//! The last changes on a node, which findings list as their possible causes.

use std::{collections::VecDeque, sync::Mutex};

use arsenal_core::{
    answer::Unit,
    locks::IgnorePoison as _,
    name::NodeName,
    telemetry::{ChangeLog, ChangeMade},
    vocabulary::caller,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Node;

/// Maximum number of changes that a node remembers, beside its own start.
const CHANGES_MAX: usize = 20;

/// The pause after which the same change counts as a new one, in ms.
const REPEATED_WITHIN_MS: i64 = 60_000;

/// The beginnings of the names of operations that only look at the program or at a problem.
const INVESTIGATIONS: [&str; 9] = [
    "alert.",
    "experiment.plan",
    "log.",
    "process.measure",
    "process.trace",
    "profile.",
    "silence.",
    "supervisor.backup",
    "trace.",
];

/// Something that changed shortly before a problem began. It need not be the cause.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct RecentChange {
    /// The time of the change (RFC 3339). A change that is repeated keeps the time of the first one.
    #[schemars(transform = Unit::Time)]
    pub at: String,
    /// The node that saw the change.
    pub node: NodeName,
    /// The change in one sentence.
    pub summary: String,
    /// The child or entity, if the change is a step of its life, such as a move.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub actor: Option<String>,
}

/// The changes, the latest last.
#[derive(Debug, Default)]
pub(crate) struct RecentChanges(Mutex<VecDeque<Remembered>>);

#[derive(Debug)]
struct Remembered {
    kind: String,
    last_ms: i64,
    change: RecentChange,
}

impl Node {
    /// Remembers a change, unless it only continues a series of changes of the same kind.
    pub fn note_change(&self, kind: &str, summary: &dyn Fn() -> String) {
        self.remember_change(kind, None, summary);
    }

    /// The same for a step in the life of a child or an entity.
    pub fn note_change_of_actor(&self, kind: &str, actor: &str, summary: &str) {
        self.remember_change(kind, Some(actor), &|| summary.to_owned());
    }

    fn remember_change(&self, kind: &str, actor: Option<&str>, summary: &dyn Fn() -> String) {
        let now_ms = self.clock().millis();
        let mut changes = self.changes.0.lock().ignore_poison();
        if let Some(series) = changes
            .iter_mut()
            .rfind(|known| known.kind == kind && now_ms - known.last_ms < REPEATED_WITHIN_MS)
        {
            series.last_ms = now_ms;
            return;
        }
        if changes.len() >= CHANGES_MAX {
            changes.pop_front();
        }
        let change = RecentChange {
            at: self.clock().now(),
            node: self.name().clone(),
            summary: summary(),
            actor: actor.map(str::to_owned),
        };
        changes.push_back(Remembered { kind: kind.to_owned(), last_ms: now_ms, change });
    }

    pub(crate) fn recent_changes(&self) -> Vec<RecentChange> {
        self.changes.0.lock().ignore_poison().iter().map(|known| known.change.clone()).collect()
    }
}

impl ChangeLog for Node {
    fn changed(&self, ChangeMade { operation, path, by, outcome }: ChangeMade<'_>) {
        if outcome == "ok"
            && !INVESTIGATIONS.iter().any(|beginning| operation.starts_with(beginning))
        {
            let summary = || format!("{operation} was called by {}: {path}", caller(by));
            self.note_change(operation, &summary);
        }
    }
}
