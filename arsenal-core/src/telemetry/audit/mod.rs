//! The part of the audit that requests see: the record of a request, and the queue to the writers of the records.
//!
//! A record only takes over the parts of its request, which is cheap. A writer removes the secrets,
//! formats the entry and hashes it.

mod queue;

use std::{borrow::Cow, time::SystemTime};

use bytes::Bytes;
use http::{HeaderMap, Uri};
pub use queue::{Batch, Queue, Settlement, Ticket, UNCHANGING_PER_TICK_MAX};

use crate::{
    arguments::Arguments,
    clock::wall_clock,
    context::NodeParts,
    effect::Effect,
    error::OperationError,
    membership::Mode,
    principal::Principal,
    request_id::RequestId,
    spec::{Access, OperationSpec},
};

/// The built-in `GET` operations that are recorded like changes, because they hand out secrets.
const SENSITIVE_READS: [&str; 2] = ["supervisor.backup", "supervisor.salvage"];

/// A part of the audit. Each has its own files and bounds, so that none can push out another.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    serde::Serialize,
    serde::Deserialize,
    schemars::JsonSchema,
)]
#[schemars(rename = "AuditKind", description = "The kind of an entry of the audit.")]
pub enum Log {
    /// A change that ran, or may have run.
    #[serde(rename = "change")]
    Changes,
    /// A request that lacked the necessary rights, or a change that did not run.
    #[serde(rename = "refusal")]
    Refusals,
    /// The beginning or the end of a session.
    #[serde(rename = "sign_in")]
    SignIns,
}

/// One value for each kind of entries.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct ByLog<T> {
    changes: T,
    refusals: T,
    sign_ins: T,
}

impl<T> ByLog<T> {
    /// Returns the value for a kind of entries.
    pub const fn of(&mut self, log: Log) -> &mut T {
        match log {
            Log::Changes => &mut self.changes,
            Log::Refusals => &mut self.refusals,
            Log::SignIns => &mut self.sign_ins,
        }
    }
}

/// A request or a sign-in, as it waits to be written to the audit.
#[derive(Clone, Debug)]
pub struct Record {
    /// The part of the audit that gets the entry.
    pub log: Log,
    /// The time at which the record was created.
    pub time: SystemTime,
    /// The sender of the request.
    pub caller: Principal,
    /// The operation; `None` if the request was refused before it reached an operation, or is for no operation.
    pub spec: Option<&'static OperationSpec>,
    /// Set if the request was passed on to another program.
    pub elsewhere: Option<Box<Elsewhere>>,
    /// The path and the query of the request.
    pub uri: Uri,
    /// The arguments, which still contain their secrets.
    pub given: Given,
    /// The cluster that the request addressed: the real cluster or the simulated cluster.
    pub mode: Mode,
    /// A word such as `ok`, `started` or `cancelled`, or the code of the error.
    pub outcome: Cow<'static, str>,
    /// The reason for a refusal by the access rules.
    pub reason: Option<String>,
    /// The id that the response and the log have, too.
    pub request_id: Option<RequestId>,
}

/// The destination of a request that was passed on. Only the program there knows which arguments are secret.
#[derive(Clone, Debug)]
pub struct Elsewhere {
    /// The name of the operation, if it is known.
    pub operation: Option<String>,
    /// The name of the other cluster; `None` for another node of this cluster.
    pub cluster: Option<String>,
}

/// The arguments of a request, still with their secrets.
#[derive(Clone, Default)]
pub enum Given {
    /// The arguments were not read.
    #[default]
    Unread,
    /// The arguments of an HTTP request, apart from its path and query, which are in [`Record::uri`].
    Http {
        /// The path of the route, with its captures.
        template: &'static str,
        /// The headers that are parameters of the operation.
        headers: Option<Box<HeaderMap>>,
        body: Bytes,
    },
    /// The arguments as one JSON object.
    Json(Bytes),
}

impl Record {
    /// Creates the record of a request that is for no operation.
    pub fn new(log: Log, caller: Principal, uri: Uri, outcome: Cow<'static, str>) -> Self {
        Self {
            log,
            time: wall_clock(),
            caller,
            spec: None,
            elsewhere: None,
            uri,
            given: Given::Unread,
            mode: Mode::Cluster,
            outcome,
            reason: None,
            request_id: None,
        }
    }

    /// Creates the record of a request that Arsenal has refused before it read the arguments.
    pub fn refusal(caller: Principal, uri: &Uri, error: &OperationError) -> Self {
        let outcome = error.code().as_str().to_owned().into();
        let reason = is_denial(error).then(|| error.detail().to_owned());
        Self { reason, ..Self::new(Log::Refusals, caller, uri.clone(), outcome) }
    }

    /// Adds the operation, the mode of the node and the id of the request to the record.
    #[must_use]
    pub(crate) fn of(self, spec: &'static OperationSpec, node: &NodeParts, id: &RequestId) -> Self {
        Self { spec: Some(spec), mode: node.mode, request_id: Some(id.clone()), ..self }
    }

    /// Calls `read` with the arguments, and returns its result; `None` if the arguments were not read.
    pub fn with_arguments<T>(&self, read: impl FnOnce(Arguments<'_>) -> T) -> Option<T> {
        match &self.given {
            Given::Unread => None,
            Given::Json(object) => Some(read(Arguments::Json(object))),
            Given::Http { template, headers, body } => {
                let path = self.uri.path();
                let query = self.uri.query().unwrap_or_default();
                let no_headers = HeaderMap::new();
                let headers = headers.as_deref().unwrap_or(&no_headers);
                Some(read(Arguments::Http { template, path, query, headers, body }))
            }
        }
    }
}

impl Given {
    /// Returns the bytes that hold the arguments, so that the queue can drop a large body.
    fn body(&mut self) -> Option<&mut Bytes> {
        match self {
            Self::Unread => None,
            Self::Http { body, .. } | Self::Json(body) => Some(body),
        }
    }
}

// Written by hand, so that no secret reaches a log.
impl std::fmt::Debug for Given {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str("Given(…)")
    }
}

/// Returns true if each request for the operation is recorded.
pub(crate) fn is_change(spec: &OperationSpec) -> bool {
    let supplement = spec.supplement();
    // The public would push the changes of operators out of the audit, and fill it with personal data.
    let by_default = || {
        !supplement.audience.is_open()
            && changes(spec.name, spec.effect(), spec.access, spec.is_built_in())
    };
    supplement.is_audited.unwrap_or_else(by_default)
}

/// Returns true if each request for a closed operation with these properties is recorded, unless it opts out.
///
/// That holds for all changes. It also holds for the reads of a program that need more than read access, because these may
/// hand out secrets. The few built-in operations that do so are listed.
pub(crate) fn changes(name: &str, effect: Effect, access: Access, is_built_in: bool) -> bool {
    let is_privileged = access != Access::Read;
    if is_built_in {
        return is_privileged && (effect != Effect::Reads || SENSITIVE_READS.contains(&name));
    }
    is_privileged || effect != Effect::Reads
}

/// Returns true if a request was refused for lack of credentials or rights.
pub fn is_denial(error: &OperationError) -> bool {
    matches!(error.status(), 401 | 403)
}
