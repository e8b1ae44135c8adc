//! The HTTP endpoint.

use std::sync::Arc;

use arsenal_core::{context::NodeParts, registry::Registry};
use axum::{Router, middleware::from_fn_with_state};
use rmcp::transport::streamable_http_server::{
    StreamableHttpServerConfig, StreamableHttpService, session::never::NeverSessionManager,
};

use crate::{
    admission::{Admission, admit},
    cancellations::Cancellations,
    handler::Handler,
    places::Places,
};

/// The path of the endpoint.
pub const PATH: &str = "/mcp";

/// Returns true if the node has the endpoint. An operation of the program may have the same path;
/// then the path belongs to the program.
pub fn is_served(registry: &Registry) -> bool {
    !registry.has_path(PATH)
}

/// Returns the route of the endpoint, or no route if [`is_served`] returns false.
///
/// Each call of an operation becomes a request to `operations`, which may serve several clusters.
/// The program must identify operators, as for [`arsenal_core::http::router`], and check the host
/// and the origin of their requests. The endpoint does both for the program's own callers.
pub fn router(node: Arc<NodeParts>, operations: Router) -> Router {
    if !is_served(&node.registry) {
        return Router::new();
    }
    // Without sessions, a client does not notice that a node was restarted.
    let config = StreamableHttpServerConfig::default()
        .with_legacy_session_mode(false)
        .with_json_response(true)
        // `admit` has the limit, which depends on the caller.
        .with_max_request_body_bytes(usize::MAX)
        .disable_allowed_hosts()
        .disable_allowed_origins();
    let cancellations = Cancellations::default();
    let admission = Admission {
        node: Arc::clone(&node),
        cancellations: cancellations.clone(),
        places: Places::default(),
    };
    let handler = Handler::new(node, operations, cancellations);
    let sessions = Arc::new(NeverSessionManager::default());
    let service = StreamableHttpService::new(move || Ok(handler.clone()), sessions, config);
    Router::new().route_service(PATH, service).route_layer(from_fn_with_state(admission, admit))
}
