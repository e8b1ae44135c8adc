//! `GET /api/v1/cluster/distribution`

use arsenal_cluster::{distribution::Distribution, node::RuntimeExt as _};
use arsenal_core::prelude::*;

/// Shows how many actors of each type run on each node.
///
/// Answered from local data, without calls to other nodes. Data about other nodes may be up to a
/// second old; `facts_age_ms` is its age. Nodes that do not respond are listed without counts.
#[operation(get, "/api/v1/cluster/distribution", tag = "cluster")]
pub async fn distribution(
    node: NodeContext,
    /// Includes Arsenal's internal actors in the totals, the shares and the skew.
    #[param(default = false)]
    include_internal: bool,
) -> Result<Distribution, OperationError> {
    Ok(node.runtime()?.distribution(include_internal))
}
