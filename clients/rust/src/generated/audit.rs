//! The operations `audit.*` and their types.

use super::*;

impl Client {
    /// Searches the audit of changes, refusals and sign-ins, newest first.
    ///
    /// `GET /api/v1/access/audit`
    #[inline]
    pub fn audit_list(
        &self,
        query: &AuditListQuery,
    ) -> Call<Gathered<Page<AuditEntry>>> {
        Call::json(self, Request::get("/api/v1/access/audit").query_of(query))
    }

    /// Checks that no entry of the audit was changed or removed.
    ///
    /// `GET /api/v1/access/audit/verification`
    #[inline]
    pub fn audit_verify(&self, query: &AuditVerifyQuery) -> Call<Gathered<AuditReport>> {
        Call::json(
            self,
            Request::get("/api/v1/access/audit/verification").query_of(query),
        )
    }
}

/// The query of [`Client::audit_list`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AuditListQuery {
    /// Only entries of this kind.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub kind: Option<AuditKind>,
    /// Only callers whose name contains this text, ignoring case. `token:NAME` selects only that
    /// token, and `=NAME` only callers with that whole name, with or without a prefix such as
    /// `token:`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub by: Option<String>,
    /// Only this operation, or the operations with this tag. The spelling of its command works,
    /// too.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub operation: Option<String>,
    /// Only this outcome, such as `ok` or `forbidden`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub outcome: Option<String>,
    /// Only entries that contain this text, such as a name, an address or a request id.
    /// Case-sensitive.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// Only entries from this time on: a date and time (UTC, unless it has an offset), Unix time,
    /// or a duration before now such as `2h` or `7d`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub since: Option<String>,
    /// Only entries before this time, which is written like `since`. A date means the beginning of
    /// that day.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub until: Option<String>,
    /// Only the requests that this server received.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
    /// Maximum number of entries.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<u64>,
    /// The `next_cursor` of the previous page.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// The query of [`Client::audit_verify`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AuditVerifyQuery {
    /// A `last_hash` from an earlier verification. The verification fails unless an entry still has
    /// this hash.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub hash: Option<String>,
    /// Verifies only the audit of this server.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
}

/// The result of verifying the entries of one kind on one server.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct AuditCheck {
    /// Number of entries that are kept.
    pub entries: u64,
    /// True if an entry has the hash that the request names.
    pub has_hash: bool,
    /// True if no line was changed or removed.
    pub intact: bool,
    /// The kind of the entries.
    pub kind: AuditKind,
    /// The hash of the newest entry. Save it on another machine to prove later that no entry up to
    /// this point was rewritten.
    pub last_hash: Option<String>,
    /// The server that has the entries.
    pub node: String,
    /// Number of entries that were only counted, because of a flood or a failing disk.
    pub omitted: u64,
    /// The first 20 problems that were found.
    pub problems: Vec<String>,
}

/// An entry of the audit: a change, a refusal or a sign-in.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct AuditEntry {
    /// The address of the client.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub address: Option<String>,
    /// The arguments, without secrets. Long values are shortened.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub arguments: Option<Value>,
    /// The name of the caller, such as `token:alice`.
    pub by: String,
    /// The other cluster to which the request was relayed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cluster: Option<String>,
    /// The id of the caller's token, or `sso:` and the subject at the identity provider.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub credential: Option<String>,
    /// The kind of the entry.
    pub kind: AuditKind,
    /// The cluster that the request addressed: the real cluster or the simulated cluster.
    pub mode: Mode,
    /// The server that recorded the entry.
    pub node: String,
    /// For the outcome `omitted`: the number of entries that were not written.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub omitted: Option<u64>,
    /// The name of the operation; absent if the request was refused before its operation was known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub operation: Option<String>,
    /// `ok`, the code of an error, or one of `partial`, `replayed`, `started`, `cancelled`,
    /// `begun`, `signed_out` and `omitted`.
    pub outcome: String,
    /// The reason for which access was refused.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// The id of the request, which is also in its response and in the log.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub request_id: Option<String>,
    /// The number of the entry among the entries of the same kind and server.
    pub sequence: u64,
    /// The interface through which the request came: `http`, `cli`, `browser`, `live`, `mcp` or
    /// `node`.
    pub surface: String,
    /// The requested path.
    pub target: String,
    /// The time of the request, by the clock of the server.
    pub time: String,
}

/// The kind of an entry of the audit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AuditKind {
    /// A change that ran, or may have run.
    Change,
    /// A request that lacked the necessary rights, or a change that did not run.
    Refusal,
    /// The beginning or the end of a session.
    SignIn,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    AuditKind { Change = "change", Refusal = "refusal", SignIn = "sign_in", }
}

/// The result of verifying the audit.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct AuditReport {
    /// True if no entry has the hash of the request: the audit was rewritten, the entry was removed
    /// to make room, or the hash is from another server.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub hash_is_missing: Option<bool>,
    /// The result for each server and kind of entries.
    pub items: Vec<AuditCheck>,
}
