//! `/api/v1/cluster/sandboxes…`

pub mod clone;
pub mod create;
pub mod delete;
pub mod events;
pub mod export;
pub mod extend;
pub mod faults;
pub mod inspect;
pub mod list;
pub mod load;
pub mod migrate;
pub mod pause;
pub mod reload;
pub mod report;
pub mod restart;
pub mod resume;
pub mod scale;

use arsenal_cluster::sandbox::{SandboxId, definition};
use arsenal_core::prelude::*;
use arsenal_runtime::node::ClusterNode;
use arsenal_sandbox::Sandboxes;

/// Returns the sandbox that a user means: by its id, or by its name if no other sandbox has it. If this node does not know
/// it, its copy of the records is current afterwards.
async fn parse_id(context: &NodeContext, text: &str) -> Result<SandboxId, OperationError> {
    let (node, sandboxes) = (ClusterNode::of(context)?, Sandboxes::of(context)?);
    let (text, time) = (text.trim(), context.time_left() / 3);
    if let Ok(id) = text.parse() {
        node.look_up(time, || sandboxes.sandbox(&id)).await?;
        return Ok(id);
    }
    let find = || Some(sandboxes.sandboxes_named(text)).filter(|named| !named.is_empty());
    let named = node.look_up(time, find).await?.unwrap_or_default();
    match named.as_slice() {
        [id] => Ok(id.clone()),
        [] => Err(OperationError::not_found(format!("no sandbox `{text}`"))),
        [first, second, ..] => {
            let detail = format!("{} sandboxes are called `{text}`", named.len());
            let advice = format!("choose one of them by its id, such as `{first}` or `{second}`");
            Err(OperationError::conflict(detail).suggest(advice))
        }
    }
}

/// The dry run of an operation that needs nothing but an existing sandbox.
async fn rehearse_on_sandbox(
    context: NodeContext,
    id: String,
) -> Result<Vec<NodeName>, OperationError> {
    // An id is accepted by its form, so the sandbox still has to be looked up.
    definition(&context, &parse_id(&context, &id).await?).await?;
    Ok(vec![context.node().clone()])
}
