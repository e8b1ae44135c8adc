//! `GET /api/v1/cluster/nodes/{node}`

use arsenal_cluster::{
    membership::{Electorate, NodeFacts, QuorumReport},
    node::{NodeRuntime, RuntimeExt as _},
    resolution::VoterList,
    topology::NodeInfo,
};
use arsenal_core::{
    answer::Unit,
    error::Code,
    membership::{NodeStatus, Quorum, Verdict},
    prelude::*,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::describe::{KnownMember, SelfDescription, call_describe_node};

/// A node in detail: its description of itself, or the last known data if the node does not
/// respond.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct NodeDetail {
    /// The node. If the node does not respond: its last description of itself, updated with later
    /// observations.
    pub node: NodeInfo,
    /// The source of this data: the node itself or, if it does not respond, the node that answered
    /// this request.
    pub known_by: NodeName,
    /// The reason why the node itself did not answer; absent if it did.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unanswered: Option<String>,
    /// The view of the node that answered this request; absent if that is the node itself.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seen: Option<SeenNode>,
    /// The members that the node knows; absent if the node does not respond.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub members: Option<Vec<KnownMember>>,
    /// The quorum verdict of the node; absent if the node does not respond.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub quorum: Option<Quorum>,
    /// The last quorum verdict that was received from the node; absent if the node responds, and if
    /// nothing was ever received from it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_said: Option<LastSaid>,
}

/// A node, as another node sees it.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct SeenNode {
    /// The node whose view this is.
    pub by: NodeName,
    /// The status that the other node sees.
    pub status: NodeStatus,
    /// Start of this status (RFC 3339).
    #[schemars(transform = Unit::Time)]
    pub since: String,
    /// The reason for the status, as text.
    pub reason: String,
}

/// The last quorum verdict that was received from a node.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct LastSaid {
    /// The verdict.
    pub verdict: Verdict,
    /// Start of the verdict (RFC 3339), by the clock of that node.
    #[schemars(transform = Unit::Time)]
    pub since: String,
    /// The voter list that the verdict is based on.
    pub voters: VoterList,
    /// The members that the node did not reach, although other nodes did.
    pub unreachable: Vec<NodeName>,
}

/// Shows one node in detail.
///
/// The node itself is asked. If it does not respond (it is down, cut off or was never met), the
/// response has the data that this node has about it, and the reason.
#[operation(get, "/api/v1/cluster/nodes/{node}", tag = "node")]
pub async fn inspect_node(
    context: NodeContext,
    /// The name of the node.
    #[param(values = "cluster.topology")]
    node: String,
) -> Result<NodeDetail, OperationError> {
    let runtime = context.runtime()?;
    let name: Option<NodeName> = node.parse().ok();
    let look = || name.as_ref().and_then(|name| runtime.known_node(name));
    let said = match look() {
        Some((known, _)) if !known.status.is_callable() => {
            Err(OperationError::new(Code::NodeUnavailable, known.reason))
        }
        Some(_) | None => call_describe_node(&context, node.clone()).await,
    };
    // The call may have shown that the node does not respond, so its status is read again.
    match (said, look()) {
        (Ok(said), known) => Ok(answered(said, known.map(|(known, _)| seen(runtime, &known)))),
        (Err(unanswered), Some((known, facts))) => {
            Ok(unanswered_for(runtime, known, facts, &unanswered))
        }
        // The node is unknown. The error lists the known nodes.
        (Err(unknown), None) => Err(unknown),
    }
}

fn answered(said: SelfDescription, seen: Option<SeenNode>) -> NodeDetail {
    NodeDetail {
        known_by: said.node.name.clone(),
        node: said.node,
        unanswered: None,
        seen,
        members: Some(said.members),
        quorum: Some(said.quorum),
        last_said: None,
    }
}

fn unanswered_for(
    runtime: &NodeRuntime,
    known: NodeInfo,
    facts: Option<NodeFacts>,
    why: &OperationError,
) -> NodeDetail {
    NodeDetail {
        known_by: runtime.me().id.name.clone(),
        unanswered: Some(why.detail().to_owned()),
        seen: Some(seen(runtime, &known)),
        members: None,
        quorum: None,
        last_said: facts.map(last_said),
        node: known,
    }
}

fn seen(runtime: &NodeRuntime, known: &NodeInfo) -> SeenNode {
    SeenNode {
        by: runtime.me().id.name.clone(),
        status: known.status,
        since: known.since.clone(),
        reason: known.reason.clone(),
    }
}

fn last_said(facts: NodeFacts) -> LastSaid {
    let QuorumReport { verdict, since, .. } = facts.judgement;
    let Electorate { version, voters, .. } = facts.electorate;
    let unreachable = facts.unreachable.into_iter().collect();
    LastSaid { verdict, since, voters: VoterList { version, voters }, unreachable }
}
