//! `DELETE /api/v1/health/thresholds/{name}`

use arsenal_core::prelude::*;
use arsenal_node::health::{Monitor, ThresholdKey, ThresholdName, ThresholdRow};

pub use crate::health::released::reset_threshold;

/// Resets a threshold to its default, in general or for one type.
#[operation(
    delete,
    "/api/v1/health/thresholds/{name}",
    name = "threshold.reset",
    access = admin,
    partition = voters,
    timeout = "10s",
    idempotent,
    rehearse = rehearse,
    without_cluster
)]
pub(crate) async fn reset(
    context: NodeContext,
    /// The name of the threshold.
    name: ThresholdName,
    /// The type for which the threshold was set.
    #[param(name = "type", example = "Worker")]
    actor_type: Option<String>,
) -> Result<ThresholdRow, OperationError> {
    let key = ThresholdKey::new(name, actor_type.as_deref())?;
    Monitor::of(&context)?.change_threshold(&key, None, context.time_left() / 2).await
}

/// The dry run of [`reset`].
async fn rehearse(
    context: NodeContext,
    name: ThresholdName,
    actor_type: Option<String>,
) -> Result<Vec<NodeName>, OperationError> {
    ThresholdKey::new(name, actor_type.as_deref())?;
    Ok(vec![context.node().clone()])
}
