//! `GET /api/v1/clusters/{from}/differences/{to}`

use arsenal_core::prelude::*;
use arsenal_fleet::{
    Fleet,
    compare::{Comparison, Description, FailOn},
};
use arsenal_node::Node;
use futures_util::future::try_join;

/// Lists the differences between two clusters.
///
/// The comparison covers versions, operations, blueprints, thresholds, rules, children, groups, the
/// number of voters, and settings.
#[operation(
    get,
    "/api/v1/clusters/{from}/differences/{to}",
    name = "clusters.compare",
    timeout = "30s",
    concurrency = 4,
    without_cluster
)]
pub async fn compare(
    context: NodeContext,
    /// The cluster to compare from, for which the clients were written; `here` is this cluster.
    #[param(length(max = 63), values = "clusters.list", example = "here")]
    from: String,
    /// The cluster to compare to, which these clients would use instead.
    #[param(length(max = 63), values = "clusters.list", example = "here")]
    to: String,
    /// Also compares Arsenal's built-in operations. Without this, only the version of Arsenal is
    /// compared.
    #[param(default = false)]
    built_in: bool,
    /// The differences that count as a failure.
    #[param(default = FailOn::Any)]
    fail_on: FailOn,
) -> Result<Comparison, OperationError> {
    let fleet = Fleet::of(&context)?;
    let names_differ = from != to;
    let from = fleet.reader(&context, Some(&from))?;
    let to = fleet.reader(&context, Some(&to))?;
    // A cluster always equals itself. That would pass for a check of two clusters, such as `here` and `prod` in prod.
    // The same name twice misleads nobody, and a loop over all clusters comes to it.
    if names_differ && from.name == to.name {
        let detail =
            format!("both names mean cluster `{}`, so nothing would be compared", from.name);
        return Err(OperationError::conflict(detail).suggest(
            "name two clusters, or compare the nodes of one cluster with `clusters.drift`",
        ));
    }
    let describe_from = Description::of_cluster(&from, built_in);
    let describe_to = Description::of_cluster(&to, built_in);
    let (from, to) = try_join(describe_from, describe_to).await?;
    let compare = move || Comparison::between(&from, &to).judged(fail_on);
    Node::of(&context)?.run_blocking(compare).await
}
