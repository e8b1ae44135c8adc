//! `POST /api/v1/supervisor/restore`

use arsenal_cluster::{node::RuntimeExt as _, process::AnyJson};
use arsenal_core::prelude::*;
use arsenal_runtime::voters::{Backup, BackupRecord, Restored};
use serde_json::{json, value::to_raw_value};

/// Maximum number of records in one request.
const RECORDS_MAX: usize = 100_000;

/// Writes the children, sandboxes and settings of a backup.
///
/// If any record is invalid, nothing is written; a dry run checks them, too. Records that exist stay as they are, unless
/// `replace` is set, so a request can be repeated. A large backup can be sent in parts, in the order of its records.
#[operation(
    post,
    "/api/v1/supervisor/restore",
    tag = "supervisor",
    access = admin,
    status = 200,
    timeout = "60s",
    body_limit = "64MiB",
    rehearse = rehearse_restore
)]
pub async fn restore(
    context: NodeContext,
    /// The records, as `supervisor.backup` returns them.
    #[param(length(max = RECORDS_MAX), example = example())]
    records: Vec<BackupRecord>,
    /// Replaces records that exist.
    #[param(default = false)]
    replace: bool,
) -> Result<Restored, OperationError> {
    check_rights(&context, &records)?;
    // The rest is for the answer, which says how many records were written.
    let time = context.time_left().mul_f32(0.9);
    context.runtime()?.restore(Backup { records }, replace, time).await
}

async fn rehearse_restore(
    context: NodeContext,
    records: Vec<BackupRecord>,
    _replace: bool,
) -> Result<Vec<NodeName>, OperationError> {
    check_rights(&context, &records)?;
    context.runtime()?.check_backup(Backup { records }).await?;
    Ok(vec![context.node().clone()])
}

/// A record can be any token, or a rule of any author, so only a caller without limits may write one.
fn check_rights(context: &NodeContext, records: &[BackupRecord]) -> Result<(), OperationError> {
    for (kind, what) in [("token", "named tokens"), ("remedy", "rules of remedies")] {
        if context.principal().grant().is_some() && records.iter().any(|record| record.kind == kind)
        {
            return Err(OperationError::forbidden(format!(
                "only the token file may restore {what}"
            ))
            .suggest(format!("use --token-file, or remove the records of the kind `{kind}`")));
        }
    }
    Ok(())
}

fn example() -> Vec<BackupRecord> {
    let value = to_raw_value(&json!({ "warning": 1_000, "critical": 10_000 })).unwrap_or_default();
    let (kind, name) = (String::from("threshold"), String::from("mailbox_depth"));
    vec![BackupRecord { kind, name, value: AnyJson(value) }]
}
