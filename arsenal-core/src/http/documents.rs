//! Serves the OpenAPI documents and the pages that show them. All files are part of the program, so
//! the pages work without a network.

use std::{future::ready, sync::Arc};

use axum::{
    Router,
    body::Body,
    extract::Request,
    response::Response,
    routing::{self, MethodRouter},
};
use http::{
    HeaderValue, StatusCode,
    header::{ETAG, IF_NONE_MATCH, LOCATION},
    request::Parts,
};

use super::{
    examples,
    refused::MethodNotAllowed,
    respond::{Responder, Surface},
    swagger,
    versioned_document::{Tagged, VersionedDocument},
};
use crate::{
    answer::JSON_MEDIA_TYPE,
    context::NodeParts,
    error::OperationError,
    openapi::{document, document_3_0},
};

/// Serves `/openapi.json` and `/openapi-3.0.json`, and the pages under `/docs`. `?version=1.4`
/// selects the documents of another version of the API. On the pages, a bearer token can be entered
/// to try operations that need one; see [`OWN_PATHS`](crate::registry::OWN_PATHS).
pub fn documents_router(node: Arc<NodeParts>) -> Router {
    let surface = Arc::new(Surface::new(node));
    let newer = VersionedDocument::new(surface.registry(), document);
    let older = VersionedDocument::new(surface.registry(), document_3_0);
    Router::new()
        .route("/openapi.json", get(&surface, json(newer)))
        .route("/openapi-3.0.json", get(&surface, json(older)))
        .route("/docs", get(&surface, |responder, _| to_pages(responder)))
        .route("/docs/openapi.json", examples::route(&surface))
        .route("/docs/", get(&surface, page))
        .route("/docs/{*file}", get(&surface, page))
}

/// Returns a handler that serves the document that the query selects.
fn json(document: VersionedDocument) -> impl Fn(&Responder, &Parts) -> Response + Clone {
    let media_type = HeaderValue::from_static(JSON_MEDIA_TYPE);
    let document = Arc::new(document);
    move |responder, head| {
        let query = head.uri.query().unwrap_or_default();
        let known = head.headers.get(IF_NONE_MATCH).and_then(|tags| tags.to_str().ok());
        // A proxy that compresses the document marks the tag as a weak one.
        let has = |tag: &str| {
            let mut known = known.into_iter().flat_map(|tags| tags.split(','));
            known.any(|one| one.trim().trim_start_matches("W/") == tag)
        };
        let Tagged { tag, text } = match document.asked_for(responder.registry(), query, has) {
            Ok(document) => document,
            Err(invalid) => return responder.problem(&invalid.into()),
        };
        let mut response = match text {
            Some(text) => {
                responder.response(StatusCode::OK.as_u16(), media_type.clone(), text.into())
            }
            None => responder.bare(StatusCode::NOT_MODIFIED.as_u16(), Body::empty()),
        };
        response.headers_mut().insert(ETAG, HeaderValue::from_str(&tag).expect("ASCII"));
        response
    }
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

/// Redirects to the pages. Their path must end with a slash, because they refer to their files
/// relatively.
fn to_pages(responder: &Responder) -> Response {
    let mut response = responder.bare(StatusCode::TEMPORARY_REDIRECT.as_u16(), Body::empty());
    response.headers_mut().insert(LOCATION, HeaderValue::from_static("docs/"));
    response
}

fn page(responder: &Responder, head: &Parts) -> Response {
    let name = head.uri.path().rsplit_once("/docs/").map_or("", |(_, name)| name);
    let Some((media_type, bytes)) = swagger::file(name) else {
        let detail = format!("the documentation has no file `{name}`");
        return responder.problem(&OperationError::not_found(detail).suggest("see `/docs/`"));
    };
    responder.response(StatusCode::OK.as_u16(), HeaderValue::from_static(media_type), bytes.into())
}
