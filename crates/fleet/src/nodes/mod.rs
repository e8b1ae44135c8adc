//! Serves the operations that only other nodes of this cluster have.
//!
//! The registry, a node's list of its own operations, stays immutable. A request for an operation that the node lacks
//! is forwarded as a whole to a node that has the operation, and that node treats it like a request of its own clients:
//! it checks the arguments, chooses the targets and gathers their answers. The request travels through a tunnel on the
//! connection between the nodes, because their HTTP addresses need not reach each other.
//!
//! `tracking` learns the programs of the other nodes, `plan` decides which requests are forwarded, `slots` bounds their
//! number, `wire` has the messages of the tunnel, and `serving` is its receiving end.

mod plan;
mod serving;
mod slots;
mod tracking;
mod wire;

use std::sync::{Arc, OnceLock, RwLock, Weak};

use arsenal_core::{
    authorize::authorize_foreign,
    context::NodeParts,
    described::DescribedOperation,
    error::{Code, OperationError},
    headers::OPERATION,
    locks::IgnorePoison as _,
    membership::{CallError, NodeStatus},
    name::NodeName,
    principal::Principal,
    spec::supplement::Audience,
};
use axum::{Router, body::Body, extract::Request, response::Response};
use bytes::Bytes;
use futures_util::{StreamExt as _, TryStreamExt as _, future::join_all};
use http::{HeaderMap, header::LOCATION};
use tokio::{
    sync::{OnceCell, watch},
    time::{Instant, timeout_at},
};

pub(crate) use self::{plan::VersionConflict, serving::TunnelServer};
use self::{
    plan::{ForwardingPlan, PeerOperation},
    slots::Slots,
    wire::{
        CredentialSummary, HeaderList, ProgramFingerprint, RequestHead, TunnelRequest, call_failed,
    },
};
use crate::{
    compare::{Comparison, NodeDescription},
    forwarding::{
        Destination, Forwarder, Route, answer_timeout, is_stream, pin_to_template, run_location,
        stream_body,
    },
};

/// Maximum number of forwarded requests on their way; further requests wait. Each takes one of the 64 streams between
/// two nodes.
const IN_FLIGHT_MAX: usize = 32;

/// Maximum number of forwarded streams of events and downloads; further ones are refused. Together with [`IN_FLIGHT_MAX`], this stays
/// below the 64 streams between two nodes.
const STREAMS_MAX: usize = 24;

/// The part of [`IN_FLIGHT_MAX`] that callers without a role may take, so that operators still get through.
const OUTSIDERS_IN_FLIGHT_MAX: usize = 24;

/// The part of [`STREAMS_MAX`] that callers without a role may take.
const OUTSIDERS_STREAMS_MAX: usize = 18;

/// The other nodes of this cluster, as far as their programs differ from the program of this node.
pub(crate) struct PeerNodes {
    /// The id of the sandbox, a separate tree of processes for tests, if this node runs one.
    own_sandbox: Option<String>,
    /// A short summary of this node's operations, computed when it is first needed.
    own_fingerprint: OnceCell<ProgramFingerprint>,
    /// The router for the requests that other nodes forward to this node; `None` until the node has started.
    ///
    /// The router refers to the node, and the node refers to this struct. So the task in `tracking` owns the router, and
    /// this reference is weak.
    own_router: watch::Sender<Option<Weak<OnceLock<Router>>>>,
    plan: RwLock<Arc<ForwardingPlan>>,
    /// One slot for each request on its way.
    in_flight: Slots,
    /// One slot for each open stream of events, and for each download.
    streams: Slots,
}

impl PeerNodes {
    pub(crate) fn new(own_sandbox: Option<String>) -> Self {
        Self {
            own_sandbox,
            own_fingerprint: OnceCell::new(),
            own_router: watch::Sender::default(),
            plan: RwLock::default(),
            in_flight: Slots::new(IN_FLIGHT_MAX, OUTSIDERS_IN_FLIGHT_MAX),
            streams: Slots::new(STREAMS_MAX, OUTSIDERS_STREAMS_MAX),
        }
    }

    /// Returns the current plan of which requests are forwarded.
    pub(crate) fn plan(&self) -> Arc<ForwardingPlan> {
        Arc::clone(&self.plan.read().ignore_poison())
    }

    /// Checks the caller of a request, and forwards the request to a node that has its operation.
    pub(crate) async fn forward(
        self: Arc<Self>,
        node: Arc<NodeParts>,
        route: Route<PeerOperation>,
        mut request: Request,
    ) -> Response {
        let forwarder = Forwarder::new(node, &mut request, Destination::Node);
        let operation = &route.value.operation;
        if let Err(error) = admit(operation, &forwarder.caller, request.headers()) {
            return forwarder.refuse(Some(operation), &error, request).await;
        }
        forwarder
            .forward(operation, request, |request| self.send(&forwarder, &route, request))
            .await
    }

