//! `GET /api/v1/supervisor/groups`

use arsenal_core::prelude::*;
use arsenal_supervisor::{GroupRow, Supervisor};

/// Lists the groups of children that restart together.
#[operation(get, "/api/v1/supervisor/groups", tag = "supervisor")]
pub async fn list_groups(context: NodeContext) -> Result<Vec<GroupRow>, OperationError> {
    Ok(Supervisor::of(&context)?.groups())
}
