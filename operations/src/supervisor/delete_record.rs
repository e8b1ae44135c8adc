//! `DELETE /api/v1/supervisor/records`

use arsenal_cluster::node::RuntimeExt as _;
use arsenal_core::prelude::*;
use arsenal_runtime::voters::BackupRecord;

/// Deletes an invalid record that the voters keep.
///
/// Use this operation if the usual operation for that kind of record cannot name or read the
/// record. Valid records are refused. The response shows the record as it was.
#[operation(
    delete,
    "/api/v1/supervisor/records",
    tag = "supervisor",
    access = admin,
    timeout = "10s",
    idempotent,
    rehearse = rehearse
)]
pub async fn delete_record(
    context: NodeContext,
    /// The kind of the record, as in a backup.
    #[param(length(min = 1, max = 64), example = "child")]
    kind: String,
    /// The name of the record, as in a backup.
    #[param(default = "")]
    name: String,
) -> Result<BackupRecord, OperationError> {
    context.runtime()?.delete_invalid_record(&kind, &name, context.time_left() / 2).await
}

/// The dry run of [`delete_record`].
async fn rehearse(
    context: NodeContext,
    kind: String,
    name: String,
) -> Result<Vec<NodeName>, OperationError> {
    context.runtime()?.check_record_removal(&kind, &name, context.time_left() / 2).await?;
    Ok(vec![context.node().clone()])
}
