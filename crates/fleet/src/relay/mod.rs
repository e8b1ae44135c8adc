//! Relays a request with the header `Arsenal-Cluster` to that cluster, and its answer back.
//!
//! Only operations that the other cluster documents are relayed: without their names and roles, the local access rules
//! could not be applied. A read may go to several servers of the cluster; a change goes to one server, once.
//!
//! The operations of a cluster are its *catalogue*, which this node caches. The `predicate` of an error is the rest of a
//! sentence that begins with the name of the cluster.

mod documents;
mod outgoing;
mod rules;

use std::{sync::Arc, time::Duration};

use arsenal_core::{
    authorize::{hidden_member_of, without_member},
    context::NodeParts,
    described::DescribedOperation,
    error::{OperationError, Problem, Violation, ViolationPlace},
    headers::{
        API_VERSION, AUDIT, CLUSTER, DEPRECATION, IDEMPOTENCY_REPLAYED, MODE, NODE, PARTIAL,
        REQUEST_ID, RETRY_AFTER, STALE, SUNSET,
    },
};
use axum::{body::Body, extract::Request, response::Response};
use bytes::Bytes;
use http::{
    HeaderName, HeaderValue, StatusCode,
    header::{CACHE_CONTROL, CONTENT_TYPE, LOCATION},
    request, response,
};
use tokio::time::timeout;

use self::{
    documents::serve_document,
    outgoing::{bind_to_operation, scope_idempotency_key},
};
use crate::{
    forwarding::{
        Destination, Forwarder, Route, answer_timeout, is_change_elsewhere, is_stream,
        run_location, stream_body,
    },
    reader::require_credentials,
    remote::{
        ANSWER_BYTES_MAX, ConfirmedCatalogue, OpenResponse, RemoteCatalogue, RemoteCluster,
        RemoteError, RemoteErrorKind, ServerIndex,
    },
};

/// The time for which reads rely on the cached operations of a cluster.
const CATALOGUE_AGE_MAX: Duration = Duration::from_secs(5);

/// The time in which a cluster has to send or confirm its operations. Even with the margin of [`answer_timeout`], it is
/// shorter than what clients usually wait.
const CATALOGUE_TIMEOUT: Duration = Duration::from_secs(2);

/// The headers of the other cluster's response that reach the client unchanged.
const RETURNED_HEADERS: [HeaderName; 9] =
    [AUDIT, DEPRECATION, IDEMPOTENCY_REPLAYED, MODE, NODE, PARTIAL, RETRY_AFTER, STALE, SUNSET];

/// Relays a request to a cluster, and returns the response for the client.
pub(crate) async fn relay(
    node: Arc<NodeParts>,
    cluster: Arc<RemoteCluster>,
    mut request: Request,
) -> Response {
    let forwarder = Forwarder::new(node, &mut request, Destination::Cluster(cluster.name.clone()));
    let relay = Relay { cluster, forwarder };
    let mut response = relay.answer(request).await;
    let cluster = relay.cluster.name.as_str();
    let request_id = &relay.forwarder.request_id;
    if response.status().is_server_error() {
        let status = response.status().as_u16();
        tracing::warn!(cluster, status, %request_id, "a relayed request has failed");
    }
    // No cache may keep the response, because the same address has other answers for other clusters.
    let own_headers =
        [(CLUSTER, cluster), (REQUEST_ID, request_id.as_str()), (CACHE_CONTROL, "no-store")];
    for (name, text) in own_headers {
        if let Ok(value) = HeaderValue::from_str(text) {
            response.headers_mut().insert(name, value);
        }
    }
    response
}

/// The context of one relayed request.
struct Relay {
    cluster: Arc<RemoteCluster>,
    forwarder: Forwarder,
}

/// The operations of the cluster, and the way in which one request reaches the cluster.
struct RelayPlan {
    catalogue: Arc<RemoteCatalogue>,
    delivery: Delivery,
}

/// The way in which a request reaches a cluster.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Delivery {
    /// A read, which is sent to further servers if the first one fails.
    WithFailover,
    /// A change, which is sent once, to this server.
    Once(ServerIndex),
}

impl Relay {
    /// Finds the operation of a request, applies the access rules, and forwards the request.
    async fn answer(&self, request: Request) -> Response {
        let Self { cluster, forwarder } = self;
        let (head, body) = request.into_parts();
        let plan = self.plan_in_time(&head).await;
        let request = Request::from_parts(head, body);
        let plan = match plan {
            Ok(plan) => plan,
            Err(error) => return forwarder.refuse(None, &error, request).await,
        };
        if let Some(document) = serve_document(&plan.catalogue, &forwarder.node.registry, &request)
        {
            return document;
        }
        let Some(route) = plan.catalogue.routes.find(request.method(), request.uri().path()) else {
            let predicate = format!(
                "has no operation at `{} {:.200}`; only operations that its version documents are relayed",
                request.method(),
                request.uri().path()
            );
            let error = cluster.error(RemoteError::new(RemoteErrorKind::NotInCluster, predicate));
            return forwarder.refuse(None, &error, request).await;
        };
        let operation = &route.value;
        if let Err(error) = rules::admit(operation, &forwarder.caller, cluster) {
            return forwarder.refuse(Some(operation), &error, request).await;
        }
        forwarder.forward(operation, request, |request| self.send(&plan, route, request)).await
    }

    /// Makes the plan for a request within [`CATALOGUE_TIMEOUT`].
    async fn plan_in_time(&self, head: &request::Parts) -> Result<RelayPlan, OperationError> {
        let limit = answer_timeout(CATALOGUE_TIMEOUT, &head.headers);
        timeout(limit, self.plan(head)).await.unwrap_or_else(|_elapsed| {
            let predicate = "does not answer; the request was not sent";
            Err(self.cluster.error(RemoteError::new(RemoteErrorKind::Unreachable, predicate)))
        })
    }

