//! Serves the OpenAPI documents and the page that shows them. All files are part of the program, so
//! the page works without a network.

use std::{
    future::ready,
    sync::{Arc, OnceLock},
};

use axum::{
    Router,
    body::Body,
    extract::Request,
    response::Response,
    routing::{self, MethodRouter},
};
use http::{
    HeaderValue, StatusCode,
    header::{CACHE_CONTROL, LOCATION},
    request::Parts,
};
use serde_json::Value;

use super::{
    extended::{self, ExtendedDocument, Render},
    files::StaticContent,
    outsiders::is_outsider,
    page,
    refused::MethodNotAllowed,
    respond::{Responder, Surface},
    versioned_document::VersionedDocument,
};
use crate::{
    answer::JSON_MEDIA_TYPE,
    context::NodeParts,
    described::DescribedOperation,
    error::OperationError,
    openapi::{document, document_3_0},
    registry::Registry,
};

/// Serves `/openapi.json` and `/openapi-3.0.json`, and the documentation under `/docs`. `?version=1.4`
/// selects the documents of another version of the API, and `?audience=public` those of the open operations, which callers
/// without a role get anyway. With the feature `swagger`, which is a default
/// of this crate, Swagger UI is at `/docs/swagger`. See [`OWN_PATHS`](crate::registry::OWN_PATHS).
pub fn documents_router(node: Arc<NodeParts>) -> Router {
    let surface = Arc::new(Surface::new(node));
    let newer = ByAudience {
        operators: json(&surface, document, extended::document),
        outsiders: json(
            &surface,
            |registry| document(&registry.for_outsiders()),
            |registry, added| for_outsiders(extended::document, registry, added),
        ),
    };
    let older = ByAudience {
        operators: json(&surface, document_3_0, extended::document_3_0),
        outsiders: json(
            &surface,
            |registry| document_3_0(&registry.for_outsiders()),
            |registry, added| for_outsiders(extended::document_3_0, registry, added),
        ),
    };
    let index = ByAudience {
        operators: index(page::index),
        outsiders: index(|registry, added| for_outsiders(page::index, registry, added)),
    };
    let router = Router::new()
        .route("/openapi.json", get(&surface, newer.handler()))
        .route("/openapi-3.0.json", get(&surface, older.handler()))
        .route("/docs", get(&surface, |responder, _| to_page(responder)))
        .route("/docs/", get(&surface, file))
        .route("/docs/index.json", get(&surface, index.handler()))
        .route("/docs/operations/{name}", get(&surface, operation))
        .route("/docs/{*file}", get(&surface, file));
    #[cfg(feature = "swagger")]
    let router = router.route("/docs/openapi.json", super::examples::route(&surface));
    router
}

/// Returns true for the paths of the page and its files, which tell nothing about the program. A
/// browser needs them to ask for a token.
pub fn is_docs_file(path: &str) -> bool {
    ["/docs", "/docs/"].contains(&path) || path.starts_with("/docs/app/")
}

/// Returns true for the paths that show callers without a token of Arsenal only the open operations.
pub fn is_open_document(path: &str) -> bool {
    ["/openapi.json", "/openapi-3.0.json"].contains(&path) || path.starts_with("/docs/")
}

/// Two handlers of one path: for those who may see all operations, and for those who may see the open ones.
struct ByAudience<Handler> {
    operators: Handler,
    outsiders: Handler,
}

impl<Handler: Fn(&Responder, &Parts) -> Response + Clone> ByAudience<Handler> {
    fn handler(self) -> impl Fn(&Responder, &Parts) -> Response + Clone {
        let Self { operators, outsiders } = self;
        move |responder, head| {
            let handler =
                if sees_open_operations_only(responder, head) { &outsiders } else { &operators };
            let mut response = handler(responder, head);
            if responder.registry().has_open_operations() {
                // A shared cache must not give the document of an operator to the public.
                response.headers_mut().append(CACHE_CONTROL, HeaderValue::from_static("private"));
            }
            response
        }
    }
}

/// Returns true for an outsider, and for an operator who asks for what outsiders see.
fn sees_open_operations_only(responder: &Responder, head: &Parts) -> bool {
    let mut query = head.uri.query().unwrap_or_default().split('&');
    is_outsider(responder.node(), head) || query.any(|pair| pair == "audience=public")
}

