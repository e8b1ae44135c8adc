//! `GET /api/v1/health/alerts`

use arsenal_core::prelude::*;
use arsenal_node::alerts::{self, Alert};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The alerts of the cluster.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct Alerts {
    /// The alerts that fire, the worst first.
    pub firing: Vec<Alert>,
    /// Alerts that have ended, the last one first.
    pub ended: Vec<Alert>,
}

/// Lists the alerts of the cluster: findings that have lasted.
///
/// There is one alert for each finding, whichever node raised it. The thresholds `alert_after_s` and
/// `alert_ends_after_s` say how long a finding has to last, and to be gone.
#[operation(get, "/api/v1/health/alerts", tag = "alert")]
pub async fn list_alerts(
    context: NodeContext,
    /// Maximum number of ended alerts.
    #[param(range(max = 1000), default = 100)]
    ended: u32,
) -> Result<Alerts, OperationError> {
    let (firing, mut over) = alerts::Alerts::of(&context)?.alerts();
    over.truncate(usize::try_from(ended).unwrap_or(usize::MAX));
    Ok(Alerts { firing, ended: over })
}
