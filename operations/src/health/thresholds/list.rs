//! `GET /api/v1/health/thresholds`

use arsenal_core::prelude::*;
use arsenal_node::health::{Monitor, ThresholdRow};

pub use crate::health::released::list_thresholds;

/// Lists the thresholds at which a measurement becomes a problem.
///
/// The general thresholds come first, then those that are set for single types.
#[operation(get, "/api/v1/health/thresholds", name = "threshold.list", without_cluster)]
pub(crate) async fn list(context: NodeContext) -> Result<Vec<ThresholdRow>, OperationError> {
    Ok(Monitor::of(&context)?.thresholds().rows())
}
