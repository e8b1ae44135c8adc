//! `POST /api/v1/cluster/nodes/{node}/processes/plan`: the request that a dry run of
//! [`start_process`](crate::processes::start) sends to the node. It changes nothing, but requires
//! the same access as a start: only callers that may start a process may see the plan.

use arsenal_cluster::process::{ProcessPlan, StartRequest, plan_start};
use arsenal_core::prelude::*;

/// Returns the actor that `process.start_on` would start on one node, without starting it.
///
/// Used between nodes, for dry runs of `process.start`.
#[operation(
    post,
    "/api/v1/cluster/nodes/{node}/processes/plan",
    name = "process.plan_on",
    target = node(node),
    internal,
    call
)]
pub async fn plan_process_on(
    context: NodeContext,
    /// The node that would run the actor.
    #[expect(unused_variables, reason = "used by the target")]
    node: NodeName,
    /// The actor to plan.
    #[param(flatten)]
    process: StartRequest,
) -> Result<ProcessPlan, OperationError> {
    plan_start(&context, &process)
}
