//! An id and a span for each request, by the layers of tower-http.

use axum::Router;
use http::Request;
use tower::ServiceBuilder;
use tower_http::{
    request_id::{MakeRequestUuid, PropagateRequestIdLayer, RequestId, SetRequestIdLayer},
    trace::TraceLayer,
};

/// Adds the layers of tower-http, if requests are observed: each request has an id, which is in its span and in its answer.
/// The span has the level that the program logs.
pub fn traced(routes: Router) -> Router {
    if !contract::is_observed() {
        return routes;
    }
    let span = |request: &Request<axum::body::Body>| {
        let id = request.extensions().get::<RequestId>();
        let id = id.and_then(|id| id.header_value().to_str().ok()).unwrap_or_default();
        tracing::info_span!("request", method = %request.method(), uri = %request.uri(), id = %id)
    };
    let layers = ServiceBuilder::new()
        .layer(SetRequestIdLayer::x_request_id(MakeRequestUuid))
        .layer(TraceLayer::new_for_http().make_span_with(span))
        .layer(PropagateRequestIdLayer::x_request_id());
    routes.layer(layers)
}
