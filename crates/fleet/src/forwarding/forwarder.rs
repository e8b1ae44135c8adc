//! Forwards one request, and records it in the audit of this node.
//!
//! The entry here has the caller and the outcome. The other side writes its own entry, with the same request id and
//! with the arguments.

use std::sync::Arc;

use arsenal_core::{
    audited::Audited,
    context::NodeParts,
    described::DescribedOperation,
    error::OperationError,
    headers::{AUDIT, DRY_RUN, IDEMPOTENCY_REPLAYED, MODE, PARTIAL, REQUEST_ID},
    http::problem,
    membership::Mode,
    principal::Principal,
    request_id::RequestId,
    telemetry::audit::{Elsewhere, Log, Record, is_denial},
};
use axum::{body::to_bytes, extract::Request, response::Response};
use bytes::Bytes;
use http::{HeaderMap, HeaderName, HeaderValue};
use serde_json::Value;

use super::{
    Destination, caller_of, is_change_elsewhere,
    outgoing::{Passage, prepare},
    refusal,
};

/// Maximum number of characters of the other side's error code that the audit keeps.
const CODE_CHARS_MAX: usize = 100;

/// The context of one request on its way to another program.
pub(crate) struct Forwarder {
    pub(crate) node: Arc<NodeParts>,
    pub(crate) caller: Principal,
    /// The id under which the logs and the audits of both sides have the request.
    pub(crate) request_id: RequestId,
    destination: Destination,
}

impl Forwarder {
    /// Takes over a request, and gives the request an id unless it has a valid id already.
    pub(crate) fn new(
        node: Arc<NodeParts>,
        request: &mut Request,
        destination: Destination,
    ) -> Self {
        let caller = caller_of(request);
        let request_id = ensure_request_id(request.headers_mut());
        Self { node, caller, request_id, destination }
    }

    /// Refuses a request that has not left this node. The audit gets denials of access, and attempts at a change.
    pub(crate) async fn refuse(
        &self,
        operation: Option<&DescribedOperation>,
        error: &OperationError,
        request: Request,
    ) -> Response {
        if let Some(queue) = self.node.audit()
            && (is_denial(error) || !request.method().is_safe())
        {
            let record = Record::refusal(self.caller.clone(), request.uri(), error);
            queue.add(self.with_destination(record, operation));
        }
        refusal(error, request).await
    }

    /// Forwards a request that the caller is allowed to make, by means of `send`. A change is audited.
    pub(crate) async fn forward<Sending: Future<Output = Result<Response, OperationError>>>(
        &self,
        operation: &DescribedOperation,
        request: Request,
        send: impl FnOnce(http::Request<Bytes>) -> Sending,
    ) -> Response {
        let uri = request.uri().clone();
        let headers = request.headers().clone();
        let sending = async {
            let passage = Passage {
                operation,
                destination: &self.destination,
                caller: &self.caller,
                registry: &self.node.registry,
            };
            let request = prepare(request, &passage).await?;
            send(request).await
        };
        let Some(queue) = self.node.audit().filter(|_| self.is_change(operation, &headers)) else {
            return sending.await.unwrap_or_else(|error| problem(&error, &headers));
        };

        // If the client disconnects, this future is dropped, and the guard writes the record with this outcome.
        let record = Record::new(Log::Changes, self.caller.clone(), uri, "cancelled".into());
        let mut record = self.with_destination(record, Some(operation));
        let mut guard = Audited { queue, record: Some(record.clone()) };
        // With `--audit strict`, the audit must have written an entry before anything changes.
        let announced = if queue.is_strict() { guard.announce().await } else { Ok(()) };
        let sent = match announced {
            Ok(()) => sending.await,
            Err(unwritten) => Err(unwritten),
        };
        let mut response = sent.unwrap_or_else(|error| problem(&error, &headers));

        record.outcome = outcome(operation, &mut response).await.into();
        if response.headers().get(MODE).is_some_and(|mode| mode == Mode::Simulated.as_str()) {
            record.mode = Mode::Simulated;
        }
        // Disarms the guard, which would otherwise add a second record with the outcome `cancelled`.
        guard.record = None;
        if !queue.written(queue.add(record)).await {
            response.headers_mut().insert(AUDIT, HeaderValue::from_static("unwritten"));
        }
        response
    }

    /// Returns true if the audit records a request as a change.
    ///
    /// For another cluster, every request counts but a `GET` that only reads, whatever else that cluster says about its
    /// operation.
    fn is_change(&self, operation: &DescribedOperation, headers: &HeaderMap) -> bool {
        if is_set(headers, &DRY_RUN) {
            return false;
        }
        let is_for_cluster = self.destination.cluster().is_some();
        if is_for_cluster { is_change_elsewhere(operation) } else { operation.is_change() }
    }

    /// Adds the request id, the operation and the other cluster to a record.
    fn with_destination(&self, record: Record, operation: Option<&DescribedOperation>) -> Record {
        let elsewhere = Elsewhere {
            operation: operation.map(|operation| operation.name.clone()),
            cluster: self.destination.cluster().map(str::to_owned),
        };
        Record {
            elsewhere: Some(Box::new(elsewhere)),
            request_id: Some(self.request_id.clone()),
            ..record
        }
    }
}

/// Returns the client's request id or a new id, and sets the header so that the other side uses the same id.
fn ensure_request_id(headers: &mut HeaderMap) -> RequestId {
    let of_client =
        headers.get(REQUEST_ID).and_then(|value| RequestId::from_client(value.to_str().ok()?));
    let id = of_client.unwrap_or_else(RequestId::new);
    if let Ok(value) = HeaderValue::from_str(id.as_str()) {
        headers.insert(REQUEST_ID, value);
    }
    id
}

/// Returns the outcome of a change as the audit names it: a word for a success, or else the code of the problem.
async fn outcome(operation: &DescribedOperation, response: &mut Response) -> String {
    if response.status().is_client_error() || response.status().is_server_error() {
        return problem_code(response).await;
    }
    let word = if is_set(response.headers(), &IDEMPOTENCY_REPLAYED) {
        "replayed"
    } else if is_set(response.headers(), &PARTIAL) {
        "partial"
    } else if operation.is_long {
        "started"
    } else {
        "ok"
    };
    word.to_owned()
}

/// Returns the code in the body of a problem, and leaves the body in the response.
async fn problem_code(response: &mut Response) -> String {
    // No limit is needed: the body of a problem has been read into memory already.
    let body = to_bytes(std::mem::take(response.body_mut()), usize::MAX).await.unwrap_or_default();
    let problem: Value = serde_json::from_slice(&body).unwrap_or_default();
    *response.body_mut() = body.into();
    // An error in the shape of the program's own may have no code.
    let without_code = if response.status().is_server_error() { "internal" } else { "failed" };
    let code = problem.get("code").and_then(Value::as_str).unwrap_or(without_code);
    code.chars().take(CODE_CHARS_MAX).collect()
}

/// Returns true if a header has the value `true`.
fn is_set(headers: &HeaderMap, name: &HeaderName) -> bool {
    headers.get(name).is_some_and(|value| value == "true")
}
