//! `GET /api/v1/cluster/nodes/{node}/self`: the request that [`inspect_node`](super::inspect) sends
//! to the node.

use arsenal_cluster::{node::RuntimeExt as _, topology::NodeInfo};
use arsenal_core::{
    membership::{NodeStatus, Quorum},
    prelude::*,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// A node's description of itself, with its view of the other nodes.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct SelfDescription {
    /// The node.
    pub node: NodeInfo,
    /// The members that the node knows.
    pub members: Vec<KnownMember>,
    /// The quorum verdict of the node.
    pub quorum: Quorum,
}

/// A member, as another node sees it.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct KnownMember {
    /// The name of the member.
    pub name: NodeName,
    /// The generation of the member; 0 if the node has never met it.
    pub generation: u64,
    /// The status of the member, as the node sees it.
    pub status: NodeStatus,
}

/// Returns a node's description of itself.
///
/// Fails if the node does not respond; `node.inspect` then shows the last known data about it.
#[operation(
    get,
    "/api/v1/cluster/nodes/{node}/self",
    tag = "node",
    target = node(node),
    timeout = "2s",
    internal,
    call
)]
pub async fn describe_node(
    context: NodeContext,
    /// The name of the node.
    #[param(values = "cluster.topology")]
    #[expect(unused_variables, reason = "used by the target")]
    node: String,
) -> Result<SelfDescription, OperationError> {
    let view = context.membership();
    let members = view.members.iter().map(|member| KnownMember {
        name: member.name.clone(),
        generation: member.generation,
        status: member.status,
    });
    Ok(SelfDescription {
        node: context.runtime()?.node_info(),
        members: members.collect(),
        quorum: view.quorum.clone(),
    })
}
