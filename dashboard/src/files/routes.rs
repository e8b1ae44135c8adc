//! The routes of the HTML page and its files.

use arsenal_core::{
    error::{Code, OperationError},
    http::{accepts_gzip, media_type_of, problem},
    registry::{DASHBOARD_PATH, Registry},
};
use axum::{
    Router,
    body::Body,
    extract::{NestedPath, Path, Request, State},
    response::{IntoResponse as _, Response},
    routing::{MethodRouter, get},
};
use bytes::Bytes;
use http::{
    HeaderMap, HeaderName, HeaderValue, StatusCode,
    header::{
        ACCEPT_ENCODING, ALLOW, CACHE_CONTROL, CONTENT_ENCODING, CONTENT_SECURITY_POLICY,
        CONTENT_TYPE, ETAG, IF_NONE_MATCH, REFERRER_POLICY, VARY, X_CONTENT_TYPE_OPTIONS,
    },
};

use super::{bundle::File, page, source::Source};

/// Allows only resources of the node itself: no inline scripts or styles, and no frames around the
/// page.
const POLICY: &str = "default-src 'self'; object-src 'none'; base-uri 'none'; form-action 'none'; \
     frame-ancestors 'none'";

const PROTECTION: [(HeaderName, HeaderValue); 3] = [
    (CONTENT_SECURITY_POLICY, HeaderValue::from_static(POLICY)),
    (X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff")),
    (REFERRER_POLICY, HeaderValue::from_static("no-referrer")),
];

/// For files whose address changes with their contents.
const FOR_EVER: HeaderValue = HeaderValue::from_static("public, max-age=31536000, immutable");

/// For responses that the browser must revalidate each time. If nothing has changed, the answer is
/// `304 Not Modified`.
const ASK_AGAIN: HeaderValue = HeaderValue::from_static("no-cache");

/// Returns the routes: the page at `/-`, its files below `/-/assets/`, and the page at `/` unless
/// an operation has that path. Relative addresses mean the same at both places.
pub(crate) fn routes(registry: &Registry) -> Router {
    let mut routes = Router::new()
        .route(DASHBOARD_PATH, read_only(get(page)))
        .route("/-/assets/{version}/{*file}", read_only(get(asset)));
    if !registry.has_path("/") {
        routes = routes.route("/", read_only(get(page)));
    }
    routes.with_state(Source::new())
}

fn read_only(reads: MethodRouter<Source>) -> MethodRouter<Source> {
    reads.fallback(async |headers: HeaderMap| {
        let error = OperationError::new(Code::MethodNotAllowed, "this page is read-only");
        let mut response = problem(&error, &headers);
        response.headers_mut().insert(ALLOW, HeaderValue::from_static("GET, HEAD"));
        response
    })
}

async fn page(State(source): State<Source>, request: Request) -> Response {
    let bundle = source.bundle();
    let tag = format!("\"{}\"", bundle.version());
    let is_known = request.headers().get_all(IF_NONE_MATCH).iter().any(|known| {
        known.to_str().is_ok_and(|known| known.split(',').any(|known| known.trim() == tag))
    });
    let mut response = if is_known {
        StatusCode::NOT_MODIFIED.into_response()
    } else {
        Body::from(page::written(&bundle, &root(request.extensions().get()))).into_response()
    };
    let own = response.headers_mut();
    own.extend(PROTECTION);
    own.insert(CONTENT_TYPE, HeaderValue::from_static("text/html; charset=utf-8"));
    own.insert(CACHE_CONTROL, ASK_AGAIN);
    if let Ok(tag) = HeaderValue::try_from(tag) {
        own.insert(ETAG, tag);
    }
    response
}

/// Returns the prefix for the addresses in the page. A page at `/arsenal` cannot have relative
/// addresses, because the browser would look for `-/assets` beside it, not below it.
fn root(mount: Option<&NestedPath>) -> String {
    let mount = mount.map(|mount| mount.as_str().trim_end_matches('/'));
    // A prefix with parameters is not known here, because each request sets them.
    mount.filter(|mount| !mount.contains('{')).map_or_else(String::new, |mount| format!("{mount}/"))
}

async fn asset(
    State(source): State<Source>,
    Path((version, name)): Path<(String, String)>,
    headers: HeaderMap,
) -> Response {
    let bundle = source.bundle_of(&version);
    let Some(file) = bundle.file(&name) else {
        let error = OperationError::not_found(format!("the dashboard has no file `{name}`"));
        return problem(&error.suggest("reload the page"), &headers);
    };
    let (bytes, is_packed) = body(file, &headers);
    let mut response = Body::from(bytes).into_response();
    let own = response.headers_mut();
    own.extend(PROTECTION);
    own.insert(CONTENT_TYPE, HeaderValue::from_static(media_type_of(&name)));
    own.insert(VARY, HeaderValue::from(ACCEPT_ENCODING));
    if is_packed {
        own.insert(CONTENT_ENCODING, HeaderValue::from_static("gzip"));
    }
    // A page from before an update requests files of another version. It gets the current ones, but
    // must not cache them.
    own.insert(CACHE_CONTROL, if version == bundle.version() { FOR_EVER } else { ASK_AGAIN });
    response
}

/// Returns the bytes in a format that the client accepts, and true if they are compressed.
fn body(file: &File, headers: &HeaderMap) -> (Bytes, bool) {
    match &file.gzip {
        Some(packed) if accepts_gzip(headers) => (packed.clone(), true),
        _ => (file.plain.clone(), false),
    }
}

#[cfg(test)]
mod tests {
    use arsenal_core::prelude::operation;
    use http_body_util::BodyExt as _;
    use tower::ServiceExt as _;

    use super::*;

    async fn get(
        program: &Router,
        path: &str,
        headers: &[(HeaderName, &str)],
    ) -> (Response<()>, Bytes) {
        let mut request = Request::new(Body::empty());
        *request.uri_mut() = path.parse().unwrap();
        for (name, value) in headers {
            request.headers_mut().insert(name, value.parse().unwrap());
        }
        let (head, body) = program.clone().oneshot(request).await.unwrap().into_parts();
        (Response::from_parts(head, ()), body.collect().await.unwrap().to_bytes())
    }

    fn script(page: &Bytes) -> String {
        let page = std::str::from_utf8(page).unwrap();
        page.split_once("src=\"").unwrap().1.split_once('"').unwrap().0.to_owned()
    }

    #[tokio::test]
    async fn the_page_is_asked_for_each_time_and_its_files_once() {
        let program = routes(&Registry::default());
        let (head, page) = get(&program, "/", &[]).await;
        assert_eq!(head.headers()[CACHE_CONTROL], "no-cache");
        let tag = head.headers()[ETAG].to_str().unwrap();
        assert_eq!(get(&program, "/", &[(IF_NONE_MATCH, tag)]).await.0.status(), 304);

        let file = format!("/{}", script(&page));
        let (head, plain) = get(&program, &file, &[]).await;
        assert!(head.headers()[CACHE_CONTROL].to_str().unwrap().contains("immutable"));
        assert!(!head.headers().contains_key(CONTENT_ENCODING));
        let (head, packed) = get(&program, &file, &[(ACCEPT_ENCODING, "br, gzip;q=0.9")]).await;
        if head.headers().get(CONTENT_ENCODING).is_some() {
            assert!(packed.len() < plain.len());
        }
        let (head, same) = get(&program, "/-/assets/0/app.js", &[]).await;
        assert_eq!((head.headers()[CACHE_CONTROL].to_str().unwrap(), same), ("no-cache", plain));
        assert_eq!(get(&program, "/-/assets/0/none.js", &[]).await.0.status(), 404);
    }

    /// Returns the start page of a program.
    #[operation(get, "/", name = "page.start")]
    async fn start() -> Result<String, OperationError> {
        Ok(String::from("own"))
    }

    #[tokio::test]
    async fn the_page_leaves_the_root_to_an_operation_and_keeps_its_other_address() {
        let (_, usual) = get(&routes(&Registry::default()), "/", &[]).await;
        let operations = Registry::linked().filter(|spec| spec.path == "/").collect();
        let program = routes(&Registry::from_specs(operations).unwrap());
        assert_eq!(get(&program, "/", &[]).await.0.status(), 404);
        assert_eq!(get(&program, "/-", &[]).await.1, usual);
    }

    #[tokio::test]
    async fn below_a_prefix_the_page_finds_its_files_without_a_slash() {
        let program = Router::new().nest("/inner/arsenal", routes(&Registry::default()));
        let (_, page) = get(&program, "/inner/arsenal", &[]).await;
        let script = script(&page);
        assert!(script.starts_with("/inner/arsenal/-/assets/"), "{script}");
        assert_eq!(get(&program, &script, &[]).await.0.status(), 200);
    }
}
