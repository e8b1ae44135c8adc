//! The frozen copies of the types of events: see `arsenal_core::frozen`.

use std::{collections::BTreeSet, future::ready, sync::Arc};

use arsenal_core::{
    clock::WallClock,
    frozen,
    membership::{NodeStatus, Verdict},
    name::NodeName,
};
use futures_util::{Stream, StreamExt as _};

use crate::{EventId, EventLog, Evidence, Missed, NeverTold, open};

frozen! {
    /// An event in the cluster, as one node saw it.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub struct ClusterEvent for some open::ClusterEvent {
        /// The number of the event, counted from the start of the node.
        pub number: u64,
        /// The time at which the node saw it (RFC 3339).
        pub at: String,
        /// The node that saw it.
        pub seen_by: NodeName,
        /// The change.
        pub change: Change,
    }
}

frozen! {
    /// A change that a node has seen.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Change for some open::Change {
        /// The status of a node changed.
        NodeStatus {
            /// The node.
            node: NodeName,
            /// The generation of the node, which identifies one run of it.
            generation: u64,
            /// The status that was reported before; absent in the first report.
            before: Option<NodeStatus>,
            /// The new status.
            status: NodeStatus,
            /// The reason for the new status.
            reason: String,
        },
        /// A node was removed from the member list: it was down for a long time and is not a voter.
        NodeForgotten {
            /// The node.
            node: NodeName,
        },
        /// The quorum verdict of this node changed.
        Verdict {
            /// The previous verdict.
            before: Verdict,
            /// The new verdict.
            verdict: Verdict,
            /// The voters that do not answer.
            missing: BTreeSet<NodeName>,
        },
        /// The voter list changed.
        Voters {
            /// The version of the new list.
            version: u64,
            /// The voters.
            voters: BTreeSet<NodeName>,
        },
        /// Split brain: two sides of the cluster can decide independently. Changes are refused until an
        /// operator resolves it.
        SplitBrain {
            /// The evidence that was seen first.
            evidence: Evidence,
        },
        /// The split brain is resolved.
        SplitBrainResolved,
        /// Another operating system process claimed the name of a live node and was refused.
        NameRefused {
            /// The name.
            node: NodeName,
            /// The generation that was refused.
            generation: u64,
            /// The generation that holds the name.
            holder: u64,
        },
        /// Other nodes refuse this node because another operating system process with its name is
        /// alive. This node takes no part in decisions.
        NameHeld {
            /// The generation that holds the name.
            holder: u64,
        },
        /// This node was frozen for a while. It checks its connections before it decides anything.
        Paused {
            /// Length of the pause in milliseconds.
            for_ms: u64,
        },
        /// The gossip of this node was restarted, after a failure or on request.
        GossipRestarted {
            /// Number of restarts since the node started.
            times: u32,
        },
        /// The refresh loop of this node was restarted, after a panic or on request.
        BeatRestarted {
            /// Number of restarts since the node started.
            times: u32,
        },
        /// A mutating request, reported by the node that received it.
        Changed {
            /// The operation.
            operation: String,
            /// The requested path, still percent-encoded. A long path is truncated.
            path: String,
            /// The caller.
            by: String,
            /// `ok`, the error code, or `cancelled`.
            outcome: String,
            /// Number of such requests since the last report. The other fields describe the first of
            /// them.
            times: u32,
        },
        /// An actor failed.
        ProcessFailed {
            /// The id of the actor.
            pid: String,
            /// The name of the actor, if it had one.
            name: Option<String>,
            /// The type of the actor.
            actor_type: String,
            /// The error message.
            error: String,
            /// Number of such failures since the last report. The other fields describe the first of
            /// them.
            times: u32,
        } later { message, lost_messages },
        /// An actor was started to replace a failed one.
        ProcessRestarted {
            /// The id of the actor.
            pid: String,
            /// The type of the actor.
            actor_type: String,
            /// Number of actors of this kind that have replaced failed ones, including this one.
            restarts: u32,
            /// Number of such restarts since the last report. The other fields describe the first of
            /// them.
            times: u32,
        },
        /// A sandbox was created.
        SandboxCreated {
            /// The sandbox id.
            id: String,
            /// The sandbox name.
            name: String,
            /// Number of sandboxes created since the last report. The other fields describe the first
            /// of them.
            times: u32,
        },
        /// A sandbox was deleted.
        SandboxDeleted {
            /// The sandbox id.
            id: String,
            /// The sandbox name.
            name: String,
            /// Number of sandboxes deleted since the last report. The other fields describe the first
            /// of them.
            times: u32,
        },
        /// An operator cut the link to another node. Both ends report it.
        LinkCut {
            /// The other node.
            node: NodeName,
            /// The caller who injected the fault.
            by: String,
            /// The time at which the cut ends by itself (RFC 3339).
            until: String,
        },
        /// The link to another node is no longer cut. Both ends report it.
        LinkHealed {
            /// The other node.
            node: NodeName,
        },
        /// Events before the next one are no longer available. Sent only to clients that follow the
        /// events.
        EventsMissed {
            /// The reason.
            why: Missed,
        },
    }
}

