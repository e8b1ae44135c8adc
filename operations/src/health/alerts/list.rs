//! `GET /api/v1/health/alerts`

use arsenal_core::prelude::*;
use arsenal_node::alerts::{self, AlertList};

pub use crate::health::released::{Alerts, list_alerts};

/// Lists the alerts: findings that have lasted.
///
/// There is one alert for each finding, whichever node raised it. The threshold `alert_after_s`
/// sets how long a finding must last to become an alert. The threshold `alert_ends_after_s` sets
/// how long the finding must be gone before its alert ends.
#[operation(get, "/api/v1/health/alerts", name = "alert.list", without_cluster)]
pub(crate) async fn list(
    context: NodeContext,
    /// Maximum number of ended alerts to list.
    #[param(range(max = 1000), default = 100)]
    ended: u32,
) -> Result<AlertList, OperationError> {
    let (firing, mut over) = alerts::Alerts::of(&context)?.alerts();
    over.truncate(usize::try_from(ended).unwrap_or(usize::MAX));
    Ok(AlertList::new(firing, over))
}
