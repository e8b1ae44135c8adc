//! The operations that search and verify the audit, below `/api/v1/access/audit`.
//!
//! Each node has its own audit. So both operations run on all nodes, and the node that received the
//! request merges their answers.
//!
//! The audit of a node consists of three *chains*, one for each [`Log`]: changes, refusals and sign-ins. Each chain
//! numbers its entries by itself, so a cursor has a position for each node and chain.

mod kinds;
mod names;
mod query;
mod time_range;

use std::{collections::BTreeMap, io, sync::Arc};

use arsenal_access::{
    Access,
    audit::{AuditCheck, AuditEntry, Log, Trail, newest_first},
};
use arsenal_core::{
    answer::Shortfall,
    error::{Code, Violation, ViolationPlace},
    lean::{from_json, spawn_blocking},
    prelude::*,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use self::query::AuditQuery;

/// The content of a cursor: for each node and kind of entries, the lowest sequence number that earlier
/// pages have shown. A chain that is absent has not appeared on any page yet.
type ChainPositions = BTreeMap<String, BTreeMap<Log, u64>>;

/// The answer of one node to a search. It repeats the limit and the cursor of the request, because the
/// function that merges the answers does not get the arguments.
#[derive(Serialize, Deserialize, JsonSchema)]
struct AuditShare {
    /// The newest matching entries: up to one more than the limit, which shows that another page exists.
    entries: Vec<AuditEntry>,
    /// The size of the requested page.
    limit: usize,
    /// The cursor of the request.
    #[serde(rename = "places")]
    positions: ChainPositions,
}

/// Searches the audit of changes, refusals and sign-ins, newest first.
#[operation(get, "/api/v1/access/audit", name = "audit.list", access = admin, target = all_nodes(node), gather = merge_entries, timeout = "30s", concurrency = 8)]
#[expect(clippy::too_many_arguments, reason = "each is a parameter of the request")]
async fn list(
    context: NodeContext,
    /// Only entries of this kind.
    kind: Option<Log>,
    /// Only callers whose name contains this text, ignoring case. `token:NAME` selects only that
    /// token, and `=NAME` only callers with that whole name, with or without a prefix such as
    /// `token:`.
    #[param(length(max = 200))]
    by: Option<String>,
    /// Only this operation, or the operations with this tag. The spelling of its command works, too.
    #[param(length(max = 200))]
    operation: Option<String>,
    /// Only this outcome, such as `ok` or `forbidden`.
    #[param(length(max = 200))]
    outcome: Option<String>,
    /// Only entries that contain this text, such as a name, an address or a request id.
    /// Case-sensitive.
    #[param(length(max = 200))]
    text: Option<String>,
    /// Only entries from this time on: a date and time (UTC, unless it has an offset), Unix time, or a duration
    /// before now such as `2h` or `7d`.
    #[param(length(max = 64))]
    since: Option<String>,
    /// Only entries before this time, which is written like `since`. A date means the beginning of that day.
    #[param(length(max = 64))]
    until: Option<String>,
    /// Only the requests that this server received.
    #[expect(unused_variables, reason = "used by the target")]
    node: Option<NodeName>,
    /// Maximum number of entries.
    #[param(range(min = 1, max = 200), default = 50)]
    limit: usize,
    /// The `next_cursor` of the previous page.
    cursor: Option<Cursor>,
) -> Result<AuditShare, OperationError> {
    let query = AuditQuery { kind, by, operation, outcome, text, since, until };
    let filter = query.into_filter(&context).await?;
    let positions = read_cursor(cursor.as_ref())?;
    let own_positions = positions.get(context.node().as_str()).cloned().unwrap_or_default();
    let search = move |trail: &Trail, log: Log| {
        let is_wanted = kind.is_none_or(|kind| kind == log);
        let entries_max = if is_wanted { limit + 1 } else { 0 };
        let before_sequence = own_positions.get(&log).copied().unwrap_or(u64::MAX);
        trail.search(log, &filter, before_sequence, entries_max)
    };
    let entries_by_log = for_each_log(&context, search).await?;
    let mut entries = newest_first(entries_by_log, limit + 1);
    // The data directory may have belonged to a node with another name. Cursors go by the current name.
    for entry in &mut entries {
        entry.node = context.node().to_string();
    }
    Ok(AuditShare { entries, limit, positions })
}

/// Returns the positions in a cursor. Without a cursor, every chain is read from its newest entry.
fn read_cursor(cursor: Option<&Cursor>) -> Result<ChainPositions, OperationError> {
    let Some(cursor) = cursor else { return Ok(ChainPositions::new()) };
    from_json(cursor.as_str()).map_err(|_malformed| {
        let message = "is not a cursor of this list; omit it for the first page";
        OperationError::invalid_input([Violation::of(ViolationPlace::Query, "cursor", message)])
    })
}

/// Merges the entries of all nodes into one page, and computes the cursor of the next page.
fn merge_entries(shares: Vec<NodeAnswer<AuditShare>>) -> Page<AuditEntry> {
    // All nodes repeat the same limit and cursor.
    let Some(first_share) = shares.first() else {
        return Page { items: Vec::new(), next_cursor: None };
    };
    let limit = first_share.answer.limit;
    let mut positions = first_share.answer.positions.clone();
    let entries_by_node = shares.into_iter().map(|share| share.answer.entries).collect();
    let mut items = newest_first(entries_by_node, limit + 1);
    if items.len() <= limit {
        return Page { items, next_cursor: None };
    }
    items.truncate(limit);
    // The entries of each chain are in descending order, so the last insertion has the lowest number.
    for entry in &items {
        positions.entry(entry.node.clone()).or_default().insert(entry.kind, entry.sequence);
    }
    let next_cursor = serde_json::to_string(&positions).ok().map(Cursor::new);
    Page { items, next_cursor }
}

/// The result of verifying the audit.
#[derive(Serialize, Deserialize, JsonSchema)]
struct AuditReport {
    /// True if no entry has the hash of the request: the audit was rewritten, the entry was removed to make room, or the
    /// hash is from another server.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schemars(transform = Shortfall::Failed)]
    hash_is_missing: bool,
    /// The result for each server and kind of entries.
    items: Vec<AuditCheck>,
}

/// Checks that no entry of the audit was changed or removed.
#[operation(get, "/api/v1/access/audit/verification", name = "audit.verify", access = admin, target = all_nodes(node), gather = merge_reports, timeout = "300s", concurrency = 2)]
async fn verify(
    context: NodeContext,
    /// A `last_hash` from an earlier verification. The verification fails unless an entry still has this hash.
    #[param(length(min = 64, max = 64))]
    hash: Option<String>,
    /// Verifies only the audit of this server.
    #[expect(unused_variables, reason = "used by the target")]
    node: Option<NodeName>,
) -> Result<AuditReport, OperationError> {
    let node_name = context.node().clone();
    let wants_hash = hash.is_some();
    let verify = move |trail: &Trail, log| trail.verify(node_name.as_str(), log, hash.as_deref());
    let checks = for_each_log(&context, verify).await?;
    let is_hash_found = checks.iter().any(|check| check.has_hash);
    Ok(AuditReport { hash_is_missing: wants_hash && !is_hash_found, items: checks })
}

/// Merges the reports of all nodes. A hash belongs to one node, so it is missing only if no node has it.
fn merge_reports(reports: Vec<NodeAnswer<AuditReport>>) -> AuditReport {
    let hash_is_missing = reports.iter().all(|report| report.answer.hash_is_missing);
    let items = reports.into_iter().flat_map(|report| report.answer.items).collect();
    AuditReport { hash_is_missing, items }
}

/// Reads each of the three chains of this node's audit, on a blocking thread.
async fn for_each_log<T: Send + 'static>(
    context: &NodeContext,
    read: impl Fn(&Trail, Log) -> io::Result<T> + Send + 'static,
) -> Result<Vec<T>, OperationError> {
    let trail = Arc::clone(Access::of(context)?.trail()?);
    // A refusal is answered before its entry is written, and its client may look for it at once.
    trail.flush().await;
    let reading = spawn_blocking(move || {
        Trail::LOGS.into_iter().map(|log| read(&trail, log)).collect::<io::Result<Vec<T>>>()
    });
    let results = reading.await.map_err(|error| OperationError::internal().because(error))?;
    results.map_err(|error| {
        OperationError::new(Code::Internal, format!("cannot read the audit: {error}"))
    })
}
