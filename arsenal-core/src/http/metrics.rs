//! Serves the metrics of a node, for Prometheus and other readers of its text format.

use std::{
    convert::Infallible,
    future::{Ready, ready},
    sync::Arc,
    task::{Context, Poll},
};

use axum::{
    Router,
    extract::Request,
    response::Response,
    routing::{MethodFilter, MethodRouter},
};
use http::{HeaderValue, StatusCode, header::ACCEPT};
use tower_service::Service;

use super::{
    outsiders::is_outside,
    refused::MethodNotAllowed,
    respond::{Responder, Surface},
};
use crate::{
    authorize::{Action, permit},
    context::NodeParts,
    error::OperationError,
    principal::Principal,
    telemetry::{MetricsFormat, audit::Record, metrics},
};

/// The path of the metrics.
pub const METRICS_PATH: &str = "/metrics";

/// Serves `/metrics` in the text format of Prometheus, or as `OpenMetrics` if the reader accepts
/// that. The metrics are described in [`telemetry`](crate::telemetry).
pub fn metrics_router(node: Arc<NodeParts>) -> Router {
    let surface = Arc::new(Surface::new(node));
    let refused = MethodNotAllowed::of_page(Arc::clone(&surface));
    let methods = MethodRouter::new()
        .fallback_service(refused)
        .on_service(MethodFilter::GET, Metrics { surface });
    Router::new().route(METRICS_PATH, methods)
}

#[derive(Clone)]
struct Metrics {
    surface: Arc<Surface>,
}

impl Service<Request> for Metrics {
    type Response = Response;
    type Error = Infallible;
    type Future = Ready<Result<Response, Infallible>>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, request: Request) -> Self::Future {
        let responder = Responder::new(Arc::clone(&self.surface), request.headers());
        if is_outside(self.surface.node(), request.extensions().get()) {
            let error = OperationError::unauthenticated("the metrics need the role `read`");
            return ready(Ok(responder.problem(&error)));
        }
        if let Some(caller) = request.extensions().get::<Principal>()
            && let Err(error) = permit(Action::Metrics, caller)
        {
            if let Some(queue) = self.surface.node().audit() {
                queue.add(Record::refusal(caller.clone(), request.uri(), &error));
            }
            return ready(Ok(responder.problem(&error)));
        }
        let accept = request.headers().get(ACCEPT).and_then(|value| value.to_str().ok());
        let format = MetricsFormat::accepted(accept.unwrap_or_default());
        let text = metrics(self.surface.node(), format);
        let media_type = HeaderValue::from_static(format.media_type());
        ready(Ok(responder.response(StatusCode::OK.as_u16(), media_type, text.into())))
    }
}
