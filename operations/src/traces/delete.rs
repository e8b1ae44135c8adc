//! `DELETE /api/v1/traces/{id}`

use arsenal_actors::trace::SessionId;
use arsenal_core::prelude::*;

use super::{
    TraceOnNodes,
    finding::{end, find},
};

/// Stops a tracing session before its time is over.
///
/// Its events stay available for at most ten minutes; see `trace.create`.
#[operation(delete, "/api/v1/traces/{id}", tag = "trace", partition = any, rehearse = rehearse, without_cluster)]
pub async fn delete_trace(
    context: NodeContext,
    /// The id of the tracing session.
    id: SessionId,
) -> Result<TraceOnNodes, OperationError> {
    TraceOnNodes::of(end(&context, id).await?)
}

/// The dry run of [`delete_trace`].
async fn rehearse(context: NodeContext, id: SessionId) -> Result<Vec<NodeName>, OperationError> {
    find(&context, id).await?;
    Ok(vec![context.node().clone()])
}
