//! `GET /api/v1/health/alerts`

use arsenal_core::prelude::*;
use arsenal_node::alerts::{self, AlertList};

pub use crate::health::released::{Alerts, list_alerts};

/// Lists the alerts: findings that have lasted.
///
/// There is one alert for each finding, whichever node raised it. The thresholds `alert_after_s` and
/// `alert_ends_after_s` say how long a finding has to last, and to be gone.
#[operation(get, "/api/v1/health/alerts", name = "alert.list", without_cluster)]
pub(crate) async fn list(
    context: NodeContext,
    /// Maximum number of ended alerts.
    #[param(range(max = 1000), default = 100)]
    ended: u32,
) -> Result<AlertList, OperationError> {
    let (firing, mut over) = alerts::Alerts::of(&context)?.alerts();
    over.truncate(usize::try_from(ended).unwrap_or(usize::MAX));
    Ok(AlertList::new(firing, over))
}
