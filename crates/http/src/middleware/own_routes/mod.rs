//! The axum routes and the tower layers that a program has beside its operations.
//!
//! A request passes the gate, then its [`Entrance`], then the program's layers. The entrance of a closed route refuses
//! outsiders, so no layer, such as a cache, can answer them in the place of that route.

mod entrance;
mod paced_body;
mod paths;

use std::{
    convert::Infallible,
    fmt,
    panic::{AssertUnwindSafe, catch_unwind},
    sync::Arc,
};

use arsenal_core::{context::NodeParts, execution::panic_text, http::OperationRoutes};
use axum::{Router, extract::Request, response::IntoResponse, routing::Route};
use tower::Layer;
use tower_service::Service;

use self::entrance::{Behind, Entrance};
pub(super) use self::{
    entrance::{Refused, Routed},
    paths::paths_of,
};

/// A layer of tower that axum's `Router::layer` takes, too.
#[diagnostic::on_unimplemented(
    message = "`{Self}` cannot be a layer of a program",
    label = "axum's `Router::layer` does not take it",
    note = "a layer that can fail, as the timeout of tower does, needs axum's `HandleErrorLayer` around it"
)]
pub trait HttpLayer: Send + Sync + 'static {
    /// Puts the layer around each of the routes.
    #[doc(hidden)]
    fn around(&self, routes: Router) -> Router;
}

impl<L> HttpLayer for L
where
    L: Layer<Route> + Clone + Send + Sync + 'static,
    L::Service: Service<Request> + Clone + Send + Sync + 'static,
    <L::Service as Service<Request>>::Response: IntoResponse + 'static,
    <L::Service as Service<Request>>::Error: Into<Infallible> + 'static,
    <L::Service as Service<Request>>::Future: Send + 'static,
{
    fn around(&self, routes: Router) -> Router {
        routes.layer(self.clone())
    }
}

/// The routes and the layers of a program.
#[derive(Clone, Default)]
pub struct OwnRoutes {
    /// The routes that need a token of Arsenal.
    pub closed: Vec<Router>,
    /// The routes that anybody may request.
    pub public: Vec<Router>,
    /// The layers, from the innermost to the outermost.
    pub layers: Vec<Arc<dyn HttpLayer>>,
}

impl OwnRoutes {
    /// Returns true if the program has any route. Then `/` may be its own.
    pub fn has_routes(&self) -> bool {
        !self.closed.is_empty() || !self.public.is_empty()
    }

    /// Returns all routes as one router, each inside of the layers and behind its entrance; `None` if there are no routes.
    ///
    /// # Errors
    ///
    /// Returns the reason if two routes have the same method and path, or if there are two fallbacks.
    pub fn router(&self, node: &Arc<NodeParts>) -> Result<Option<Router>, String> {
        if !self.has_routes() {
            return Ok(None);
        }
        let closed = self.wrap(merged(self.closed.clone())?, node, Behind::ClosedRoute);
        let public = self.wrap(merged(self.public.clone())?, node, Behind::PublicRoute);
        // Of two default fallbacks the later one stays. It must be the public one, so that an unknown path is a 404.
        merged(vec![closed, public]).map(Some)
    }

    /// Returns the routes of operations inside of the layers.
    pub fn around_operations(&self, operations: Router, node: &Arc<NodeParts>) -> Router {
        if self.layers.is_empty() {
            return operations;
        }
        self.wrap(operations, node, Behind::Operation)
    }

    /// Returns the routes together with those of operations and of Arsenal, for a program with a server of its own.
    ///
    /// # Errors
    ///
    /// As [`Self::router`], also if one of `others` has the method and the path of a route.
    pub fn beside(&self, others: Router, node: &Arc<NodeParts>) -> Result<Router, String> {
        match self.router(node)? {
            Some(own) => merged(vec![own, others]),
            None => Ok(others),
        }
    }

    fn wrap(&self, routes: Router, node: &Arc<NodeParts>, behind: Behind) -> Router {
        let layered = self.layers.iter().fold(routes, |routes, layer| layer.around(routes));
        let entrance = Entrance { operations: OperationRoutes::new(Arc::clone(node)), behind };
        // Without `with_state`, axum would create the services of the layers anew for each request.
        entrance.before(layered).with_state(())
    }
}

/// Merges routers. axum reports a conflict only by a panic.
fn merged(routers: Vec<Router>) -> Result<Router, String> {
    let merge = || routers.into_iter().fold(Router::new(), Router::merge);
    catch_unwind(AssertUnwindSafe(merge))
        .map_err(|panic| format!("the routes cannot be served together: {}", panic_text(&*panic)))
}

impl fmt::Debug for OwnRoutes {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("OwnRoutes").finish_non_exhaustive()
    }
}
