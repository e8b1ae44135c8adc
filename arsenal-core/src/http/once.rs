//! Answers a single request for a node that keeps no router, such as a simulated node.
//!
//! Building all routes takes far longer than most operations, so the operation is looked up in the registry
//! instead.

use std::sync::Arc;

use axum::{extract::Request, response::Response};
use tower_service::Service as _;

use super::{
    json::method,
    respond::Surface,
    router::router,
    service::{OperationService, caller_of},
};
use crate::{
    context::NodeParts,
    path_template,
    registry::Registry,
    spec::{OperationSpec, Versions},
};

/// Returns the response that [`router`] would give.
pub async fn answer_once(node: Arc<NodeParts>, request: Request) -> Response {
    let Ok(response) = match find_route(&node.registry, &request) {
        Some(route) if route.spec.versions == Versions::default() => {
            let surface = Arc::new(Surface::new(node));
            let service = OperationService::new(surface, route.spec, route.template);
            service.answer(caller_of(&request), request).await
        }
        // Only the router chooses among versions, and answers requests that match no operation.
        _ => router(node).call(request).await,
    };
    response
}

/// A path of an operation that matches a request.
struct MatchedRoute {
    spec: &'static OperationSpec,
    template: &'static str,
}

/// Returns the route for the method and the path of a request. As in the router, a fixed segment wins over a capture.
fn find_route(registry: &Registry, request: &Request) -> Option<MatchedRoute> {
    let operations =
        registry.operations().iter().filter(|spec| method(spec.method) == request.method());
    let routes = operations.flat_map(|&spec| {
        std::iter::once(&spec.path)
            .chain(spec.aliases)
            .map(move |&template| MatchedRoute { spec, template })
    });
    let matching =
        routes.filter(|route| path_template::matches(route.template, request.uri().path()));
    matching.min_by_key(|route| path_template::precedence(route.template))
}
