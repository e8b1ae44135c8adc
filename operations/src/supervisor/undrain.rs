//! `POST /api/v1/supervisor/nodes/{node}/undrain`

use arsenal_cluster::{node::RuntimeExt as _, supervisor::Redistribution};
use arsenal_core::prelude::*;

/// Lets a drained node run children again.
///
/// `supervisor.rebalance` moves the node's former children back.
#[operation(
    post,
    "/api/v1/supervisor/nodes/{node}/undrain",
    tag = "supervisor",
    access = admin,
    idempotent
)]
pub async fn undrain(
    context: NodeContext,
    /// The node that may run children again.
    node: NodeName,
) -> Result<Redistribution, OperationError> {
    let remove = |settings: &mut Redistribution| {
        settings.drained.remove(&node);
    };
    context.runtime()?.change_redistribution(context.time_left() / 2, remove).await
}
