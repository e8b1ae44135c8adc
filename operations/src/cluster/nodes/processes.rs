//! `POST /api/v1/cluster/nodes/{node}/processes`: the request that
//! [`start_process`](crate::processes::start) sends to the node.

use arsenal_cluster::process::{ProcessStart, StartRequest, start};
use arsenal_core::prelude::*;

/// Starts an actor from a blueprint on one node.
///
/// Used between nodes. To start an actor, use `process.start`, which selects the node.
#[operation(
    post,
    "/api/v1/cluster/nodes/{node}/processes",
    name = "process.start_on",
    target = node(node),
    status = 201,
    timeout = "30s",
    idempotent,
    internal,
    call
)]
pub async fn start_process_on(
    context: NodeContext,
    /// The node that runs the actor.
    #[expect(unused_variables, reason = "used by the target")]
    node: NodeName,
    /// The actor to start.
    #[param(flatten)]
    process: StartRequest,
) -> Result<ProcessStart, OperationError> {
    start(&context, process).await
}
