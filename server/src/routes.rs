//! The HTTP routes of a node, and its readiness.

use std::sync::Arc;

use arsenal_cluster::node::Node;
use arsenal_core::{
    error::{Code, OperationError},
    http,
    membership::Cluster as _,
    partition,
};
use arsenal_http::{probes, probes::Readiness};
use axum::Router;

use crate::mode::ModeSwitch;

/// Returns all HTTP routes. An unknown path is answered with a problem that suggests similar paths.
pub(crate) fn routes(node: &Arc<Node>) -> Router {
    probes::routes(readiness_of(node)).merge(surfaces(node))
}

pub(crate) fn readiness_of(node: &Arc<Node>) -> Readiness {
    let node = Arc::clone(node);
    Arc::new(move || readiness(&node))
}

/// Returns the dashboard, the endpoint for MCP, and the operations with their documentation and
/// metrics.
pub(crate) fn surfaces(node: &Node) -> Router {
    let parts = node.parts();
    let operations = http::documents_router(Arc::clone(parts))
        .merge(http::metrics_router(Arc::clone(parts)))
        .merge(http::router(Arc::clone(parts)));
    // The dashboard's subscriptions and the tools of MCP go through the mode switch, because they may
    // address a simulated cluster.
    let asked = Router::new().fallback_service(ModeSwitch::new(operations.clone(), node));
    let tools = arsenal_mcp::router(Arc::clone(parts), asked.clone());
    arsenal_dashboard::router(Arc::clone(parts), asked).merge(tools).merge(operations)
}

/// Checks the readiness of a node. A node is ready if it has a quorum, or had one a moment ago.
pub(crate) fn readiness(node: &Node) -> Result<(), OperationError> {
    if let Some(leaving) = node.runtime().refusal_of_leaving() {
        return Err(leaving);
    }
    let view = node.runtime().view();
    match partition::refusal(&view.quorum) {
        Some(error) if *error.code() != Code::ClusterUnstable => {
            Err(match node.runtime().advice(&view.quorum) {
                Some(advice) => error.suggest(advice),
                None => error,
            })
        }
        Some(_) | None => Ok(()),
    }
}
