//! `GET /api/v1/health/thresholds`

use arsenal_core::prelude::*;
use arsenal_node::health::{Monitor, ThresholdRow};

pub use crate::health::released::list_thresholds;

/// Lists the values from which on something is a problem.
///
/// The values for single types follow the general ones.
#[operation(get, "/api/v1/health/thresholds", name = "threshold.list", without_cluster)]
pub(crate) async fn list(context: NodeContext) -> Result<Vec<ThresholdRow>, OperationError> {
    Ok(Monitor::of(&context)?.thresholds().rows())
}
