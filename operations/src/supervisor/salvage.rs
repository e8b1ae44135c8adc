//! `GET /api/v1/supervisor/salvage`

use std::sync::Arc;

use arsenal_cluster::node::RuntimeExt as _;
use arsenal_core::prelude::*;
use arsenal_runtime::voters::Backup;

/// Creates a backup from this node's copy, which may be out of date.
///
/// Unlike `supervisor.backup`, it works without a majority of the voters. `supervisor.show` has the
/// revision of the copy.
#[operation(get, "/api/v1/supervisor/salvage", tag = "supervisor", access = admin, timeout = "30s")]
pub async fn salvage(context: NodeContext) -> Result<Backup, OperationError> {
    let runtime = Arc::clone(context.runtime()?);
    // Without this check, the empty backup would look like the backup of an empty cluster.
    if runtime.directory().agreement().revision() == 0 {
        let error = OperationError::conflict("this node has no copy of the records of the voters");
        return Err(error.suggest("ask a node that has kept its data directory"));
    }
    context.runtime()?.run_blocking(move || runtime.backup()).await
}
