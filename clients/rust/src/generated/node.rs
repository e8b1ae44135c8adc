//! The operations `node.*` and their types.

use super::*;

impl Client {
    /// Makes a node leave the cluster gracefully, as SIGTERM does.
    ///
    /// The node refuses requests that change something, and names another node for them; `/readyz`
    /// returns 503. The children of the cluster move to other nodes with their state, and the other
    /// actors stop, children before their supervisors. Then the node announces its departure, and
    /// the other nodes continue without a pause. The node answers reads until its operating system
    /// process ends. To move the children off a node that stays in the cluster, use
    /// `supervisor.drain`.
    ///
    /// `POST /api/v1/cluster/nodes/{node}/drain`
    #[inline]
    pub fn node_drain(&self, node: impl Display, body: &NodeDrainBody) -> Call<Drained> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/cluster/nodes/{node}/drain")
                .path("node", node)
                .json_of(body),
        )
    }

    /// Shows the health, problems and latest measurements of one node.
    ///
    /// `GET /api/v1/cluster/nodes/{node}/health`
    #[inline]
    pub fn node_health(&self, node: impl Display) -> Call<NodeHealth> {
        Call::json(
            self,
            Request::get("/api/v1/cluster/nodes/{node}/health").path("node", node),
        )
    }

    /// Shows one node in detail.
    ///
    /// The node itself is asked. If it does not respond (it is down, cut off or was never met), the
    /// response has the data that this node has about it, and the reason.
    ///
    /// `GET /api/v1/cluster/nodes/{node}`
    #[inline]
    pub fn node_inspect(&self, node: impl Display) -> Call<NodeDetail> {
        Call::json(self, Request::get("/api/v1/cluster/nodes/{node}").path("node", node))
    }
}

/// The body of [`Client::node_drain`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct NodeDrainBody {
    /// Time that the node's actors get to stop before they are killed, in ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub grace_ms: Option<u32>,
}

/// The result of making a node leave its cluster.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Drained {
    /// Number of actors that did not end in time. They were killed if that was possible.
    pub cut_off: u64,
    /// The node.
    pub node: String,
    /// Number of sandboxes that the node owned. They continue on their other nodes, and this node
    /// gets its share back when it returns.
    pub sandboxes: u64,
}

/// A member, as another node sees it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct KnownMember {
    /// The generation of the member; 0 if the node has never met it.
    pub generation: u64,
    /// The name of the member.
    pub name: String,
    /// The status of the member, as the node sees it.
    pub status: NodeStatus,
}

/// The last quorum verdict that was received from a node.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct LastSaid {
    /// Start of the verdict (RFC 3339), by the clock of that node.
    pub since: String,
    /// The members that the node did not reach, although other nodes did.
    pub unreachable: Vec<String>,
    /// The verdict.
    pub verdict: Verdict,
    /// The voter list that the verdict is based on.
    pub voters: VoterList,
}

/// A node in detail: its description of itself, or the last known data if the node does not
/// respond.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct NodeDetail {
    /// The source of this data: the node itself or, if it does not respond, the node that answered
    /// this request.
    pub known_by: String,
    /// The last quorum verdict that was received from the node; absent if the node responds, and if
    /// nothing was ever received from it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub last_said: Option<LastSaid>,
    /// The members that the node knows; absent if the node does not respond.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub members: Option<Vec<KnownMember>>,
    /// The node. If the node does not respond: its last description of itself, updated with later
    /// observations.
    pub node: NodeInfo,
    /// The quorum verdict of the node; absent if the node does not respond.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub quorum: Option<Quorum>,
    /// The view of the node that answered this request; absent if that is the node itself.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub seen: Option<SeenNode>,
    /// The reason why the node itself did not answer; absent if it did.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unanswered: Option<String>,
}

/// The health of a node.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct NodeHealth {
    /// Time of the check (RFC 3339).
    pub at: String,
    /// The problems that concern the node, the worst first.
    pub findings: Vec<Finding>,
    /// The last measurements of the node; absent if it does not answer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub measurements: Option<NodeMeasurements>,
    /// The node.
    pub node: String,
    /// The health of the node.
    pub status: HealthVerdict,
}

/// A node, as another node sees it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct SeenNode {
    /// The node whose view this is.
    pub by: String,
    /// The reason for the status, as text.
    pub reason: String,
    /// Start of this status (RFC 3339).
    pub since: String,
    /// The status that the other node sees.
    pub status: NodeStatus,
}
