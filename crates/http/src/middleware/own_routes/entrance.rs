//! The step between the gate and the code of a program: it checks the role for a closed route, provides the context, and
//! turns errors and panics into responses.

use std::{
    convert::Infallible,
    panic::AssertUnwindSafe,
    sync::Arc,
    task::{Context, Poll},
};

use arsenal_core::{
    authorize::authorize_route,
    context::{Invocation, NodeContext},
    error::{ErrorChain, OperationError},
    execution::panic_text,
    headers::{REQUEST_ID, TRACE_PARENT},
    http::{Closing, OperationRoutes, RouteFailure, drain},
    limits::TIMEOUT_DEFAULT,
    principal::{Principal, Role},
    request_id::RequestId,
    spec::Access,
    telemetry::TraceContext,
};
use axum::{
    Router,
    body::Body,
    extract::Request,
    response::{IntoResponse as _, Response},
    routing::Route,
};
use futures_util::{FutureExt as _, StreamExt as _, future::BoxFuture};
use http::{
    HeaderMap, HeaderValue, StatusCode,
    header::{CONTENT_ENCODING, CONTENT_LENGTH, CONTENT_TYPE, UPGRADE, WWW_AUTHENTICATE},
};
use tokio::time::Instant;
use tower::{Layer, ServiceExt as _};
use tower_service::Service;

use super::paced_body::PacedBody;

/// Response extension: a closed route has refused the caller. The gate records that in the audit.
#[derive(Clone, Debug)]
pub(in crate::middleware) struct Refused(pub(in crate::middleware) Arc<OperationError>);

/// Response extension: a route has answered, and not a fallback. So a 404 does not mean that the path has no route.
#[derive(Clone, Copy, Debug)]
pub(in crate::middleware) struct Routed;

/// The kind of route behind an entrance.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Behind {
    ClosedRoute,
    PublicRoute,
    /// An operation checks its caller and the pace of its body itself.
    Operation,
}

/// The entrance to one kind of routes.
pub(super) struct Entrance {
    /// Has the node, and the shape of its errors.
    pub(super) operations: OperationRoutes,
    pub(super) behind: Behind,
}

impl Entrance {
    /// Puts the entrance before each of the routes, and before their fallback.
    pub(super) fn before(self, mut routes: Router) -> Router {
        if self.behind != Behind::Operation && routes.has_routes() {
            routes = routes.route_layer(Step::MarkRouted);
        }
        routes.layer(Step::Enter(Arc::new(self)))
    }

    async fn answer(&self, mut request: Request, route: Route) -> Response {
        decline_upgrade_of_http(request.headers_mut());
        let context = self.context(&mut request);
        if let Err(error) = self.authorize(&request, context.principal()) {
            let mut response = self.operations.refusal(None, &error, request.headers());
            response.extensions_mut().insert(Refused(Arc::new(error)));
            drain(request).await;
            return response;
        }
        if self.behind != Behind::Operation {
            request = request.map(PacedBody::around);
        }
        request.extensions_mut().insert(context.clone());
        let uri = request.uri().clone();
        let headers = request.headers().clone();
        let mut response = match AssertUnwindSafe(route.oneshot(request)).catch_unwind().await {
            Ok(Ok(response)) => response,
            Err(panic) => {
                let reason = format!("a route or a layer has panicked: {}", panic_text(&*panic));
                OperationError::internal().because(reason).into_response()
            }
        };
        if let Some(RouteFailure(error)) = response.extensions_mut().remove() {
            if error.status() >= 500 {
                let request_id = context.request_id().as_str();
                tracing::error!(path = uri.path(), request_id, error = %ErrorChain(&*error), "a route has failed");
            }
            return self.in_own_shape(response, &error, &headers);
        }
        if self.behind == Behind::Operation { response } else { until_closing(response, context) }
    }