/// Renders a document of only the open operations.
fn for_outsiders(render: Render, registry: &Registry, added: &[Arc<DescribedOperation>]) -> Value {
    let open: Vec<_> =
        added.iter().filter(|operation| operation.audience.is_open()).cloned().collect();
    render(&registry.for_outsiders(), &open)
}

/// Returns a handler that serves the list with which the page starts.
fn index(render: Render) -> impl Fn(&Responder, &Parts) -> Response + Clone {
    let own = Arc::new(OnceLock::new());
    let extended = ExtendedDocument::new(render);
    move |responder, head| {
        if let Some(index) = extended.get(responder.node()) {
            return index.response(responder, &head.headers);
        }
        let index = own.get_or_init(|| {
            StaticContent::new(JSON_MEDIA_TYPE, render(responder.registry(), &[]).to_string())
        });
        index.response(responder, &head.headers)
    }
}

/// Returns a handler that serves the document that the query selects. `render` adds the operations of other nodes.
fn json(
    surface: &Surface,
    render_own: fn(&Registry) -> Value,
    render: Render,
) -> impl Fn(&Responder, &Parts) -> Response + Clone + use<> {
    let document = Arc::new(VersionedDocument::new(surface.registry(), render_own));
    let extended = ExtendedDocument::new(render);
    move |responder, head| {
        let query = head.uri.query().unwrap_or_default();
        // Other nodes describe only their current version.
        let extended =
            if query.contains("version=") { None } else { extended.get(responder.node()) };
        match extended.map_or_else(|| document.asked_for(responder.registry(), query), Ok) {
            Ok(document) => document.response(responder, &head.headers),
            Err(invalid) => responder.problem(&invalid.into()),
        }
    }
}

/// Serves a document with one operation, whose cost does not depend on the number of the others.
fn operation(responder: &Responder, head: &Parts) -> Response {
    let name = head.uri.path().rsplit('/').next().unwrap_or_default();
    let open_only =
        sees_open_operations_only(responder, head).then(|| responder.registry().for_outsiders());
    let registry = open_only.as_ref().unwrap_or_else(|| responder.registry());
    let spec = registry.get(name).filter(|spec| !spec.is_internal);
    let added = responder.node().offers().and_then(|offers| offers.get(name).cloned());
    let added = added.filter(|operation| open_only.is_none() || operation.audience.is_open());
    if spec.is_none() && added.is_none() {
        let error = OperationError::not_found(format!("there is no operation `{name}`"));
        return responder.problem(&error.suggest("see `/docs/`"));
    }
    let document = extended::unfinished(&registry.only(spec), added.as_slice()).to_string();
    StaticContent::new(JSON_MEDIA_TYPE, document).response(responder, &head.headers)
}

/// Returns a route that does not read the body of a request.
fn get(
    surface: &Arc<Surface>,
    answer: impl Fn(&Responder, &Parts) -> Response + Clone + Send + Sync + 'static,
) -> MethodRouter {
    let refused = MethodNotAllowed::of_page(Arc::clone(surface));
    let surface = Arc::clone(surface);
    let handler = move |request: Request| {
        let responder = Responder::new(Arc::clone(&surface), request.headers());
        ready(answer(&responder, &request.into_parts().0))
    };
    routing::get(handler).fallback_service(refused)
}

/// Redirects to the page. Its path must end with a slash, because it refers to its files relatively.
fn to_page(responder: &Responder) -> Response {
    let mut response = responder.bare(StatusCode::TEMPORARY_REDIRECT.as_u16(), Body::empty());
    response.headers_mut().insert(LOCATION, HeaderValue::from_static("docs/"));
    response
}

fn file(responder: &Responder, head: &Parts) -> Response {
    let name = head.uri.path().rsplit_once("/docs/").map_or("", |(_, name)| name);
    let own = if name.is_empty() { Some(page::START) } else { name.strip_prefix("app/") };
    if let Some(file) = own.and_then(page::file) {
        return file.response(responder, &head.headers);
    }
    #[cfg(feature = "swagger")]
    if let Some((media_type, bytes)) = super::swagger::file(name) {
        let media_type = HeaderValue::from_static(media_type);
        return responder.response(StatusCode::OK.as_u16(), media_type, bytes.into());
    }
    let detail = format!("the documentation has no file `{name}`");
    responder.problem(&OperationError::not_found(detail).suggest("see `/docs/`"))
}
