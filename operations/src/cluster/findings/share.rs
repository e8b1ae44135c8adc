//! The report of a node, with the types of all tools. `arsenal-node` has the operation that nodes ask each other with.

use arsenal_cluster::findings::NodeShare;
use arsenal_core::prelude::*;
use arsenal_node::findings::Inspection;

/// Returns the problems of this node, now or at a moment of the last 15 minutes (RFC 3339).
pub async fn share_findings(
    context: NodeContext,
    at: Option<String>,
) -> Result<NodeShare, OperationError> {
    Inspection::of(&context)?.report_at(&context, at.as_deref()).await?.read()
}
