//! `GET /api/v1/registry/members`

use arsenal_cluster::node::{RegistryMember, RuntimeExt as _};
use arsenal_core::prelude::*;

/// Shows whether this node has the latest names of the other nodes.
///
/// Each node writes its own names and sends them to all others. If a node is behind, look-ups on
/// this node may miss its latest names.
#[operation(get, "/api/v1/registry/members", tag = "registry")]
pub async fn list_members(context: NodeContext) -> Result<Vec<RegistryMember>, OperationError> {
    Ok(context.runtime()?.registry_members())
}
