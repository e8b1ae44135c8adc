//! `GET /api/v1/supervisor/backup`

use std::time::Duration;

use arsenal_cluster::node::RuntimeExt as _;
use arsenal_core::prelude::*;
use arsenal_runtime::voters::Backup;

/// Maximum time for the voters to confirm that the copy of this node is current.
const CONFIRMED_WITHIN: Duration = Duration::from_secs(10);

/// Returns everything that the voters keep for the cluster: children, sandboxes and settings.
///
/// The records are those of one revision, with every change that was acknowledged before the request. That needs a
/// majority of the voters. `supervisor.restore` takes the response as it is, also on another cluster.
#[operation(get, "/api/v1/supervisor/backup", tag = "supervisor", access = admin, timeout = "30s")]
pub async fn backup(context: NodeContext) -> Result<Backup, OperationError> {
    context.runtime()?.current_backup(CONFIRMED_WITHIN.min(context.time_left() / 2)).await
}
