//! `POST /api/v1/cluster/voters/repair`

use arsenal_cluster::{node::RuntimeExt as _, voters::Repair};
use arsenal_core::prelude::*;

/// Repairs differences between the voters' copies of the records.
///
/// Use this operation for the finding `copies_differ`. Without `confirm`, nothing changes, and the
/// response lists the records that are missing somewhere or differ. With `confirm`, these records
/// are held back, because each may have been either lost or deleted on purpose. Restore them with
/// `voter.keep_held`, or delete them with `voter.drop_held`. All voters must answer. Other changes
/// wait for a few seconds.
#[operation(
    post,
    "/api/v1/cluster/voters/repair",
    name = "voter.repair",
    access = admin,
    partition = voters,
    timeout = "60s",
    concurrency = 2
)]
pub async fn repair(
    context: NodeContext,
    /// Applies the repair. Without this, the response only shows the differences.
    #[param(default = false)]
    confirm: bool,
) -> Result<Repair, OperationError> {
    context.runtime()?.repair_voters(confirm, context.time_left()).await
}
