//! `GET /api/v1/clusters/description`

use arsenal_core::prelude::*;
use arsenal_fleet::{Fleet, compare::Description};

/// Exports a description of a cluster, for `clusters.check`.
#[operation(
    get,
    "/api/v1/clusters/description",
    name = "clusters.describe",
    timeout = "30s",
    concurrency = 4,
    without_cluster
)]
pub async fn describe(
    context: NodeContext,
    /// The name of the cluster; by default, this cluster.
    #[param(length(max = 63), values = "clusters.list")]
    cluster: Option<String>,
    /// Includes Arsenal's built-in operations. Without this, only the version of Arsenal is
    /// included.
    #[param(default = false)]
    built_in: bool,
) -> Result<Description, OperationError> {
    let reader = Fleet::of(&context)?.reader(&context, cluster.as_deref())?;
    Description::of_cluster(&reader, built_in).await
}