    /// Gets the operations of the cluster, and decides how a request is delivered.
    async fn plan(&self, head: &request::Parts) -> Result<RelayPlan, OperationError> {
        require_credentials(&self.forwarder.caller)?;
        if head.headers.contains_key(API_VERSION) {
            return Err(OperationError::invalid_input([Violation::of(
                ViolationPlace::Header,
                API_VERSION.as_str(),
                "is not relayed: this node knows only the current API version of another cluster",
            )]));
        }
        let cached = self.cluster.catalogue(CATALOGUE_AGE_MAX).await?;
        let route = cached.routes.find(&head.method, head.uri.path());
        if route.is_some_and(|route| !is_change_elsewhere(&route.value)) {
            return Ok(RelayPlan { catalogue: cached, delivery: Delivery::WithFailover });
        }
        // An unknown route may have been added since the catalogue was cached. And a change must not reach another
        // cluster that has taken the address: the name in its answer would come too late. So the change goes to the
        // server that proves its name now.
        let ConfirmedCatalogue { catalogue, server } = self.cluster.confirm_catalogue().await?;
        let delivery = match catalogue.routes.find(&head.method, head.uri.path()) {
            Some(route) if is_change_elsewhere(&route.value) => Delivery::Once(server),
            _ => Delivery::WithFailover,
        };
        Ok(RelayPlan { catalogue, delivery })
    }

    /// Sends a request that has been admitted, within the time limit of its operation.
    async fn send(
        &self,
        plan: &RelayPlan,
        route: &Route<Arc<DescribedOperation>>,
        mut request: http::Request<Bytes>,
    ) -> Result<Response, OperationError> {
        let operation = &route.value;
        // The cluster must run the very operation for which the caller was checked.
        bind_to_operation(&mut request, &plan.catalogue, &route.template, operation)?;
        // The cluster sees one token for all callers, so equal keys of two callers must be told apart here.
        scope_idempotency_key(request.headers_mut(), &self.forwarder.caller);
        let limit = answer_timeout(operation.timeout, request.headers());
        let error = match timeout(limit, self.exchange(operation, plan.delivery, &request)).await {
            Ok(Ok(response)) => return Ok(response),
            Ok(Err(error)) => error,
            Err(_elapsed) => self.cluster.error(RemoteError::timed_out()),
        };
        let may_have_run = RemoteErrorKind::Unanswered.matches(&error)
            || RemoteErrorKind::Unreadable.matches(&error);
        if may_have_run && plan.delivery != Delivery::WithFailover {
            return Err(
                error.suggest("the operation may have run; check its effect before you repeat it")
            );
        }
        Err(error)
    }

    /// Delivers a request, and turns the answer of the cluster into the response for the client.
    async fn exchange(
        &self,
        operation: &DescribedOperation,
        delivery: Delivery,
        request: &http::Request<Bytes>,
    ) -> Result<Response, OperationError> {
        let Self { cluster, forwarder } = self;
        let open = match delivery {
            Delivery::WithFailover => cluster.send_with_failover(request).await?,
            Delivery::Once(server) => cluster.send_to(server, request).await?,
        };
        let mut head = response_head(&open);
        // Any other address would be one of that cluster.
        if operation.is_long
            && let Some(location) = run_location(request.uri().path(), open.response.headers())
        {
            head.headers.insert(LOCATION, location);
        }
        if is_stream(&head.headers) && operation.is_stream {
            // A stream lasts long, and is refused if it would leave too little room for ordinary requests.
            cluster.admit_stream()?;
            // Keeps nginx in front of this node from holding events back.
            head.headers.insert("x-accel-buffering", HeaderValue::from_static("no"));
            let events = Arc::clone(cluster).read_events(open);
            return Ok(Response::from_parts(head, stream_body(forwarder, events)));
        }
        let mut body = cluster.read_body(open, ANSWER_BYTES_MAX).await?;
        if head.status == StatusCode::FORBIDDEN
            && let Some(error) = self.explain_refusal(&body)
        {
            return Err(error);
        }
        // The cluster has answered for the role of the token, which may see more than the local caller.
        if let Some(member) = hidden_member_of(&operation.name, &forwarder.caller) {
            body = without_member(&body, member)
                .map_err(|_broken| cluster.error(RemoteError::unreadable("broken JSON")))?;
        }
        Ok(Response::from_parts(head, Body::from(body)))
    }

    /// Adds a hint to a plain `forbidden` of the cluster. Callers would otherwise look for the cause in their own rights.
    fn explain_refusal(&self, body: &[u8]) -> Option<OperationError> {
        let problem: Problem = serde_json::from_slice(body).ok()?;
        if problem.code != "forbidden" || problem.suggestion.is_some() {
            return None;
        }
        Some(OperationError::from(problem).suggest(format!(
            "cluster `{0}` has refused the request; check the rights of the token in `clusters.{0}.token-file`",
            self.cluster.name
        )))
    }
}

/// Returns the status of a cluster's response, with the headers that the client gets. Any other header, such as a
/// cookie, would act in the name of this server.
fn response_head(open: &OpenResponse) -> response::Parts {
    let (mut head, ()) = http::Response::new(()).into_parts();
    head.status = open.response.status();
    let received = open.response.headers();
    for name in RETURNED_HEADERS {
        if let Some(value) = received.get(&name) {
            head.headers.insert(name, value.clone());
        }
    }
    if let Some(media_type) = open.media_type() {
        head.headers.insert(CONTENT_TYPE, media_type);
    }
    head
}
