//! `GET /api/v1/tools/{name}`

use arsenal_core::prelude::*;
use arsenal_node::{Node, component::ComponentStatus};

use super::of_all;

/// Shows one component on every node that runs it.
#[operation(
    get,
    "/api/v1/tools/{name}",
    tag = "tool",
    target = all_nodes(node),
    gather = of_all,
    timeout = "3s",
    without_cluster
)]
pub async fn show_tool(
    context: NodeContext,
    /// The name of the component.
    #[param(example = "discovery")]
    name: String,
    /// Only the component of this node.
    #[expect(unused_variables, reason = "used by the target")]
    node: Option<NodeName>,
) -> Result<Vec<ComponentStatus>, OperationError> {
    Ok(vec![Node::of(&context)?.components().get(&name)?])
}
