//! The activity of people, tools and processes on a node. It is kept for a while, beside the events
//! that the node sees in its cluster.
//!
//! [`Activity`] has its own log, so that neither kind of event displaces the other. [`follow_all`](crate::events::follow_all)
//! reads both together, with the activity of all nodes.

mod alerts;
mod processes;
mod streaks;

use std::{
    fmt,
    sync::{Arc, Mutex, MutexGuard},
};

use arsenal_actors::process::ProcessTable;
use arsenal_core::{
    clock::WallClock,
    locks::IgnorePoison as _,
    membership::NodeStatus,
    name::NodeName,
    telemetry::{ChangeLog, ChangeMade},
};
use arsenal_membership::{
    self as released, EventLog,
    open::{Change, ChildStep, EventKind},
};
use arsenal_node::{Node, findings::wording::span};
use tokio::time::Instant;

use self::streaks::{Key, Streaks};

/// The activity of one node. Repeated events are combined.
pub struct Activity {
    log: Arc<EventLog>,
    node: Arc<Node>,
    clock: WallClock,
    streaks: Mutex<Streaks>,
}

impl Activity {
    pub(crate) fn new(node: Arc<Node>, generation: u64) -> Self {
        let log = Arc::new(EventLog::new(node.name().clone(), generation));
        Self { log, clock: *node.clock(), node, streaks: Mutex::default() }
    }

    /// Returns the log of the last events.
    pub fn log(&self) -> &Arc<EventLog> {
        &self.log
    }

    /// Records an event that is never combined with others.
    #[doc(hidden)]
    pub fn tell(&self, change: impl Into<Change>) {
        self.log.record(change.into(), self.clock.now());
    }

    /// Records an event that is combined with others of its kind, if there are many.
    #[doc(hidden)]
    pub fn tell_combined(&self, change: impl Into<Change>) {
        let change = change.into();
        self.tell_unless_repeated(Key(change.kind(), [""; 3]), || change);
    }

    /// Records a step of a child or an entity. Those with the same text in `like` are combined, if there are many.
    #[doc(hidden)]
    pub fn tell_of_child(&self, like: &str, change: Change) {
        if let Change::Child { name, step, summary, .. } = &change
            && *step != ChildStep::Started
        {
            self.node.note_change_of_actor(like, name, summary);
        }
        self.tell_unless_repeated(Key(EventKind::Child, [like, "", ""]), || change);
    }

    /// Remembers that another node has begun to shut down. Its moves can cause a problem before it has left.
    #[doc(hidden)]
    pub fn note_shutdown(&self, node: &NodeName) {
        let summary = format!("{node} began to leave the cluster");
        self.node.note_change(&summary, &|| summary.clone());
    }

    /// Remembers a change of the cluster that may explain a later problem.
    #[expect(clippy::wildcard_enum_match_arm, reason = "the others are effects of these")]
    pub(crate) fn note_cluster_change(&self, change: &Change) {
        let summary = match change {
            Change::NodeStatus { node, status: NodeStatus::Left, .. } => {
                format!("{node} left the cluster")
            }
            Change::NodeStatus {
                node,
                status: status @ (NodeStatus::Down | NodeStatus::Partitioned),
                before: Some(_),
                reason,
                ..
            } => format!("{node} was {status}: {reason}"),
            // A start on a busy machine often has a shorter pause.
            Change::Paused { for_ms: for_ms @ 2_000.., .. } => {
                format!("{} was frozen for {}", self.node.name(), span(*for_ms))
            }
            _ => return,
        };
        self.node.note_change(&summary, &|| summary.clone());
    }

    /// Records failures and restarts of processes, and the combined events that are due.
    pub(crate) fn beat(&self, processes: &ProcessTable, now: Instant) {
        self.tell_of_processes(processes);
        let due = self.streaks().due(now);
        for change in due {
            self.log.record(change, self.clock.at(now));
        }
    }

    fn tell_unless_repeated<C: Into<Change>>(&self, key: Key<'_>, change: impl FnOnce() -> C) {
        let now = Instant::now();
        let told = self.streaks().happened(key, now, || change().into());
        if let Some(change) = told {
            self.log.record(change, self.clock.at(now));
        }
    }

    fn streaks(&self) -> MutexGuard<'_, Streaks> {
        self.streaks.lock().ignore_poison()
    }
}

impl ChangeLog for Activity {
    fn changed(&self, made: ChangeMade<'_>) {
        self.node.changed(made);
        let ChangeMade { operation, path, by, outcome } = made;
        let like = Key(EventKind::Changed, [operation, by, outcome]);
        self.tell_unless_repeated(like, || released::Change::Changed {
            operation: operation.to_owned(),
            path: path.to_owned(),
            by: by.to_owned(),
            outcome: outcome.to_owned(),
            times: 1,
        });
    }
}

impl fmt::Debug for Activity {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Activity").field("log", &self.log).finish_non_exhaustive()
    }
}
