//! The part of the audit that requests see: what they record, and the queue to the thread that writes it. A record
//! only takes over the parts of its request. That thread removes secrets, formats and hashes.

mod queue;

use std::{borrow::Cow, time::SystemTime};

use bytes::Bytes;
use http::{HeaderMap, Uri};
pub use queue::{Batch, Queue, Ticket, UNCHANGING_PER_TICK_MAX};

use crate::{
    arguments::Arguments,
    clock::wall_clock,
    context::NodeParts,
    error::OperationError,
    membership::Mode,
    principal::Principal,
    request_id::RequestId,
    spec::{Access, Method, OperationSpec},
};

/// The reads of Arsenal that are recorded like changes, because they hand out secrets.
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
    /// A request without the right to it, or a change that did not run.
    #[serde(rename = "refusal")]
    Refusals,
    /// The beginning or the end of a session.
    #[serde(rename = "sign_in")]
    SignIns,
}

/// Something that has happened.
#[derive(Clone, Debug)]
pub struct Record {
    pub log: Log,
    pub time: SystemTime,
    pub caller: Principal,
    /// `None` if the request was refused before it reached an operation, or is for none.
    pub spec: Option<&'static OperationSpec>,
    pub elsewhere: Option<Box<Elsewhere>>,
    pub uri: Uri,
    pub given: Given,
    pub mode: Mode,
    pub outcome: Cow<'static, str>,
    /// The reason for a refusal by the access rules.
    pub reason: Option<String>,
    pub request_id: Option<RequestId>,
}

/// The operation of a request that was passed on. Only the program that has it knows which arguments are secret.
#[derive(Clone, Debug)]
pub struct Elsewhere {
    pub operation: Option<String>,
    /// `None` for another node of this cluster.
    pub cluster: Option<String>,
}

/// The arguments of a request, still with their secrets.
#[derive(Clone, Default)]
pub enum Given {
    /// They were not read.
    #[default]
    Unread,
    /// `headers` are those that are parameters.
    Http {
        template: &'static str,
        headers: Option<Box<HeaderMap>>,
        body: Bytes,
    },
    Json(Bytes),
}

impl Record {
    /// Creates the record of a request that is for no operation.
    pub fn new(log: Log, caller: Principal, uri: Uri, outcome: Cow<'static, str>) -> Self {
        let (time, given, mode) = (wall_clock(), Given::Unread, Mode::Cluster);
        Self {
            log,
            time,
            caller,
            spec: None,
            elsewhere: None,
            uri,
            given,
            mode,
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

    /// Names the operation and the request.
    #[must_use]
    pub(crate) fn of(self, spec: &'static OperationSpec, node: &NodeParts, id: &RequestId) -> Self {
        Self { spec: Some(spec), mode: node.mode, request_id: Some(id.clone()), ..self }
    }

    /// Returns what `read` makes of the arguments, if there are any.
    pub fn with_arguments<T>(&self, read: impl FnOnce(Arguments<'_>) -> T) -> Option<T> {
        match &self.given {
            Given::Unread => None,
            Given::Json(object) => Some(read(Arguments::Json(object))),
            Given::Http { template, headers, body } => {
                let (path, query) = (self.uri.path(), self.uri.query().unwrap_or_default());
                let none = HeaderMap::new();
                let headers = headers.as_deref().unwrap_or(&none);
                Some(read(Arguments::Http { template, path, query, headers, body }))
            }
        }
    }
}

impl Given {
    fn body(&mut self) -> Option<&mut Bytes> {
        match self {
            Self::Unread => None,
            Self::Http { body, .. } | Self::Json(body) => Some(body),
        }
    }
}

impl std::fmt::Debug for Given {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str("Given(…)")
    }
}

/// Returns true if each request for the operation is recorded.
pub(crate) fn is_change(spec: &OperationSpec) -> bool {
    changes(spec.name, spec.method, spec.access, || spec.is_built_in())
}

#[inline]
pub(crate) fn changes(
    name: &str,
    method: Method,
    access: Access,
    is_built_in: impl FnOnce() -> bool,
) -> bool {
    access != Access::Read
        && (method != Method::Get || !is_built_in() || SENSITIVE_READS.contains(&name))
}

/// Returns true if a request was refused for lack of credentials or rights.
pub fn is_denial(error: &OperationError) -> bool {
    matches!(error.status(), 401 | 403)
}
