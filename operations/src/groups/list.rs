//! `GET /api/v1/groups`

use arsenal_actors::process::{GroupQuery, Pattern, ProcessGroup, ProcessTable};
use arsenal_core::prelude::*;

/// Lists ractor's process groups, with their members.
///
/// A group with members on several nodes has one row per node.
#[operation(
    get,
    "/api/v1/groups",
    tag = "group",
    target = all_nodes(node),
    timeout = "15s",
    concurrency = 8,
    without_cluster
)]
#[expect(clippy::too_many_arguments, reason = "each is a parameter of the request")]
pub async fn list_groups(
    context: NodeContext,
    /// Only members on this node.
    #[expect(unused_variables, reason = "used by the target")]
    node: Option<NodeName>,
    /// Only groups with a matching name: a substring, or the whole name with `*` as wildcard.
    #[param(length(max = 256))]
    name: Option<String>,
    /// Only groups of this scope. Groups that were created without a scope are in
    /// `__default_scope__`.
    #[param(length(max = 256))]
    scope: Option<String>,
    /// Includes the groups that nodes use internally to find each other.
    #[param(default = false)]
    include_internal: bool,
    /// Maximum number of rows over all nodes.
    #[param(range(min = 1, max = 1000), default = 100)]
    limit: u32,
    /// The `next_cursor` of the previous page.
    cursor: Option<Cursor>,
) -> Result<Page<ProcessGroup>, OperationError> {
    let name = name.as_deref().map(Pattern::new);
    let page = GroupQuery::page(limit, cursor.as_ref())?;
    let query = GroupQuery { name, scope, include_internal, ..page };
    ProcessTable::of(&context)?.groups(query).await
}
