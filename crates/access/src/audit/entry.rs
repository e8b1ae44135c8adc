//! An entry of the audit, as it is read.

use std::time::SystemTime;

use arsenal_core::{
    answer::{Unit, columns},
    membership::Mode,
};
use humantime::Rfc3339Timestamp;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::Log;

// A search reads `sequence` and `time` without parsing the line, so they must stay the first two fields.
/// An entry of the audit: a change, a refusal or a sign-in.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["time", "by", "operation", "cluster", "outcome", "kind", "arguments", "target", "mode", "node", "surface", "address"]))]
pub struct AuditEntry {
    /// The number of the entry among the entries of the same kind and server.
    pub sequence: u64,
    /// The time of the request, by the clock of the server.
    #[schemars(transform = Unit::Time)]
    pub time: String,
    /// The server that recorded the entry.
    pub node: String,
    /// The kind of the entry.
    pub kind: Log,
    /// The name of the caller, such as `token:alice`.
    pub by: String,
    /// The id of the caller's token, or `sso:` and the subject at the identity provider.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub credential: Option<String>,
    /// The address of the client.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub address: Option<String>,
    /// The interface through which the request came: `http`, `cli`, `browser`, `live`, `mcp` or
    /// `node`.
    pub surface: String,
    /// The name of the operation; absent if the request was refused before its operation was known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub operation: Option<String>,
    /// The other cluster to which the request was relayed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cluster: Option<String>,
    /// The requested path.
    pub target: String,
    /// The arguments, without secrets. Long values are shortened.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub arguments: Option<Value>,
    /// The cluster that the request addressed: the real cluster or the simulated cluster.
    pub mode: Mode,
    /// `ok`, the code of an error, or one of `partial`, `replayed`, `started`, `cancelled`, `begun`, `signed_out` and
    /// `omitted`.
    pub outcome: String,
    /// The reason for which access was refused.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// The id of the request, which is also in its response and in the log.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub request_id: Option<String>,
    /// For the outcome `omitted`: the number of entries that were not written.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub omitted: Option<u64>,
}

/// Formats the time of an entry. All such texts have the same length, so they sort as their times do.
pub(super) fn entry_time(time: SystemTime) -> Rfc3339Timestamp {
    humantime::format_rfc3339_micros(time.max(SystemTime::UNIX_EPOCH))
}
