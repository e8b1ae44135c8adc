//! The state of a session on one node, and the combined state on all nodes.

use std::collections::BTreeMap;

use arsenal_core::{
    answer::{NodeAnswer, Shortfall, columns},
    error::Failure,
    lean::CollectInserting as _,
    name::NodeName,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{TraceEvent, TracePlan};
use crate::frame_budget::{FirstRow, FrameBudget};

/// The reason why a trace has ended on a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum SessionEnd {
    /// The trace reached its duration.
    Time,
    /// The trace reached its maximum number of events.
    Events,
    /// The trace was stopped on request.
    Request,
    /// The only traced actor has ended.
    ProcessEnded,
}

/// A session on one node.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct SessionShare {
    /// The node.
    pub node: NodeName,
    /// The plan of the session, the same on every node.
    #[serde(flatten)]
    pub plan: TracePlan,
    /// Start time on this node (RFC 3339).
    pub started_at: String,
    /// Reason for the end; absent while the trace runs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ended: Option<SessionEnd>,
    /// Time of the end (RFC 3339).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ended_at: Option<String>,
    /// Number of events.
    pub events: u64,
}

/// A page of the events of a session on one node.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct ShareEvents {
    /// The session on this node.
    pub share: SessionShare,
    /// The events after the requested number, as many as there is room for.
    pub events: Vec<TraceEvent>,
}

impl ShareEvents {
    /// Takes as many events as fit into one frame between nodes together with the share, at least
    /// one.
    pub(super) fn fitting(share: SessionShare, events: Vec<TraceEvent>) -> Self {
        let mut room = FrameBudget::new(FirstRow::Always).beside(&share);
        let events = events.into_iter().take_while(|event| room.takes(event)).collect();
        Self { share, events }
    }
}

/// A trace on all nodes.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns([
    "id", "Actor=on.process.pid", "Type=on.type", "Running=is_running", "events", "duration_ms",
]))]
pub struct TraceSession {
    /// The plan of the session.
    #[serde(flatten)]
    pub plan: TracePlan,
    /// True if the trace still runs on any node.
    pub is_running: bool,
    /// Number of events on all nodes that answered.
    pub events: u64,
    /// State of the trace on each node.
    pub nodes: BTreeMap<NodeName, NodeSession>,
}

/// The state of a trace on one node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct NodeSession {
    /// Start time on this node (RFC 3339).
    pub started_at: String,
    /// Reason for the end; absent while the trace runs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ended: Option<SessionEnd>,
    /// Time of the end (RFC 3339).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ended_at: Option<String>,
    /// Number of events on this node.
    pub events: u64,
}

/// A trace with its events.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct TraceEvents {
    /// The trace.
    pub session: TraceSession,
    /// The events of all nodes that answered, in order. The events of each node keep their order,
    /// and no message is received before it was sent. Clocks decide the remaining order, including
    /// that of replies.
    pub events: Vec<TraceEvent>,
    /// Number of events that are missing from the list: those beyond its limit, and those that a
    /// node did not return.
    pub omitted: u64,
    /// The nodes that did not answer, or not completely.
    #[schemars(transform = Shortfall::Unanswered)]
    pub failures: Vec<Failure>,
}

impl TraceSession {
    /// Combines the states of one session on several nodes; `None` if there are none.
    pub fn of(shares: Vec<SessionShare>) -> Option<Self> {
        let plan = shares.first()?.plan.clone();
        let is_running = shares.iter().any(|share| share.ended.is_none());
        let events = shares.iter().map(|share| share.events).sum();
        let node = |share: SessionShare| {
            let SessionShare { node, plan: _, started_at, ended, ended_at, events } = share;
            (node, NodeSession { started_at, ended, ended_at, events })
        };
        Some(Self {
            plan,
            is_running,
            events,
            nodes: shares.into_iter().map(node).collect_inserting(),
        })
    }
}

/// Returns the sessions of all nodes, the newest first.
pub fn merge_sessions(answers: Vec<NodeAnswer<Vec<SessionShare>>>) -> Vec<TraceSession> {
    let mut by_id = BTreeMap::<_, Vec<SessionShare>>::new();
    for share in answers.into_iter().flat_map(|answer| answer.answer) {
        by_id.entry(share.plan.id).or_default().push(share);
    }
    let began = |shares: &Vec<SessionShare>| shares.iter().map(|one| one.started_at.clone()).min();
    let mut sessions: Vec<_> = by_id.into_values().collect();
    sessions.sort_by_cached_key(|shares| std::cmp::Reverse(began(shares)));
    sessions.into_iter().filter_map(TraceSession::of).collect()
}
