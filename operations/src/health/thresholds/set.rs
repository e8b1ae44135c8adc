//! `PUT /api/v1/health/thresholds/{name}`

use arsenal_core::{health::Threshold, prelude::*};
use arsenal_node::health::{Monitor, ThresholdKey, ThresholdName, ThresholdRow};

pub use crate::health::released::set_threshold;

/// The largest value of the format `int64`, which the schema declares. A larger one means "never" just as well.
const VALUE_MAX: u64 = i64::MAX.unsigned_abs();

/// Sets a threshold, in general or for one type.
///
/// The new values apply at once, and survive restarts. A program without a data directory keeps
/// them only until it ends.
#[operation(
    put,
    "/api/v1/health/thresholds/{name}",
    name = "threshold.set",
    access = admin,
    partition = voters,
    timeout = "10s",
    idempotent,
    rehearse = rehearse,
    without_cluster
)]
pub(crate) async fn set(
    context: NodeContext,
    /// The name of the threshold.
    name: ThresholdName,
    /// Sets the threshold only for this actor type, such as `Worker`. For `handling_ms`, this may
    /// also be one message of a type, such as `Worker.Import`. For the thresholds of operations, it
    /// is the name of an operation.
    #[param(query, name = "type", example = "Worker")]
    actor_type: Option<String>,
    /// The value at which the measurement becomes a warning.
    #[param(example = 100)]
    warning: u64,
    /// The value at which the measurement becomes critical.
    #[param(example = 1000)]
    critical: u64,
) -> Result<ThresholdRow, OperationError> {
    let key = ThresholdKey::new(name, actor_type.as_deref())?;
    let values = capped(warning, critical);
    Monitor::of(&context)?.change_threshold(&key, Some(values), context.time_left() / 2).await
}

/// The dry run of [`set`].
async fn rehearse(
    context: NodeContext,
    name: ThresholdName,
    actor_type: Option<String>,
    warning: u64,
    critical: u64,
) -> Result<Vec<NodeName>, OperationError> {
    let key = ThresholdKey::new(name, actor_type.as_deref())?;
    Monitor::of(&context)?.thresholds().check(&key, capped(warning, critical))?;
    Ok(vec![context.node().clone()])
}

/// Returns the threshold with these levels, each limited to [`VALUE_MAX`].
fn capped(warning: u64, critical: u64) -> Threshold {
    Threshold { warning: warning.min(VALUE_MAX), critical: critical.min(VALUE_MAX) }
}
