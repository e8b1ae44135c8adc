//! `POST /api/v1/cluster/voters/repair`

use arsenal_cluster::{node::RuntimeExt as _, voters::Repair};
use arsenal_core::prelude::*;

/// Makes the copies of the voters equal again.
///
/// Use it for the finding `copies_differ`. Without `confirm`, nothing changes, and the response lists the records that
/// are missing somewhere or differ. With `confirm`, they are held back, because they may have been lost or deleted on
/// purpose: `voter.keep_held` and `voter.drop_held` decide. All voters must answer. Other changes wait for a few seconds.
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
    /// Applies the repair. Without it, the response only shows the differences.
    #[param(default = false)]
    confirm: bool,
) -> Result<Repair, OperationError> {
    context.runtime()?.repair_voters(confirm, context.time_left()).await
}