impl Change {
    /// Returns the kind of the change.
    pub const fn kind(&self) -> EventKind {
        match self {
            Self::NodeStatus { .. } => EventKind::NodeStatus,
            Self::NodeForgotten { .. } => EventKind::NodeForgotten,
            Self::Verdict { .. } => EventKind::Verdict,
            Self::Voters { .. } => EventKind::Voters,
            Self::SplitBrain { .. } => EventKind::SplitBrain,
            Self::SplitBrainResolved => EventKind::SplitBrainResolved,
            Self::NameRefused { .. } => EventKind::NameRefused,
            Self::NameHeld { .. } => EventKind::NameHeld,
            Self::Paused { .. } => EventKind::Paused,
            Self::GossipRestarted { .. } => EventKind::GossipRestarted,
            Self::BeatRestarted { .. } => EventKind::BeatRestarted,
            Self::EventsMissed { .. } => EventKind::EventsMissed,
            Self::Changed { .. } => EventKind::Changed,
            Self::ProcessFailed { .. } => EventKind::ProcessFailed,
            Self::ProcessRestarted { .. } => EventKind::ProcessRestarted,
            Self::SandboxCreated { .. } => EventKind::SandboxCreated,
            Self::SandboxDeleted { .. } => EventKind::SandboxDeleted,
            Self::LinkCut { .. } => EventKind::LinkCut,
            Self::LinkHealed { .. } => EventKind::LinkHealed,
        }
    }

    /// Returns the other node that the change is about, if any.
    #[expect(clippy::wildcard_enum_match_arm, reason = "this enum gets no further variant")]
    pub const fn node(&self) -> Option<&NodeName> {
        match self {
            Self::NodeStatus { node, .. }
            | Self::NodeForgotten { node }
            | Self::NameRefused { node, .. }
            | Self::LinkCut { node, .. }
            | Self::LinkHealed { node } => Some(node),
            _ => None,
        }
    }

    /// Writes the change to the log, if an operator should know about it.
    pub fn log(&self) {
        open::Change::from(self.clone()).log();
    }
}

frozen! {
    /// The kind of an event.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
    #[expect(missing_docs, reason = "each is the change of the same name")]
    pub enum EventKind for some open::EventKind {
        NodeStatus,
        NodeForgotten,
        Verdict,
        Voters,
        SplitBrain,
        SplitBrainResolved,
        NameRefused,
        NameHeld,
        Paused,
        GossipRestarted,
        BeatRestarted,
        EventsMissed,
        Changed,
        ProcessFailed,
        ProcessRestarted,
        SandboxCreated,
        SandboxDeleted,
        LinkCut,
        LinkHealed,
    }
}

impl EventKind {
    /// Returns true if the kind reports activity on a node, not what the node saw of its cluster.
    pub const fn is_activity(self) -> bool {
        self.successor().is_activity()
    }
}

/// A filter for events. By default, all events pass.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EventFilter {
    /// The kinds that pass; all kinds if empty.
    pub kinds: BTreeSet<EventKind>,
    /// The node that an event must be about; `None` for all nodes. An event that names no other
    /// node is about the node that saw it.
    pub node: Option<NodeName>,
}

impl EventFilter {
    /// Returns true if the event passes. A report of missed events always passes.
    pub fn matches(&self, event: &ClusterEvent) -> bool {
        open::EventFilter::from(self.clone()).matches(&event.clone().into())
    }
}

impl From<EventFilter> for open::EventFilter {
    fn from(released: EventFilter) -> Self {
        Self::new(released.kinds.into_iter().map(Into::into), released.node)
    }
}

impl EventLog {
    /// Records a change of the released type, like [`Self::record`].
    pub fn push(&self, change: Change, at: String) {
        self.record(change.into(), at);
    }

    /// Returns the events after a number, like [`Self::all_after`], without the events that the
    /// released type cannot hold.
    pub fn after(&self, number: u64) -> Vec<ClusterEvent> {
        frozen::each(self.all_after(number))
    }
}

/// Follows the events like [`open::watch_events`], without the events that [`Change`] cannot hold.
///
/// # Errors
///
/// [`NeverTold`] if `last` is an id of this run that was not assigned yet.
pub fn watch_events(
    log: &Arc<EventLog>,
    filter: EventFilter,
    last: Option<&EventId>,
    replay: usize,
    clock: WallClock,
) -> Result<impl Stream<Item = ClusterEvent> + Send + use<>, NeverTold> {
    let events = open::watch_events(log, filter.into(), last, replay, clock)?;
    Ok(events.filter_map(|event| ready(event.try_into().ok())))
}
