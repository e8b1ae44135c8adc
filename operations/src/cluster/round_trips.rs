//! `GET /api/v1/cluster/round-trips`

use std::collections::BTreeMap;

use arsenal_cluster::node::RuntimeExt as _;
use arsenal_core::prelude::*;

/// Shows the round-trip times between nodes.
///
/// Each node reports its own connections, with the round-trip time in ms of the last ping that was
/// answered. Nodes ping each other about twice a second. Connections without a reply yet are
/// omitted. The two ends of a connection measure independently. Filter the list on a large cluster:
/// 1,000 nodes report a million rows.
#[operation(
    get,
    "/api/v1/cluster/round-trips",
    name = "cluster.round_trips",
    target = all_nodes(node),
    timeout = "2s"
)]
pub async fn round_trips(
    context: NodeContext,
    /// Only the connections of this node.
    #[expect(unused_variables, reason = "used by the target")]
    node: Option<NodeName>,
    /// Only connections with at least this round-trip time, in ms.
    #[param(range(min = 0, max = 60_000), default = 0)]
    min_ms: u32,
) -> Result<BTreeMap<NodeName, f64>, OperationError> {
    let mut round_trips = context.runtime()?.round_trips();
    round_trips.retain(|_, time| *time >= f64::from(min_ms));
    Ok(round_trips)
}