    /// Creates the context of a request, and writes its id into the request, from where errors and operations take it.
    fn context(&self, request: &mut Request) -> NodeContext {
        let sender = request.extensions().get::<Principal>();
        let mut caller = sender.cloned().unwrap_or_else(Principal::nobody);
        if self.behind == Behind::PublicRoute
            && !caller.is_authenticated()
            && caller.role() != Role::Nobody
        {
            // A public route treats a reader on this machine as it treats the public, so that it works the same in production.
            caller = Principal::nobody().at(caller.origin());
        }
        let headers = request.headers_mut();
        let given_id =
            headers.get(REQUEST_ID).and_then(|id| RequestId::from_client(id.to_str().ok()?));
        let request_id = given_id.unwrap_or_else(RequestId::new);
        if let Ok(id) = HeaderValue::from_str(request_id.as_str()) {
            headers.insert(REQUEST_ID, id);
        }
        let invocation = Invocation {
            trace: TraceContext::of_request(headers.get(TRACE_PARENT).map(HeaderValue::as_bytes)),
            ..Invocation::new(caller, request_id, Instant::now() + TIMEOUT_DEFAULT)
        };
        NodeContext::new(Arc::clone(self.operations.node()), invocation)
    }

    fn authorize(&self, request: &Request, caller: &Principal) -> Result<(), OperationError> {
        if self.behind != Behind::ClosedRoute {
            return Ok(());
        }
        // Nobody knows what the messages of a WebSocket do.
        let is_read = request.method().is_safe() && !request.headers().contains_key(UPGRADE);
        let access = if is_read { Access::Read } else { Access::Operate };
        let name = format!("{:.20} {:.200}", request.method().as_str(), request.uri().path());
        authorize_route(&name, access, caller)
    }

    /// Replaces the response for an error by one with the request's id and in the shape of the program's errors. The headers
    /// that the handler and the layers have added stay.
    fn in_own_shape(
        &self,
        plain: Response,
        error: &OperationError,
        request: &HeaderMap,
    ) -> Response {
        let mut added = plain.into_parts().0.headers;
        for name in [CONTENT_ENCODING, CONTENT_LENGTH, CONTENT_TYPE, REQUEST_ID] {
            added.remove(name);
        }
        let mut shaped = self.operations.refusal(None, error, request);
        if shaped.status() != StatusCode::UNAUTHORIZED {
            added.remove(WWW_AUTHENTICATE);
        }
        shaped.headers_mut().extend(added);
        shaped
    }
}

/// Removes an offer to go on with HTTP/2 or TLS, which the clients of Java add to ordinary requests. Such a request stays a read.
fn decline_upgrade_of_http(headers: &mut HeaderMap) {
    let is_of_http = |offer: &HeaderValue| offer == "h2c" || offer.as_bytes().starts_with(b"TLS/");
    if headers.get(UPGRADE).is_some_and(is_of_http) {
        headers.remove(UPGRADE);
    }
}

/// Lets a WebSocket or a stream of events end when the program stops, or when the token of its operator ends.
fn until_closing(mut response: Response, context: NodeContext) -> Response {
    let closing = Closing::of(context);
    if response.status() == StatusCode::SWITCHING_PROTOCOLS {
        // The connection is no body, so only the server can cut it.
        response.extensions_mut().insert(closing);
        return response;
    }
    let media_type = response.headers().get(CONTENT_TYPE);
    if !media_type.is_some_and(|value| value.as_bytes().starts_with(b"text/event-stream")) {
        return response;
    }
    let ended = async move { closing.requested().await }.boxed();
    response.map(|body| Body::from_stream(body.into_data_stream().take_until(ended)))
}

/// A layer of Arsenal around a route. Both steps are one type, because axum compiles much code for each type of layer.
#[derive(Clone)]
enum Step {
    Enter(Arc<Entrance>),
    MarkRouted,
}

/// A route behind a [`Step`].
#[derive(Clone)]
struct Stepped {
    step: Step,
    route: Route,
}

impl Layer<Route> for Step {
    type Service = Stepped;

    fn layer(&self, route: Route) -> Stepped {
        Stepped { step: self.clone(), route }
    }
}

impl Service<Request> for Stepped {
    type Response = Response;
    type Error = Infallible;
    type Future = BoxFuture<'static, Result<Response, Infallible>>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, request: Request) -> Self::Future {
        let Self { step, route } = self.clone();
        Box::pin(async move {
            match step {
                Step::Enter(entrance) => Ok(entrance.answer(request, route).await),
                Step::MarkRouted => {
                    let mut response = route.oneshot(request).await?;
                    response.extensions_mut().insert(Routed);
                    Ok(response)
                }
            }
        })
    }
}
