//! The two places in a server at which requests leave for other programs. Both lie behind the server's access rules.

use std::{
    convert::Infallible,
    sync::Arc,
    task::{Context, Poll},
};

use arsenal_core::{
    context::NodeParts,
    error::{OperationError, Violation, ViolationPlace},
    headers::CLUSTER,
};
use axum::{extract::Request, response::Response};
use futures_util::{
    FutureExt as _,
    future::{BoxFuture, Either},
};
use http::HeaderMap;
use tower_service::Service;

use crate::{
    fleet::Fleet,
    forwarding::{caller_of, refusal},
    reader::require_credentials,
    relay::relay,
    remote::RemoteCluster,
};

/// A service that forwards some requests to other programs, and leaves the other requests to the local routes.
#[derive(Clone, Debug)]
pub struct Detour<S> {
    routes: S,
    node: Arc<NodeParts>,
    kind: DetourKind,
}

/// The programs to which a [`Detour`] forwards requests.
#[derive(Clone, Copy, Debug)]
enum DetourKind {
    Clusters,
    Nodes,
}

/// The decision about one request.
enum Routing {
    /// The local routes answer the request.
    Local(Request),
    /// Another program answers the request, or the request is refused.
    Forwarded(BoxFuture<'static, Response>),
}

/// Wraps routes in a service that relays the requests with the header `Arsenal-Cluster`.
pub fn to_clusters<S>(routes: S, node: &Arc<NodeParts>) -> Detour<S> {
    Detour { routes, node: Arc::clone(node), kind: DetourKind::Clusters }
}

/// Wraps routes in a service that forwards the requests for operations which only other nodes have.
pub fn to_nodes<S>(routes: S, node: &Arc<NodeParts>) -> Detour<S> {
    Detour { routes, node: Arc::clone(node), kind: DetourKind::Nodes }
}

impl<S: Service<Request, Response = Response, Error = Infallible>> Service<Request> for Detour<S> {
    type Response = Response;
    type Error = Infallible;
    type Future = Either<S::Future, BoxFuture<'static, Result<Response, Infallible>>>;

    fn poll_ready(&mut self, context: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
        self.routes.poll_ready(context)
    }

    #[inline]
    fn call(&mut self, request: Request) -> Self::Future {
        // Every request passes here, so the usual case costs only this check and allocates nothing.
        let may_leave = match self.kind {
            DetourKind::Clusters => request.headers().contains_key(CLUSTER),
            // The offers say how the other nodes' operations differ from this node's; `None` while all are alike.
            DetourKind::Nodes => self.node.offers().is_some(),
        };
        if !may_leave {
            return Either::Left(self.routes.call(request));
        }
        match route(&self.node, self.kind, request) {
            Routing::Local(request) => Either::Left(self.routes.call(request)),
            Routing::Forwarded(response) => Either::Right(response.map(Ok).boxed()),
        }
    }
}

/// Decides who answers a request.
#[cold]
fn route(node: &Arc<NodeParts>, kind: DetourKind, request: Request) -> Routing {
    // The MCP endpoint stays local. Each of its tools makes a request of its own, which passes this layer again.
    if request.uri().path() == "/mcp" {
        return Routing::Local(request);
    }
    let Some(fleet) = node.services.get::<Arc<Fleet>>() else { return Routing::Local(request) };
    match kind {
        DetourKind::Clusters => route_by_cluster(node, fleet, request),
        DetourKind::Nodes => route_by_operation(node, fleet, request),
    }
}

/// Relays a request to the cluster that its header names, unless that is the cluster of this node.
fn route_by_cluster(node: &Arc<NodeParts>, fleet: &Fleet, mut request: Request) -> Routing {
    match named_cluster(fleet, request.headers()) {
        Ok(Some(cluster)) => Routing::Forwarded(relay(Arc::clone(node), cluster, request).boxed()),
        Ok(None) => {
            request.headers_mut().remove(CLUSTER);
            Routing::Local(request)
        }
        Err(error) => {
            // The error lists the clusters, and some paths are open to everybody. So an anonymous caller gets another error.
            let error = require_credentials(&caller_of(&request)).err().unwrap_or(error);
            Routing::Forwarded(async move { refusal(&error, request).await }.boxed())
        }
    }
}

/// Forwards a request to another node, if only other nodes have its operation.
fn route_by_operation(node: &Arc<NodeParts>, fleet: &Fleet, request: Request) -> Routing {
    let Some(route) = fleet.peers.plan().find(&request) else {
        return Routing::Local(request);
    };
    Routing::Forwarded(Arc::clone(&fleet.peers).forward(Arc::clone(node), route, request).boxed())
}

/// Returns the cluster that the header `Arsenal-Cluster` names; `None` for the cluster of this node.
fn named_cluster(
    fleet: &Fleet,
    headers: &HeaderMap,
) -> Result<Option<Arc<RemoteCluster>>, OperationError> {
    let mut values = headers.get_all(CLUSTER).iter();
    let first = values.next().and_then(|value| value.to_str().ok());
    let is_repeated = values.next().is_some();
    match first {
        // A proxy may have joined repeated headers with commas.
        Some(name) if !is_repeated && !name.contains(',') => fleet.remote(name),
        _ => Err(OperationError::invalid_input([Violation::of(
            ViolationPlace::Header,
            CLUSTER.as_str(),
            "must name one cluster",
        )])),
    }
}
