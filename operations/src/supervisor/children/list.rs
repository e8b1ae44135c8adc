//! `GET /api/v1/supervisor/children`

use arsenal_cluster::{
    node::RuntimeExt as _,
    supervisor::{ChildRow, ChildState},
};
use arsenal_core::prelude::*;

/// Lists the children of the cluster, with their state.
///
/// `why_not_running` says why a child does not run. Every node knows all children, so no other node
/// is asked.
#[operation(get, "/api/v1/supervisor/children", tag = "supervisor")]
#[expect(clippy::too_many_arguments, reason = "each is a parameter of the request")]
pub async fn list_children(
    context: NodeContext,
    /// Only children whose name contains this text.
    #[param(length(max = 256))]
    name: Option<String>,
    /// Only children that this node is responsible for.
    node: Option<NodeName>,
    /// Only children in this state.
    state: Option<ChildState>,
    /// Only children that do not run.
    #[param(default = false)]
    not_running: bool,
    /// Maximum number of rows.
    #[param(range(min = 1, max = 1000), default = 100)]
    limit: u32,
    /// The `next_cursor` of the previous page.
    cursor: Option<Cursor>,
) -> Result<Page<ChildRow>, OperationError> {
    let limit = usize::try_from(limit).unwrap_or(usize::MAX);
    let after = cursor.as_ref().map(Cursor::as_str);
    let is_wanted = |row: &ChildRow| {
        name.as_ref().is_none_or(|text| row.name.as_str().contains(text.as_str()))
            && (node.is_none() || row.node == node)
            && state
                .is_none_or(|state| row.report.as_ref().is_some_and(|report| report.state == state))
            && (!not_running || row.why_not_running.is_some())
    };
    let rows = context.runtime()?.children_after(after, limit.saturating_add(1), is_wanted);
    Ok(Page::take(rows, limit, |row| Cursor::new(row.name.to_string())))
}
