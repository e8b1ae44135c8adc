//! `GET /api/v1/clusters`

use std::time::Duration;

use arsenal_core::prelude::*;
use arsenal_fleet::{Fleet, overview::ClusterList};

/// Lists the fleet: this cluster and the others that this node knows.
///
/// All clusters are asked at the same time, and each has 2 s to answer. A cluster that does not
/// answer in time is shown with its result of the last 10 s. Reading other clusters needs
/// credentials, even from the machine of this node.
#[operation(get, "/api/v1/clusters", name = "clusters.list", without_cluster)]
pub async fn list(
    context: NodeContext,
    /// Maximum time to wait for each cluster (zero asks no cluster, and uses recent results), in
    /// ms.
    #[param(range(max = 2500), default = 2500)]
    wait_ms: u32,
) -> Result<ClusterList, OperationError> {
    let wait = Duration::from_millis(wait_ms.into());
    let overview = Fleet::of(&context)?.overview(&context, wait).await;
    Ok(overview.list())
}
