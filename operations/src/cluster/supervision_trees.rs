//! `GET /api/v1/cluster/supervision-trees`

use arsenal_actors::{
    operations::ensure_process_exists,
    process::{Pattern, ProcessAddress, ProcessTable, SupervisionTrees, TreesQuery},
};
use arsenal_core::prelude::*;

/// Shows all supervision trees, and marks the failing branches.
///
/// `failing` marks an unhealthy actor and all its supervisors, even if the unhealthy actor itself
/// is not shown. `failing=true` shows only those paths, and `health` describes the problem. If
/// there are many actors, the upper levels are shown. `omitted` counts the actors that are deeper
/// than `depth`, exceed `limit`, or do not fit into one response (0.7 MB per node). To see lower
/// levels, use `root`.
#[operation(
    get,
    "/api/v1/cluster/supervision-trees",
    tag = "supervisor",
    target = all_nodes(node),
    timeout = "15s",
    concurrency = 8,
    without_cluster
)]
#[expect(clippy::too_many_arguments, reason = "each is a parameter of the request")]
pub async fn supervisor_trees(
    context: NodeContext,
    /// Only the trees of this node.
    #[expect(unused_variables, reason = "used by the target")]
    node: Option<NodeName>,
    /// Number of levels to show. The maximum is 60, because JSON parsers limit nesting.
    #[param(range(min = 1, max = 60), default = 8)]
    depth: u32,
    /// Maximum number of actors per node.
    #[param(range(min = 1, max = 3000), default = 1000)]
    limit: u32,
    /// Only paths to actors with a matching name in Arsenal or in ractor: a substring, or the whole
    /// name with `*` as wildcard.
    #[param(length(max = 256))]
    name: Option<String>,
    /// Only paths to actors of a matching type: a substring, or the whole name with `*` as
    /// wildcard.
    #[param(name = "type", length(max = 256))]
    actor_type: Option<String>,
    /// Only paths to unhealthy actors.
    #[param(default = false)]
    failing: bool,
    /// Only the tree below this actor, given by id, name or `name@node`. Nodes without this actor
    /// return no trees.
    root: Option<ProcessAddress>,
) -> Result<SupervisionTrees, OperationError> {
    if let Some(root) = &root {
        ensure_process_exists(&context, root).await?;
    }
    let query = TreesQuery {
        depth,
        limit,
        name: name.as_deref().map(Pattern::new),
        actor_type: actor_type.as_deref().map(Pattern::new),
        failing,
        root,
    };
    ProcessTable::of(&context)?.trees(query).await
}
