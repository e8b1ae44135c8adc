//! A shorter way from a request to its operation, for a server that has no layers of a program around
//! its routes. axum's router boxes and clones the service, and decodes the path, which operations do
//! not need.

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
    router::{router, templates},
    service::{OperationService, Running},
};
use crate::{context::NodeParts, spec::Versions};

/// Serves the same as [`router`] merged with other routes.
#[derive(Clone)]
pub struct Direct(Arc<Routes>);

struct Routes {
    operations: matchit::Router<Vec<OperationService>>,
    /// Takes whatever is not the plain case: other paths and methods, `HEAD`, and versions.
    all: Router,
}

impl Direct {
    /// Serves the operations of a node, and `others`, whose paths begin with a fixed segment that no
    /// operation begins with.
    pub fn new(node: Arc<NodeParts>, others: Router) -> Self {
        let surface = Arc::new(Surface::new(Arc::clone(&node)));
        let mut operations = matchit::Router::new();
        let templates = templates(surface.registry().operations()).into_iter();
        // A capture at the beginning would also match the other routes.
        for (template, specs) in templates.filter(|(template, _)| !template.starts_with("/{")) {
            let plain = specs.into_iter().filter(|spec| spec.versions == Versions::default());
            let services =
                plain.map(|it| OperationService::new(Arc::clone(&surface), it, template));
            operations.insert(template, services.collect()).expect("the registry has checked it");
        }
        Self(Arc::new(Routes { operations, all: others.merge(router(node)).with_state(()) }))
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
        let found = self.0.operations.at(request.uri().path()).ok().map(|found| found.value);
        let mut services = found.into_iter().flatten();
        Answering(match services.find(|service| method(service.method()) == request.method()) {
            Some(service) => Way::Operation(service.answer(request)),
            None => Way::Router(Box::pin(self.0.all.clone().call(request))),
        })
    }
}

/// The future of a request to [`Direct`].
pub struct Answering(Way);

#[expect(clippy::large_enum_variant, reason = "the large one is the usual one")]
enum Way {
    Operation(Running),
    Router(Pin<Box<RouteFuture<Infallible>>>),
}

impl Future for Answering {
    type Output = Result<Response, Infallible>;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        match &mut self.0 {
            Way::Operation(running) => Pin::new(running).poll(context),
            Way::Router(routed) => routed.as_mut().poll(context),
        }
    }
}

impl fmt::Debug for Direct {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Direct").finish_non_exhaustive()
    }
}

impl fmt::Debug for Answering {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Answering").finish_non_exhaustive()
    }
}
