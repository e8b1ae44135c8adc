//! The released functions of findings and events: see [`crate::released`].

#[cfg(feature = "cluster")]
pub(crate) mod events;

use arsenal_core::prelude::*;
use arsenal_node::released::Findings;
#[cfg(feature = "cluster")]
#[doc(inline)]
pub use arsenal_node::released::NodeHealth;

use super::findings::list;

/// Runs the operation `cluster.findings`.
pub async fn findings(
    context: NodeContext,
    at: Option<String>,
) -> Result<Findings, OperationError> {
    list::list_findings(context, at).await.map(Into::into)
}

/// Calls the operation `cluster.findings` as a request would.
pub async fn call_findings(
    context: &NodeContext,
    at: Option<String>,
) -> Result<Findings, OperationError> {
    list::call_list_findings(context, at).await.map(Into::into)
}

/// Runs the operation `node.health`.
#[cfg(feature = "cluster")]
pub async fn node_health(
    context: NodeContext,
    node: NodeName,
) -> Result<NodeHealth, OperationError> {
    super::nodes::health::show_node_health(context, node).await.map(Into::into)
}
