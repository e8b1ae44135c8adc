//! `POST /api/v1/cluster/nodes/{node}/drain`

use std::time::Duration;

use arsenal_cluster::node::{Drained, GRACE_DEFAULT, RuntimeExt as _};
use arsenal_core::prelude::*;

/// The longest grace period that a request may set, so that the response still arrives in time.
const GRACE_MS_MAX: u32 = 50_000;

/// Makes a node leave the cluster gracefully, as SIGTERM does.
///
/// The node refuses requests that change something, and names another node for them; `/readyz`
/// returns 503. The children of the cluster move to other nodes with their state, and the other
/// actors stop, children before their supervisors. Then the node announces its departure, and the
/// other nodes continue without a pause. The node answers reads until its operating system process
/// ends. To move the children off a node that stays in the cluster, use `supervisor.drain`.
#[operation(
    post,
    "/api/v1/cluster/nodes/{node}/drain",
    tag = "node",
    access = admin,
    target = node(node),
    partition = any,
    timeout = "60s"
)]
pub async fn drain_node(
    context: NodeContext,
    /// The node that leaves.
    #[param(values = "cluster.topology")]
    #[expect(unused_variables, reason = "used by the target")]
    node: NodeName,
    /// Time that the node's actors get to stop before they are killed, in ms.
    #[param(range(min = 0, max = GRACE_MS_MAX), default = 10_000)]
    grace_ms: u32,
) -> Result<Drained, OperationError> {
    context.runtime()?.drain(context.parts(), Duration::from_millis(grace_ms.into())).await
}

const _: () = assert!(GRACE_DEFAULT.as_millis() == 10_000, "the default is written out above");
