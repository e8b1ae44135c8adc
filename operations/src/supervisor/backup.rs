//! `GET /api/v1/supervisor/backup`

use std::time::Duration;

use arsenal_cluster::node::RuntimeExt as _;
use arsenal_core::prelude::*;
use arsenal_runtime::voters::Backup;

/// Maximum time for the voters to confirm that the copy of this node is current.
const CONFIRMED_WITHIN: Duration = Duration::from_secs(10);

/// Creates a backup of the cluster's children, sandboxes and settings.
///
/// The backup has all records that the voters keep, at one revision, with every change that was
/// acknowledged before the request. It needs a majority of the voters. `supervisor.restore` accepts
/// the response unchanged, on this or another cluster.
#[operation(get, "/api/v1/supervisor/backup", tag = "supervisor", access = admin, timeout = "30s")]
pub async fn backup(context: NodeContext) -> Result<Backup, OperationError> {
    context.runtime()?.current_backup(CONFIRMED_WITHIN.min(context.time_left() / 2)).await
}
