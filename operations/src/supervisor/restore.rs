//! `POST /api/v1/supervisor/restore`

use arsenal_access::{Access, tokens::TOKEN};
use arsenal_cluster::{node::RuntimeExt as _, process::AnyJson};
use arsenal_core::prelude::*;
use arsenal_runtime::voters::{Backup, BackupRecord, Restored};
use schemars::JsonSchema;
use serde::Serialize;
use serde_json::{json, value::to_raw_value};

use super::sent_records::{RECORDS_MAX, SentRecords};

/// The result of restoring a backup.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "Restored")]
struct RestoreOutcome {
    #[serde(flatten)]
    restored: Restored,
    /// The named tokens that the restore has made valid. Revoke again those that were revoked after the backup was taken.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    valid_tokens: Vec<String>,
}

/// Restores the children, sandboxes and settings from a backup.
///
/// If any record is invalid, nothing is written; a dry run checks the records, too. Records that
/// exist stay as they are, unless `replace` is set, so a request can be repeated. A large backup
/// can be sent in parts, in the order of its records.
#[operation(
    post,
    "/api/v1/supervisor/restore",
    name = "supervisor.restore",
    access = admin,
    status = 200,
    timeout = "60s",
    body_limit = "64MiB",
    rehearse = rehearse_restore
)]
async fn restore_naming_tokens(
    context: NodeContext,
    /// The records, as `supervisor.backup` returns them.
    #[param(length(max = RECORDS_MAX), example = example())]
    records: SentRecords,
    /// Replaces records that exist.
    #[param(default = false)]
    replace: bool,
) -> Result<RestoreOutcome, OperationError> {
    let records = records.kept;
    check_rights(&context, &records)?;
    // The rest is for the answer, which says how many records were written.
    let time = context.time_left().mul_f32(0.9);
    let tokens = records.iter().filter(|record| record.kind == TOKEN);
    let mut tokens: Vec<String> = tokens.map(|record| record.name.clone()).collect();
    let access = Access::of(&context).ok().filter(|_| !tokens.is_empty());
    let is_valid = |name: &String| access.is_some_and(|access| access.tokens.is_valid(name));
    tokens.retain(|name| !is_valid(name));
    let restored = context.runtime()?.restore(Backup { records }, replace, time).await?;
    if let Some(access) = access {
        access.catch_up(context.time_left() / 2).await?;
        // Before the answer, so that no node that joins afterwards accepts a token that was revoked here.
        access.tokens.store_again().await?;
    }
    tokens.retain(is_valid);
    Ok(RestoreOutcome { restored, valid_tokens: tokens })
}

/// Does what the operation `supervisor.restore` does, without naming the tokens that have become valid.
pub async fn restore(
    context: NodeContext,
    records: Vec<BackupRecord>,
    replace: bool,
) -> Result<Restored, OperationError> {
    Ok(restore_naming_tokens(context, records.into(), replace).await?.restored)
}

async fn rehearse_restore(
    context: NodeContext,
    records: SentRecords,
    _replace: bool,
) -> Result<Vec<NodeName>, OperationError> {
    let records = records.kept;
    check_rights(&context, &records)?;
    context.runtime()?.check_backup(Backup { records }).await?;
    Ok(vec![context.node().clone()])
}

/// A record can be any token, or a rule of any author, so only a caller without limits may write one.
fn check_rights(context: &NodeContext, records: &[BackupRecord]) -> Result<(), OperationError> {
    for (kind, what) in [(TOKEN, "named tokens"), ("remedy", "rules of remedies")] {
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
