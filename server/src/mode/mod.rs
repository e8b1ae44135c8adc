//! Routes each request to the real cluster, or to the simulated one beside it.
//!
//! This service is between the access rules and the routes, so that the access rules apply to
//! requests for simulated nodes, too. Requests about this program itself always go to the real
//! node.

mod asked;
mod places;
mod relay;
mod simulated;
mod whereabouts;

use std::{
    convert::Infallible,
    fmt,
    sync::Arc,
    task::{Context, Poll},
};

use arsenal_cluster::{
    node::{Node, NodeRuntime},
    simulation::live::Addressed,
};
use arsenal_core::{
    context::NodeParts,
    error::OperationError,
    headers::MODE,
    http::{Refusal, problem},
    membership::Mode,
};
use axum::{extract::Request, response::Response};
use futures_util::future::{BoxFuture, Either};
use tower_service::Service;

use self::{asked::Asked, simulated::Simulated};

/// A service that routes requests to the real node or to a simulated one.
#[derive(Clone)]
pub(crate) struct ModeSwitch<S> {
    routes: S,
    runtime: Arc<NodeRuntime>,
    parts: Arc<NodeParts>,
    /// The largest body that any operation holds in memory.
    body_bytes_max: usize,
    /// True if the endpoint for MCP is served. Each of its tools chooses the cluster itself.
    has_tools: bool,
}

impl<S> ModeSwitch<S> {
    pub(crate) fn new(routes: S, node: &Node) -> Self {
        let operations = node.parts().registry.operations().iter();
        let body_bytes_max = operations.map(|spec| spec.buffered_bytes_max()).max().unwrap_or(0);
        let runtime = Arc::clone(node.runtime());
        let parts = Arc::clone(node.parts());
        let has_tools = arsenal_mcp::is_served(&parts.registry);
        Self { routes, runtime, parts, body_bytes_max, has_tools }
    }

    /// Returns the cluster that a request addresses.
    fn addressed(&self, request: &Request) -> Result<Addressed, OperationError> {
        let addressed = self.runtime.simulations().addressed();
        Ok(match Asked::of(request.headers())? {
            Asked::Simulated { .. }
                if !request.method().is_safe()
                    && places::is_shared(request.uri().path(), &self.parts.registry) =>
            {
                let error = OperationError::conflict(
                    "a simulated cluster has no tokens of its own, and knows no other clusters",
                );
                return Err(error.suggest("ask the real cluster"));
            }
            Asked::Nothing => addressed,
            Asked::Cluster => Addressed { mode: Mode::Cluster, entry: None },
            Asked::Simulated { entry } => {
                Addressed { mode: Mode::Simulated, entry: entry.or(addressed.entry) }
            }
        })
    }
}

type Outcome = Result<Response, Infallible>;

impl<S> Service<Request> for ModeSwitch<S>
where
    S: Service<Request, Response = Response, Error = Infallible>,
{
    type Response = Response;
    type Error = Infallible;
    type Future = Either<S::Future, Either<Refusal, BoxFuture<'static, Outcome>>>;

    fn poll_ready(&mut self, context: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
        self.routes.poll_ready(context)
    }

    fn call(&mut self, mut request: Request) -> Self::Future {
        // Fast path: most requests do not have the header, and no simulated cluster is addressed.
        let is_plain = !request.headers().contains_key(MODE);
        if is_plain && !self.runtime.simulations().is_simulated() {
            return Either::Left(self.routes.call(request));
        }
        if self.has_tools && request.uri().path() == arsenal_mcp::PATH {
            return Either::Left(self.routes.call(request));
        }
        let addressed = match self.addressed(&request) {
            Ok(addressed) => addressed,
            Err(error) => {
                let response = problem(&error, request.headers());
                return Either::Right(Either::Left(Refusal::new(request, response)));
            }
        };
        request.headers_mut().remove(MODE);
        let path = request.uri().path();
        if addressed.mode == Mode::Cluster
            || places::stays_here(path)
            || places::is_shared(path, &self.parts.registry)
        {
            return Either::Left(self.routes.call(request));
        }
        let simulated = Simulated {
            runtime: Arc::clone(&self.runtime),
            parts: Arc::clone(&self.parts),
            entry: addressed.entry,
            body_bytes_max: self.body_bytes_max,
        };
        let answer = async move { Ok(simulated.answer(request).await) };
        Either::Right(Either::Right(Box::pin(answer)))
    }
}

impl<S> fmt::Debug for ModeSwitch<S> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter
            .debug_struct("ModeSwitch")
            .field("node", self.runtime.me())
            .finish_non_exhaustive()
    }
}
