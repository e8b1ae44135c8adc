//! `GET /api/v1/cluster/sandboxes`

use arsenal_cluster::{
    node::RuntimeExt as _,
    sandbox::{Sandbox, SandboxId, SandboxState, page_of_sandboxes},
};
use arsenal_core::prelude::*;

/// Lists the sandboxes of the cluster.
#[operation(get, "/api/v1/cluster/sandboxes", tag = "sandbox", target = all_nodes, call)]
#[expect(clippy::too_many_arguments, reason = "each is a parameter of the request")]
pub async fn list_sandboxes(
    context: NodeContext,
    /// Only sandboxes whose name contains this text.
    #[param(length(max = 64))]
    name: Option<String>,
    /// Only sandboxes with this label, `KEY=VALUE` or `KEY`. May be repeated.
    #[param(length(max = 16))]
    label: Option<Vec<String>>,
    /// Only sandboxes in this state.
    state: Option<SandboxState>,
    /// Maximum number of rows over all nodes.
    #[param(range(min = 1, max = 1000), default = 100)]
    limit: u32,
    /// The `next_cursor` of the previous page.
    cursor: Option<Cursor>,
) -> Result<Page<Sandbox>, OperationError> {
    let after: Option<SandboxId> = cursor.and_then(|cursor| cursor.as_str().parse().ok());
    let limit = usize::try_from(limit).unwrap_or(usize::MAX);
    let has = |sandbox: &Sandbox, label: &String| {
        // A key may contain `=`, too.
        sandbox.labels.iter().any(|(key, value)| {
            let rest = label.strip_prefix(key.as_str());
            rest.is_some_and(|rest| rest.is_empty() || rest.strip_prefix('=') == Some(value))
        })
    };
    let is_wanted = |sandbox: &Sandbox| {
        name.as_ref().is_none_or(|text| sandbox.name.contains(text.as_str()))
            && state.is_none_or(|state| sandbox.state == state)
            && label.iter().flatten().all(|label| has(sandbox, label))
    };
    let runtime = context.runtime()?;
    let rows = runtime.sandboxes_where(after.as_ref(), limit.saturating_add(1), is_wanted);
    Ok(page_of_sandboxes(rows, limit))
}
