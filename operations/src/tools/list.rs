//! `GET /api/v1/tools`

use arsenal_core::prelude::*;
use arsenal_node::{Node, component::ComponentStatus};

use super::of_all;

/// Lists all components, with their state and health.
///
/// A node is made of components: gossip, discovery, sandboxes, tracing, and those that the program adds.
/// A component that fails is restarted; `last_error` says why.
#[operation(
    get,
    "/api/v1/tools",
    tag = "tool",
    target = all_nodes(node),
    gather = of_all,
    timeout = "3s",
    without_cluster
)]
pub async fn list_tools(
    context: NodeContext,
    /// Only the components of this node.
    #[expect(unused_variables, reason = "used by the target")]
    node: Option<NodeName>,
) -> Result<Vec<ComponentStatus>, OperationError> {
    Ok(Node::of(&context)?.components().list())
}
