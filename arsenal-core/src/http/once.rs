//! Answers a single request of a node that keeps no router, as a simulated one. Building all routes takes far longer
//! than most operations.

use std::sync::Arc;

use axum::{extract::Request, response::Response};
use tower_service::Service as _;

use super::{json::method, respond::Surface, router::router, service::OperationService};
use crate::{context::NodeParts, spec::Versions};

/// Returns the response that [`router`] would give.
pub async fn answer_once(node: Arc<NodeParts>, request: Request) -> Response {
    let found = {
        let path: Vec<_> = request.uri().path().split('/').collect();
        let specs = node
            .registry
            .operations()
            .iter()
            .filter(|spec| method(spec.method) == request.method());
        let routes = specs.flat_map(|spec| {
            std::iter::once(&spec.path).chain(spec.aliases).map(|it| (*spec, *it))
        });
        let matching = routes.filter_map(|route| Some((captures(route.1, &path)?, route)));
        // A fixed segment wins over a capture.
        matching.min_by(|one, other| one.0.cmp(&other.0)).map(|(_, route)| route)
    };
    let Ok(response) = match found.filter(|(spec, _)| spec.versions == Versions::default()) {
        Some((spec, template)) => {
            OperationService::new(Arc::new(Surface::new(node)), spec, template)
                .answer(request)
                .await
        }
        None => router(node).call(request).await,
    };
    response
}

/// Returns for each segment whether it is a capture; `None` if the template does not match.
fn captures(template: &str, path: &[&str]) -> Option<Vec<bool>> {
    let mut segments = path.iter();
    let kinds = template.split('/').map(|pattern| {
        let (segment, is_capture) = (*segments.next()?, pattern.starts_with('{'));
        (if is_capture { !segment.is_empty() } else { pattern == segment }).then_some(is_capture)
    });
    kinds.collect::<Option<Vec<_>>>().filter(|kinds| kinds.len() == path.len())
}
