//! The changes in a cluster that a node reports as events.

pub(crate) mod steps;

use std::collections::BTreeSet;

use arsenal_core::{
    membership::{NodeStatus, Verdict},
    name::NodeName,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use self::steps::{AlertStep, ChildStep};
use super::{event_filter::EventKind, split::Evidence};

/// A change that a node has seen.
// Its variants may get fields, so other crates create them from those of the released type.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[non_exhaustive]
pub enum Change {
    /// The status of a node changed.
    #[non_exhaustive]
    NodeStatus {
        /// The node.
        node: NodeName,
        /// The generation of the node, which identifies one run of it.
        generation: u64,
        /// The status that was reported before; absent in the first report.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        before: Option<NodeStatus>,
        /// The new status.
        status: NodeStatus,
        /// The reason for the new status.
        reason: String,
    },
    /// A node was removed from the member list: it was down for a long time and is not a voter.
    #[non_exhaustive]
    NodeForgotten {
        /// The node.
        node: NodeName,
    },
    /// The quorum verdict of this node changed.
    #[non_exhaustive]
    Verdict {
        /// The previous verdict.
        before: Verdict,
        /// The new verdict.
        verdict: Verdict,
        /// The voters that do not answer.
        missing: BTreeSet<NodeName>,
    },
    /// The voter list changed.
    #[non_exhaustive]
    Voters {
        /// The version of the new list.
        version: u64,
        /// The voters.
        voters: BTreeSet<NodeName>,
    },
    /// Split brain: two sides of the cluster can decide independently. Changes are refused until an
    /// operator resolves it.
    #[non_exhaustive]
    SplitBrain {
        /// The evidence that was seen first.
        evidence: Evidence,
    },
    /// The split brain is resolved.
    SplitBrainResolved,
    /// Another operating system process claimed the name of a live node and was refused.
    #[non_exhaustive]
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
    #[non_exhaustive]
    NameHeld {
        /// The generation that holds the name.
        holder: u64,
    },
    /// This node was frozen for a while. It checks its connections before it decides anything.
    #[non_exhaustive]
    Paused {
        /// Length of the pause in milliseconds.
        for_ms: u64,
    },
    /// The gossip of this node was restarted, after a failure or on request.
    #[non_exhaustive]
    GossipRestarted {
        /// Number of restarts since the node started.
        times: u32,
    },
    /// The refresh loop of this node was restarted, after a panic or on request.
    #[non_exhaustive]
    BeatRestarted {
        /// Number of restarts since the node started.
        times: u32,
    },
    /// A mutating request, reported by the node that received it.
    #[non_exhaustive]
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
    #[non_exhaustive]
    ProcessFailed {
        /// The id of the actor.
        pid: String,
        /// The name of the actor, if it had one.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        name: Option<String>,
        /// The type of the actor.
        #[serde(rename = "type")]
        actor_type: String,
        /// The error message.
        error: String,
        /// The message that the actor was handling, or the callback that was running.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        message: Option<String>,
        /// Number of messages that were left in the actor's mailbox, if they were counted.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        lost_messages: Option<u64>,
        /// Number of such failures since the last report. The other fields describe the first of
        /// them.
        times: u32,
    },
    /// An actor was started to replace a failed one.
    #[non_exhaustive]
    ProcessRestarted {
        /// The id of the actor.
        pid: String,
        /// The type of the actor.
        #[serde(rename = "type")]
        actor_type: String,
        /// Number of actors of this kind that have replaced failed ones, including this one.
        restarts: u32,
        /// Number of such restarts since the last report. The other fields describe the first of
        /// them.
        times: u32,
    },
    /// A sandbox was created.
    #[non_exhaustive]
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
    #[non_exhaustive]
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
    #[non_exhaustive]
    LinkCut {
        /// The other node.
        node: NodeName,
        /// The caller who injected the fault.
        by: String,
        /// The time at which the cut ends by itself (RFC 3339).
        until: String,
    },
    /// The link to another node is no longer cut. Both ends report it.
    #[non_exhaustive]
    LinkHealed {
        /// The other node.
        node: NodeName,
    },
    /// The node has started.
    #[non_exhaustive]
    NodeStarted {
        /// The name and the version of the node's program.
        program: String,
        /// The name and the version of the program at the node's previous start, if they differ.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        previous_program: Option<String>,
        /// The settings of the program that differ from its previous start, each in a few words.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        changed_settings: Vec<String>,
    },
    /// A step in the life of a child or an entity.
    #[non_exhaustive]
    Child {
        /// The name of the child or entity.
        name: String,
        /// The step.
        step: ChildStep,
        /// The step in a sentence, with its reason.
        summary: String,
        /// True if the actor's state survived; absent if the actor has no state that can move.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        state_kept: Option<bool>,
        /// Number of such steps of the same blueprint since the last report. The other fields describe the first of them.
        times: u32,
    },
    /// A step in the life of an alert.
    #[non_exhaustive]
    Alert {
        /// The id of the alert.
        id: String,
        /// The step.
        step: AlertStep,
        /// The summary of its finding, or the proposal.
        summary: String,
    },
    /// Events before the next one are no longer available. Sent only to clients that follow the
    /// events.
    #[non_exhaustive]
    EventsMissed {
        /// The reason.
        why: Missed,
    },
}

/// The reason why a client that follows the events missed some of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Missed {
    /// The node was restarted since the last event. Its events since the restart follow, if they
    /// are still in its log.
    Restarted,
    /// The last event came from another node, whose event numbers do not apply to this node. New
    /// events follow.
    OtherNode,
    /// The log no longer holds all of the missed events. The events that it still holds follow.
    Forgotten,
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
            Self::NodeStarted { .. } => EventKind::NodeStarted,
            Self::Child { .. } => EventKind::Child,
            Self::Alert { .. } => EventKind::Alert,
            Self::ProcessFailed { .. } => EventKind::ProcessFailed,
            Self::ProcessRestarted { .. } => EventKind::ProcessRestarted,
            Self::SandboxCreated { .. } => EventKind::SandboxCreated,
            Self::SandboxDeleted { .. } => EventKind::SandboxDeleted,
            Self::LinkCut { .. } => EventKind::LinkCut,
            Self::LinkHealed { .. } => EventKind::LinkHealed,
        }
    }

    /// Returns the other node that the change is about, if any.
    pub const fn node(&self) -> Option<&NodeName> {
        match self {
            Self::NodeStatus { node, .. }
            | Self::NodeForgotten { node }
            | Self::NameRefused { node, .. }
            | Self::LinkCut { node, .. }
            | Self::LinkHealed { node } => Some(node),
            Self::Verdict { .. }
            | Self::Voters { .. }
            | Self::SplitBrain { .. }
            | Self::SplitBrainResolved
            | Self::NameHeld { .. }
            | Self::Paused { .. }
            | Self::GossipRestarted { .. }
            | Self::BeatRestarted { .. }
            | Self::EventsMissed { .. }
            | Self::Changed { .. }
            | Self::NodeStarted { .. }
            | Self::Child { .. }
            | Self::Alert { .. }
            | Self::ProcessFailed { .. }
            | Self::ProcessRestarted { .. }
            | Self::SandboxCreated { .. }
            | Self::SandboxDeleted { .. } => None,
        }
    }

    /// Returns the change with `times` set to `count`, if it has that field.
    #[must_use]
    #[doc(hidden)]
    pub fn summed_up(mut self, count: u32) -> Self {
        if let Self::Changed { times, .. }
        | Self::Child { times, .. }
        | Self::ProcessFailed { times, .. }
        | Self::ProcessRestarted { times, .. }
        | Self::SandboxCreated { times, .. }
        | Self::SandboxDeleted { times, .. } = &mut self
        {
            *times = count;
        }
        self
    }

    /// Writes the change to the log, if an operator should know about it.
    pub fn log(&self) {
        match self {
            Self::NameRefused { node, generation, holder } => tracing::error!(
                "refused a process with the name `{node}` (generation {generation}): generation \
                 {holder} is alive or was until recently; stop one of them, or change its --name"
            ),
            Self::NameHeld { holder } => tracing::error!(
                "another process (generation {holder}) holds the name of this node, and is alive or \
                 was until recently; stop that process, or start this node with another --name"
            ),
            Self::SplitBrain { evidence } => tracing::error!(
                ?evidence,
                "split brain: changes are refused until an operator chooses the voters with `POST \
                 /api/v1/cluster/partitions/resolve`"
            ),
            Self::SplitBrainResolved => tracing::warn!("split brain resolved"),
            Self::Verdict { before, verdict, missing } if missing.is_empty() => {
                tracing::info!("quorum verdict: {verdict} (was {before})");
            }
            Self::Verdict { before, verdict, missing } => {
                let missing = NodeName::listed(missing);
                tracing::warn!("quorum verdict: {verdict} (was {before}); missing: {missing}");
            }
            Self::Voters { version, voters } => {
                tracing::info!(version, "voter list changed: {}", NodeName::listed(voters));
            }
            Self::NodeStatus { node, status: NodeStatus::Left, .. } => {
                tracing::info!("node `{node}` has left the cluster");
            }
            Self::NodeStatus { node, status, reason, .. } => {
                tracing::info!("node `{node}` is {status}: {reason}");
            }
            Self::NodeForgotten { node } => {
                tracing::info!("node `{node}` removed after a long downtime");
            }
            Self::Paused { for_ms } => {
                tracing::warn!("this node was paused for {for_ms} ms; confirming its paths");
            }
            Self::LinkCut { node, by, until } => {
                tracing::warn!("link to node `{node}` cut by {by} until {until}");
            }
            Self::LinkHealed { node } => {
                tracing::warn!("link to node `{node}` healed");
            }
            // Logged where it happens, or not at all.
            Self::GossipRestarted { .. }
            | Self::BeatRestarted { .. }
            | Self::EventsMissed { .. }
            | Self::Changed { .. }
            | Self::NodeStarted { .. }
            | Self::Child { .. }
            | Self::Alert { .. }
            | Self::ProcessFailed { .. }
            | Self::ProcessRestarted { .. }
            | Self::SandboxCreated { .. }
            | Self::SandboxDeleted { .. } => {}
        }
    }
}
