//! A shorter way from a request to its operation, for a server that has no layers of a program around its
//! routes.
//!
//! axum's router boxes and clones the service, and decodes the path. Operations need none of that, so
//! [`Direct`] looks them up itself, and leaves only the other requests to the router.

use std::{
    convert::Infallible,
    fmt,
    pin::Pin,
    sync::Arc,
    task::{Context, Poll},
};

use axum::{Router, extract::Request, response::Response, routing::future::RouteFuture};
use tower_service::Service;

use super::{
    json::method,
    respond::Surface,
    router::{affixed_patterns, router, templates},
    service::{OperationService, Running, caller_of},
};
use crate::{context::NodeParts, path_template, principal::Principal, spec::Versions};

/// A service that answers as [`router`] does when it is merged with other routes, but finds operations sooner.
#[derive(Clone)]
pub struct Direct(Arc<Routes>);

/// The two tables in which a request is looked up.
struct Routes {
    /// The operations without versions, by path. A path has one service for each method.
    operations: matchit::Router<Vec<OperationService>>,
    /// All routes, for the requests that `operations` does not take: other paths and methods, `HEAD`, and versions.
    fallback: Router,
}

impl Direct {
    /// Serves the operations of a node, and `others`, whose paths begin with a fixed segment that no
    /// operation begins with.
    pub fn new(node: Arc<NodeParts>, others: Router) -> Self {
        let surface = Arc::new(Surface::new(Arc::clone(&node)));
        let mut operations = matchit::Router::new();
        let templates = templates(surface.registry().operations());
        let affixed = affixed_patterns(&templates);
        // A capture at the beginning would also match the paths of `others`.
        let begins_fixed = |template: &str| !template.starts_with("/{");
        for pattern in affixed.iter().filter(|pattern| begins_fixed(pattern)) {
            // Without services, such a path is left to the router, and does not match a less specific template here.
            operations.insert(pattern, Vec::new()).expect("the registry has checked it");
        }
        for (template, specs) in templates {
            if !begins_fixed(template)
                || affixed.iter().any(|pattern| *pattern == path_template::router_pattern(template))
            {
                continue;
            }
            let unversioned = specs.into_iter().filter(|spec| spec.versions == Versions::default());
            let services =
                unversioned.map(|spec| OperationService::new(Arc::clone(&surface), spec, template));
            operations.insert(template, services.collect()).expect("the registry has checked it");
        }
        let fallback = others.merge(router(node)).with_state(());
        Self(Arc::new(Routes { operations, fallback }))
    }

    /// Returns the operation that a request is for; `None` if the request is left to the router.
    pub fn operation_of(&self, request: &Request) -> Option<DirectOperation<'_>> {
        let services = self.0.operations.at(request.uri().path()).ok()?.value;
        let service = services.iter().find(|service| method(service.method()) == request.method());
        service.map(DirectOperation)
    }
}

/// An operation that [`Direct`] has found.
pub struct DirectOperation<'a>(&'a OperationService);

impl DirectOperation<'_> {
    /// Answers a request of this caller. Its extensions need not name the caller.
    #[inline]
    pub fn answer(self, caller: Principal, request: Request) -> Answering {
        Answering(Route::Operation(self.0.answer(caller, request)))
    }
}

impl Service<Request> for Direct {
    type Response = Response;
    type Error = Infallible;
    type Future = Answering;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, request: Request) -> Answering {
        match self.operation_of(&request) {
            Some(operation) => operation.answer(caller_of(&request), request),
            None => Answering(Route::Router(Box::pin(self.0.fallback.clone().call(request)))),
        }
    }
}

/// The future of a request to [`Direct`].
pub struct Answering(Route);

/// The future of the route that took a request.
#[expect(
    clippy::large_enum_variant,
    reason = "the large variant is the usual one, and must not allocate"
)]
enum Route {
    Operation(Running),
    Router(Pin<Box<RouteFuture<Infallible>>>),
}

impl Future for Answering {
    type Output = Result<Response, Infallible>;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        match &mut self.0 {
            Route::Operation(running) => Pin::new(running).poll(context),
            Route::Router(routed) => routed.as_mut().poll(context),
        }
    }
}

impl fmt::Debug for Direct {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Direct").finish_non_exhaustive()
    }
}

impl fmt::Debug for DirectOperation<'_> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("DirectOperation").finish_non_exhaustive()
    }
}

impl fmt::Debug for Answering {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Answering").finish_non_exhaustive()
    }
}
