//! The steps that every forwarded request takes, whether it goes to another cluster or to another node.
//!
//! [`Forwarder`] gives a request its id, reads its body, drops the headers that must not travel, and audits it.
//!
//! A *long operation* continues after its first answer. Each execution is a *run*, which clients follow by its id.

mod events;
mod forwarder;
mod outgoing;
mod routes;

use std::time::Duration;

use arsenal_core::{
    answer::RUNS_PATH,
    described::DescribedOperation,
    effect::Effect,
    error::OperationError,
    headers::DEADLINE_MS,
    http::{drain, problem, relative},
    principal::Principal,
    spec::Method,
};
use axum::{extract::Request, response::Response};
use http::{HeaderMap, HeaderValue, header::LOCATION};

pub(crate) use self::{
    events::{is_stream, stream_body},
    forwarder::Forwarder,
    routes::{Route, RouteTable, pin_to_template},
};

/// The time that an answer may take beyond the limit of its operation. Within it, the other side's own report of a
/// timeout arrives, which says more than a timeout here.
const TIMEOUT_MARGIN: Duration = Duration::from_millis(500);

/// The receiver of a forwarded request.
pub(crate) enum Destination {
    /// Another node of this cluster, which identifies the program's own callers by their credentials.
    Node,
    /// The other cluster with this name, which must not learn the caller's credentials.
    Cluster(String),
}

impl Destination {
    /// Returns the name of the other cluster; `None` for a node.
    fn cluster(&self) -> Option<&str> {
        match self {
            Self::Node => None,
            Self::Cluster(name) => Some(name),
        }
    }
}

/// Returns true if a request for an operation of another cluster counts as a change: it needs the setting `changes`, is
/// audited, and must not be sent twice.
pub(crate) fn is_change_elsewhere(operation: &DescribedOperation) -> bool {
    operation.method != Method::Get || operation.effect() != Effect::Reads || operation.is_change()
}

/// Returns the caller that the server has authenticated, or a caller without any rights.
pub(crate) fn caller_of(request: &Request) -> Principal {
    request.extensions().get().cloned().unwrap_or_else(Principal::nobody)
}

/// Returns the problem for a request whose body has not been read, and discards that body.
pub(crate) async fn refusal(error: &OperationError, request: Request) -> Response {
    let response = problem(error, request.headers());
    drain(request).await;
    response
}

/// Returns the time to wait for an answer: `limit` or the client's shorter deadline, plus [`TIMEOUT_MARGIN`].
pub(crate) fn answer_timeout(limit: Duration, request_headers: &HeaderMap) -> Duration {
    let deadline_ms =
        request_headers.get(DEADLINE_MS).and_then(|value| value.to_str().ok()?.parse().ok());
    let limit = match deadline_ms {
        Some(deadline_ms) => limit.min(Duration::from_millis(deadline_ms)),
        None => limit,
    };
    limit + TIMEOUT_MARGIN
}

/// Returns the header `Location` for the run of a long operation that a response names.
///
/// Only the id is taken from the response. The address is relative to `path`, the path that the client has called here.
pub(crate) fn run_location(path: &str, response_headers: &HeaderMap) -> Option<HeaderValue> {
    let location = response_headers.get(LOCATION)?.to_str().ok()?;
    let id = location.rsplit('/').next()?;
    relative(path, &format!("{RUNS_PATH}/{id}")).try_into().ok()
}
