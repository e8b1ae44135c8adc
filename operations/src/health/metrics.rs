//! `GET /api/v1/health/metrics`

use arsenal_core::prelude::*;
use arsenal_node::health::{Monitor, NodeMeasurements};

/// Shows the latest measurements of each node.
///
/// The measurements cover the machine, the runtime, actors, operations and the network. While a
/// client is watching or something is wrong, a node takes a sample each second, and otherwise every
/// ten seconds; `sampling` has the rate. Unknown values are absent. `health.history` has the values
/// of the last seven days.
#[operation(get, "/api/v1/health/metrics", tag = "health", target = all_nodes(node), call, without_cluster)]
pub async fn metrics(
    context: NodeContext,
    /// Only this node.
    #[expect(unused_variables, reason = "used by the target")]
    node: Option<NodeName>,
) -> Result<NodeMeasurements, OperationError> {
    Ok(Monitor::of(&context)?.measurements_now())
}
