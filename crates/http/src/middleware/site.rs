//! The side of a server that faces the public: open operations, their documents, and routes of the program's own.
//!
//! The gate refuses every request without a token of Arsenal, unless [`Site::destination`] names a place for it. That is a list
//! of what is open, so a route that Arsenal gains later is closed without a change here.

use std::{fmt, sync::Arc};

use arsenal_core::{
    context::NodeParts,
    headers::{CLUSTER, MODE},
    http::{OperationRoute, OperationRoutes, is_open_document},
    registry::{DASHBOARD_PATH, OWN_PATHS},
};
use axum::Router;
use http::{HeaderValue, Method, header::ACCESS_CONTROL_REQUEST_METHOD, request::Parts};

use super::own_routes::paths_of;
use crate::probes::{HEALTH, READINESS};

/// The path of the endpoint for agents.
pub(super) const MCP_PATH: &str = "/mcp";

/// The number of segments of a path that no template without a wildcard is expected to have.
const WILDCARD_DEPTH: usize = 16;

/// What the gate knows about a program, beyond its tokens.
pub struct Site {
    pub(super) operations: OperationRoutes,
    /// The origins of the web pages that may call this server (`--http-origin`).
    pub(super) origins: Vec<HeaderValue>,
    /// The program's routes, which answer every request that is neither for an operation nor for Arsenal.
    pub(super) own_routes: Option<Router>,
    /// The program's layers around the routes behind the gate. Only requests for its operations take this way.
    pub(super) layered_operations: Option<Router>,
}

/// The part of a server that a request is for.
#[derive(Clone, Copy, Debug)]
pub(super) enum Destination {
    /// A route that only operators may use. It is an operation, if one is named.
    Closed(Option<OperationRoute>),
    /// An operation that admits outsiders, or another method of its path.
    Open(OperationRoute),
    /// A document or `/mcp`, which show outsiders only the open operations.
    Shared,
    /// No route of an operation or of Arsenal. The program may have one.
    Unknown,
}

impl Site {
    /// Describes the operations of a node. `origins` may call it from their web pages.
    pub fn new(node: Arc<NodeParts>, origins: Vec<HeaderValue>) -> Self {
        Self {
            operations: OperationRoutes::new(node),
            origins,
            own_routes: None,
            layered_operations: None,
        }
    }

    /// Adds the router of [`OwnRoutes`](super::OwnRoutes), which gets every request that no other route takes. Logs a warning
    /// for each of its routes that no request reaches.
    #[must_use]
    pub fn with_own_routes(self, routes: Router) -> Self {
        for path in paths_of(&routes).iter().filter(|path| self.hides(path)) {
            tracing::warn!(
                "the route `{path}` is never used: an operation or Arsenal has this path, with all its methods"
            );
        }
        Self { own_routes: Some(routes), ..self }
    }

    /// Sends the requests for the program's operations to this router, which leads through the program's layers to the routes
    /// behind the gate.
    #[must_use]
    pub fn with_layered_operations(self, routes: Router) -> Self {
        Self { layered_operations: Some(routes), ..self }
    }

    /// Returns true if the program has routes or layers of its own.
    #[inline]
    pub fn has_own_parts(&self) -> bool {
        self.own_routes.is_some() || self.layered_operations.is_some()
    }

    /// Returns false if the program is for operators only and has nothing of its own, so that the gate need not look at paths.
    #[inline]
    pub(super) fn is_in_use(&self) -> bool {
        self.has_own_parts()
            || self.operations.node().registry.shapes_errors()
            || self.has_open_operations()
    }

    #[inline]
    pub(super) fn has_open_operations(&self) -> bool {
        let node = self.operations.node();
        node.registry.has_open_operations() || node.offers_open_operations()
    }

    /// Returns the part of the server that a request is for.
    pub(super) fn destination(&self, request: &Parts) -> Destination {
        let path = request.uri.path();
        // These headers lead to a simulated cluster, or with this server's token to another cluster.
        if request.headers.contains_key(MODE) || request.headers.contains_key(CLUSTER) {
            return Destination::Closed(None);
        }
        // The router prefers Arsenal's fixed paths to a capture such as `/{*path}`, so they must not pass for that operation.
        if is_arsenals(path) && !self.is_taken_over(path) {
            let is_shared =
                (path == MCP_PATH || is_open_document(path)) && self.has_open_operations();
            return if is_shared { Destination::Shared } else { Destination::Closed(None) };
        }
        let of_method = self.operations.find(&intended_method(request), path);
        match of_method.or_else(|| self.operations.of_any_method(path)) {
            Some(route) if route.admits_outsiders => Destination::Open(route),
            Some(route) => Destination::Closed(Some(route)),
            None => Destination::Unknown,
        }
    }

    /// Returns true if all requests for the template of a route go to an operation or to Arsenal.
    fn hides(&self, template: &str) -> bool {
        // As a path, a capture matches only captures. A wildcard matches only wildcards, if it is deeper than any template.
        let path = match template.split_once("{*") {
            Some((prefix, _name)) => format!("{prefix}{}{{}}", "{}/".repeat(WILDCARD_DEPTH)),
            None => template.to_owned(),
        };
        is_arsenals(&path) || self.operations.of_any_method(&path).is_some()
    }

    /// Returns true if an operation of the program has exactly a path that Arsenal would otherwise serve.
    fn is_taken_over(&self, path: &str) -> bool {
        path == MCP_PATH && self.operations.node().registry.has_path(path)
    }
}

/// Returns true for the paths that Arsenal serves beside operations. `/` is not among them: it is open anyway, and a program
/// may take it.
fn is_arsenals(path: &str) -> bool {
    let is_below = |base: &&str| {
        path.strip_prefix(*base).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    };
    OWN_PATHS.iter().chain(&[DASHBOARD_PATH]).any(is_below)
        || [HEALTH, READINESS, MCP_PATH].contains(&path)
        || (cfg!(feature = "sso") && path.starts_with("/.well-known/oauth-protected-resource"))
}

/// Returns the method of a request; for a preflight request, that of the request which the browser asks about.
fn intended_method(request: &Parts) -> Method {
    let announced = request
        .headers
        .get(ACCESS_CONTROL_REQUEST_METHOD)
        .filter(|_| request.method == Method::OPTIONS);
    announced
        .and_then(|name| Method::from_bytes(name.as_bytes()).ok())
        .unwrap_or_else(|| request.method.clone())
}

impl fmt::Debug for Site {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Site").field("origins", &self.origins).finish_non_exhaustive()
    }
}