    /// Sends a request through the tunnel, within the time limit of its operation.
    async fn send(
        &self,
        forwarder: &Forwarder,
        route: &Route<PeerOperation>,
        request: http::Request<Bytes>,
    ) -> Result<Response, OperationError> {
        let operation = &route.value.operation;
        let peer = choose_peer(&forwarder.node, operation).ok_or_else(OperationError::internal)?;
        let head = request_head(&forwarder.caller, route, &request)?;
        let overloaded = || call_failed(peer, CallError::Overloaded);
        let stream_slot = if operation.is_stream || route.value.has_download {
            Some(self.streams.try_take(&forwarder.caller).ok_or_else(overloaded)?)
        } else {
            None
        };
        let deadline = Instant::now() + answer_timeout(operation.timeout, request.headers());
        let _in_flight = timeout_at(deadline, self.in_flight.take(&forwarder.caller))
            .await
            .map_err(|_elapsed| overloaded())?;
        let time_left = deadline.saturating_duration_since(Instant::now());
        let exchange = async {
            let response =
                wire::send(&forwarder.node, peer, &head, request.body(), time_left).await?;
            let (mut head, chunks) = response.into_parts();
            if operation.is_long
                && let Some(location) = run_location(&route.template, &head.headers)
            {
                head.headers.insert(LOCATION, location);
            }
            // The closure owns the slot, so the slot is free again when the stream is dropped.
            let chunks = chunks.inspect(move |_| {
                let _held = &stream_slot;
            });
            let chunks = chunks.boxed();
            let body = if route.value.has_download && head.status.is_success() {
                Body::from_stream(chunks.map_err(|error| error.to_string()))
            } else if is_stream(&head.headers) {
                stream_body(forwarder, chunks)
            } else {
                wire::read_to_end(chunks).await?.into()
            };
            Ok(Response::from_parts(head, body))
        };
        timeout_at(deadline, exchange)
            .await
            .map_err(|_elapsed| call_failed(peer, CallError::TimedOut))?
    }
}

/// Checks that a request may be forwarded to an operation.
fn admit(
    operation: &DescribedOperation,
    caller: &Principal,
    headers: &HeaderMap,
) -> Result<(), OperationError> {
    // A cluster that has relayed the request names the operation for which it has checked its caller. That header is
    // not forwarded, so it is compared here.
    if headers.get(OPERATION).is_some_and(|name| *name != operation.name) {
        let detail = "`Arsenal-Operation` is not the operation of this path";
        return Err(OperationError::new(Code::InvalidInput, detail));
    }
    // Only the node that has the operation can identify the callers of its program. It checks operators, too.
    if operation.audience != Audience::Operators {
        return Ok(());
    }
    authorize_foreign(operation, caller)
}

/// Returns the first node with an operation that is up, or else the first node with the operation.
///
/// The load is not spread: a repeated request has to reach the node that knows its idempotency key.
fn choose_peer<'a>(node: &NodeParts, operation: &'a DescribedOperation) -> Option<&'a NodeName> {
    let view = node.cluster.view();
    let is_up = |name: &&NodeName| {
        view.member(name.as_str()).is_some_and(|member| member.status == NodeStatus::Up)
    };
    operation.nodes.iter().find(is_up).or_else(|| operation.nodes.first())
}

/// Returns the head of a request as it travels, with the path that the operation has on the other node.
fn request_head(
    caller: &Principal,
    route: &Route<PeerOperation>,
    request: &http::Request<Bytes>,
) -> Result<TunnelRequest, OperationError> {
    let mut uri = pin_to_template(&route.template, request.uri())?.to_string();
    let uri_on_peer = uri.split_off(route.value.path_prefix.len());
    let credential = caller
        .credential()
        .map(|credential| CredentialSummary(credential.id.clone(), credential.grant.clone()));
    Ok(TunnelRequest::Http(Box::new(RequestHead {
        method: request.method().to_string(),
        uri: uri_on_peer,
        headers: HeaderList::of(request.headers()),
        caller: caller.clone(),
        credential,
        address: caller.origin().address,
    })))
}

/// Compares the nodes of this cluster. The nodes of sandboxes are left out, because they are meant to differ.
/// `built_in` includes the operations of Arsenal itself.
pub(crate) async fn drift(node: &Arc<NodeParts>, built_in: bool) -> Comparison {
    let view = node.cluster.view();
    let names = view.members.iter().map(|member| member.name.clone());
    let descriptions = names.filter(|name| name.sandbox_host().is_none()).map(|name| async move {
        let description = if name == node.name {
            serving::describe_this_node(node, built_in).await
        } else {
            wire::query(node, &name, &TunnelRequest::Description { built_in }).await
        };
        NodeDescription { node: name, description }
    });
    Comparison::of_nodes(join_all(descriptions).await)
}
