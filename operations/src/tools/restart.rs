//! `POST /api/v1/tools/{name}/restart`

use arsenal_core::prelude::*;
use arsenal_node::{Node, component::ComponentStatus};

/// Restarts a component of one node, and waits until it runs again.
///
/// Requests that wait for the component fail with `distributed_exit`. The operation also starts a
/// component that has failed too often to be restarted automatically.
#[operation(
    post,
    "/api/v1/tools/{name}/restart",
    tag = "tool",
    target = node(node),
    access = admin,
    timeout = "45s",
    idempotent,
    without_cluster
)]
pub async fn restart_tool(
    context: NodeContext,
    /// The name of the component.
    #[param(example = "discovery")]
    name: String,
    /// The node on which the component is restarted.
    #[param(query)]
    #[expect(unused_variables, reason = "used by the target")]
    node: NodeName,
) -> Result<ComponentStatus, OperationError> {
    Node::of(&context)?.components().restart(&name, context.time_left()).await
}
