//! `GET /api/v1/clusters/drift`

use arsenal_core::prelude::*;
use arsenal_fleet::{
    Fleet,
    compare::{Comparison, FailOn},
};

/// Lists the differences between the nodes of this cluster.
///
/// The version, the operations, the blueprints and the settings of each node are compared with
/// those that most nodes have.
#[operation(
    get,
    "/api/v1/clusters/drift",
    name = "clusters.drift",
    timeout = "10s",
    concurrency = 2,
    without_cluster
)]
pub async fn drift(
    context: NodeContext,
    /// Also compares Arsenal's built-in operations. Without this, only the version of Arsenal is
    /// compared.
    #[param(default = false)]
    built_in: bool,
    /// The differences that count as a failure.
    #[param(default = FailOn::Any)]
    fail_on: FailOn,
) -> Result<Comparison, OperationError> {
    let comparison = Fleet::of(&context)?.drift(&context, built_in).await;
    Ok(comparison.judged(fail_on))
}
