//! `GET /api/v1/clusters/findings`

use std::time::Duration;

use arsenal_core::prelude::*;
use arsenal_fleet::{Fleet, overview::AllFindings};

/// Lists the problems of all clusters in the fleet, the worst first.
///
/// To run a step from the `next` of a finding, choose the finding's `cluster` with `--cluster` or
/// the header `Arsenal-Cluster`. A cluster that does not answer in time is shown with its result of
/// the last 10 s.
#[operation(get, "/api/v1/clusters/findings", name = "clusters.findings", without_cluster)]
pub async fn findings(
    context: NodeContext,
    /// Maximum time to wait for each cluster (zero asks no cluster, and uses recent results), in
    /// ms.
    #[param(range(max = 2500), default = 2500)]
    wait_ms: u32,
) -> Result<AllFindings, OperationError> {
    let wait = Duration::from_millis(wait_ms.into());
    let overview = Fleet::of(&context)?.overview(&context, wait).await;
    Ok(overview.findings())
}
