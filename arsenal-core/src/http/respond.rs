//! The only place that turns an outcome into a response.

use std::sync::Arc;

use axum::{body::Body, response::Response};
use bytes::Bytes;
use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use http::{
    HeaderMap, HeaderName, HeaderValue, StatusCode,
    header::{CACHE_CONTROL, CONTENT_LENGTH, CONTENT_TYPE, VARY, WWW_AUTHENTICATE},
};

use super::{accept, events};
use crate::{
    answer::{ByteStream, DRY_RUN_MEDIA_TYPE, HttpReply, JSON_MEDIA_TYPE, Payload, Reply},
    context::NodeParts,
    dispatch::Answered,
    error::{OperationError, PROBLEM_MEDIA_TYPE},
    headers,
    registry::Registry,
    request_id::RequestId,
    spec::{
        OperationSpec,
        caller::{Scheme, SchemeKind},
    },
};

/// The state that all routes of a node share.
pub(super) struct Surface {
    node: Arc<NodeParts>,
    /// The headers that name the node and its kind of cluster; none without a cluster.
    origin: Vec<(HeaderName, HeaderValue)>,
    /// The headers of most responses, apart from the id of the request.
    usual: Vec<(HeaderName, HeaderValue)>,
}

impl Surface {
    pub(super) fn new(node: Arc<NodeParts>) -> Self {
        let name = HeaderValue::from_str(node.name.as_str()).expect("a node's name is ASCII");
        let mode = HeaderValue::from_static(node.mode.as_str());
        let mut origin = Vec::new();
        let mut whole = Vec::new();
        if !node.registry.is_standalone() {
            origin = vec![(headers::NODE, name), (headers::MODE, mode)];
            whole = vec![(headers::PARTIAL, boolean(false)), (headers::STALE, boolean(false))];
        }
        let media_type = (CONTENT_TYPE, HeaderValue::from_static(JSON_MEDIA_TYPE));
        let usual = origin.iter().cloned().chain(whole).chain([media_type]);
        Self { usual: usual.collect(), node, origin }
    }

    pub(super) fn node(&self) -> &Arc<NodeParts> {
        &self.node
    }

    pub(super) fn registry(&self) -> &Registry {
        &self.node.registry
    }
}

/// Creates the response to one request.
pub(super) struct Responder {
    surface: Arc<Surface>,
    request_id: RequestId,
    /// True if the program has a shape for its errors, and the client has not asked for problem documents.
    shapes_errors: bool,
    /// True if the program has open operations, and the client is a page that asks for passwords itself.
    has_own_prompt: bool,
    /// True if other callers may get another answer, or none.
    is_private: bool,
    /// An empty map for the headers of the response.
    spare_headers: HeaderMap,
}

impl Responder {
    /// Keeps the request id of the client if it is valid.
    pub(super) fn new(surface: Arc<Surface>, headers: &HeaderMap) -> Self {
        let given = headers.get(&headers::REQUEST_ID).and_then(|value| value.to_str().ok());
        let request_id = given.and_then(RequestId::from_client).unwrap_or_else(RequestId::new);
        let shapes_errors = surface.registry().shapes_errors() && !accept::names_problems(headers);
        let has_own_prompt = surface.registry().has_open_operations() && is_from_script(headers);
        Self {
            surface,
            request_id,
            shapes_errors,
            has_own_prompt,
            is_private: false,
            spare_headers: HeaderMap::new(),
        }
    }

    /// Keeps the outcome out of shared caches, unless the operation sets `Cache-Control` itself.
    ///
    /// Such a cache ignores cookies and keys in a request, and nginx ignores `Authorization`, too.
    pub(super) fn keep_private(&mut self) {
        self.is_private = true;
    }

    /// Takes the headers of the request, which have been read. Their map serves the response, and hyper then parses the next
    /// request into it, so a connection allocates one map for all its requests.
    pub(super) fn reuse(&mut self, mut headers: HeaderMap) {
        headers.clear();
        self.spare_headers = headers;
    }

    pub(super) fn node(&self) -> &NodeParts {
        &self.surface.node
    }

    pub(super) fn request_id(&self) -> &RequestId {
        &self.request_id
    }

    pub(super) fn registry(&self) -> &Registry {
        self.surface.registry()
    }

    /// Returns the response of an operation.
    pub(super) fn outcome(
        &mut self,
        spec: &'static OperationSpec,
        outcome: Result<Answered, OperationError>,
    ) -> Response {
        let mut response = match outcome {
            Ok(answered) => self.answer(spec, answered),
            Err(error) => self.failure(spec, &error),
        };
        if self.is_private {
            response.headers_mut().entry(CACHE_CONTROL).or_insert(PRIVATE);
        }
        announce_end(spec, &mut response);
        if spec.versions.since.is_some() || spec.versions.until.is_some() {
            vary_by_version(&mut response);
        }
        response
    }

    /// Returns the response for the error of an operation.
    #[cold]
    pub(super) fn failure(&self, spec: &OperationSpec, error: &OperationError) -> Response {
        let mut response = if spec.is_built_in() {
            self.problem(error)
        } else {
            self.shaped(error, Some(spec.name))
        };
        if response.status() == StatusCode::UNAUTHORIZED && spec.is_open() {
            self.add_challenges(spec, response.headers_mut());
        }
        response
    }

    /// Returns the response for an error that belongs to no operation, in the shape of the program's errors.
    pub(super) fn in_own_shape(&self, error: &OperationError) -> Response {
        self.shaped(error, None)
    }

    fn shaped(&self, error: &OperationError, operation: Option<&'static str>) -> Response {
        let format = self.registry().error_format().filter(|_| self.shapes_errors);
        match format.and_then(|format| format.apply(error, operation)) {
            Some(shaped) => {
                let mut response =
                    with_error_headers(self.bare(shaped.status, shaped.body.into()), error);
                response.headers_mut().extend(shaped.headers);
                response
            }
            None => self.problem(error),
        }
    }

    /// Returns the response for an error, as a problem document.
    pub(super) fn problem(&self, error: &OperationError) -> Response {
        let document = self.surface.node.problem_document(error, self.request_id.as_str());
        let body = serde_json::to_vec(&document).unwrap_or_default();
        let media_type = HeaderValue::from_static(PROBLEM_MEDIA_TYPE);
        with_error_headers(self.response(error.status(), media_type, body.into()), error)
    }

    /// Replaces the challenge for a token of Arsenal by those of the program's schemes.
    fn add_challenges(&self, spec: &OperationSpec, headers: &mut HeaderMap) {
        let registry = self.registry();
        let mut schemes: Vec<&Scheme> =
            registry.callers_of(spec).iter().flat_map(|kind| kind.schemes).collect();
        if schemes.is_empty() {
            // The operation signs users in. A challenge for basic credentials would make a browser ask for them, too.
            schemes.extend(registry.schemes().find(|scheme| scheme.kind != SchemeKind::Basic));
        }
        if self.has_own_prompt && schemes.iter().any(|scheme| scheme.kind == SchemeKind::Basic) {
            // At this challenge, a browser holds the response back and opens a dialog of its own.
            schemes.retain(|scheme| scheme.kind != SchemeKind::Basic);
            headers.remove(WWW_AUTHENTICATE);
        }
        set_challenges(registry, schemes, headers);
    }

    /// Returns a response with the headers that all responses have.
    pub(super) fn response(&self, status: u16, media_type: HeaderValue, body: Body) -> Response {
        let mut response = self.bare(status, body);
        response.headers_mut().insert(CONTENT_TYPE, media_type);
        response
    }

    /// As `response`, but without a media type, for a response without a body.
    pub(super) fn bare(&self, status: u16, body: Body) -> Response {
        let mut response = Response::new(body);
        *response.status_mut() = status_code(status);
        let headers = response.headers_mut();
        headers.reserve(HEADERS_USUAL);
        for (name, value) in &self.surface.origin {
            headers.insert(name, value.clone());
        }
        headers.insert(headers::REQUEST_ID, self.request_id_value());
        response
    }

    /// Returns the most frequent response: one JSON value, neither partial nor stale.
    fn usual(&mut self, status: u16, json: Bytes) -> Response {
        let mut headers = std::mem::take(&mut self.spare_headers);
        // The id, `Cache-Control`, and the length, which the router of axum adds.
        headers.reserve(self.surface.usual.len() + 3);
        for (name, value) in &self.surface.usual {
            headers.insert(name, value.clone());
        }
        headers.insert(headers::REQUEST_ID, self.request_id_value());
        let mut response = Response::new(json.into());
        *response.status_mut() = status_code(status);
        *response.headers_mut() = headers;
        response
    }

    /// Returns the response of an answer that has its own status, headers or kind of body.
    fn http_reply(&self, spec: &'static OperationSpec, reply: HttpReply) -> Response {
        let HttpReply { status, mut headers, payload, .. } = reply;
        let status = status.unwrap_or(spec.status);
        let may_have_body = status != StatusCode::NO_CONTENT && status != StatusCode::NOT_MODIFIED;
        let body = match if may_have_body { payload } else { Payload::Empty } {
            Payload::Empty => Body::empty(),
            Payload::Json(json) => {
                headers.insert(CONTENT_TYPE, HeaderValue::from_static(JSON_MEDIA_TYPE));
                json.into()
            }
            Payload::Bytes(bytes) => bytes.into(),
            Payload::Seekable { range, open } => {
                headers.insert(CONTENT_LENGTH, (range.end - range.start).into());
                // The source is opened at the first poll, which the body of a HEAD request never gets.
                self.streamed(spec, stream::once(async move { open(range) }).flatten().boxed())
            }
            Payload::Stream(chunks) => self.streamed(spec, chunks),
        };
        let mut response = self.bare(status, body);
        response.headers_mut().extend(headers);
        response
    }

    /// Returns the body of a download. Its status has been sent when an error occurs, so only the log can name the reason.
    fn streamed(&self, spec: &'static OperationSpec, chunks: ByteStream) -> Body {
        let request_id = self.request_id.clone();
        Body::from_stream(chunks.inspect_err(move |error| {
            tracing::error!(operation = spec.name, %request_id, %error, "a download has failed");
        }))
    }

    fn request_id_value(&self) -> HeaderValue {
        HeaderValue::from_bytes(self.request_id.as_bytes())
            .expect("made of digits, or read from a header")
    }

    fn answer(&mut self, spec: &'static OperationSpec, answered: Answered) -> Response {
        let has_content = spec.status != StatusCode::NO_CONTENT.as_u16();
        let is_whole = !answered.is_partial && !answered.is_stale;
        let is_replayed = answered.reply.is_replayed();
        let mut response = match answered.reply {
            Reply::Json(json) if has_content && is_whole => return self.usual(spec.status, json),
            Reply::DryRun(json) => {
                let media_type = HeaderValue::from_static(DRY_RUN_MEDIA_TYPE);
                self.response(StatusCode::OK.as_u16(), media_type, json.into())
            }
            Reply::Json(_) | Reply::Replayed(_) if !has_content => {
                self.bare(spec.status, Body::empty())
            }
            Reply::Json(json) | Reply::Replayed(json) => {
                let media_type = HeaderValue::from_static(JSON_MEDIA_TYPE);
                self.response(spec.status, media_type, json.into())
            }
            Reply::Http(reply) => self.http_reply(spec, *reply),
            Reply::Stream(stream) => {
                let closed = self.surface.node.streams_closed();
                let body = events::body(self.request_id.clone(), stream, closed);
                let mut response = self.response(spec.status, events::EVENTS, body);
                response.headers_mut().extend(events::HEADERS);
                response
            }
        };
        let headers = response.headers_mut();
        if is_replayed {
            headers.insert(headers::IDEMPOTENCY_REPLAYED, TRUE);
        }
        if !self.registry().is_standalone() {
            headers.insert(headers::PARTIAL, boolean(answered.is_partial));
            headers.insert(headers::STALE, boolean(answered.is_stale));
        }
        response
    }
}

/// Adds the headers that follow from an error and its status.
fn with_error_headers(mut response: Response, error: &OperationError) -> Response {
    let needs_challenge = response.status() == StatusCode::UNAUTHORIZED;
    let headers = response.headers_mut();
    if needs_challenge {
        headers.insert(WWW_AUTHENTICATE, CREDENTIALS);
    }
    if let Some(seconds) = error.retry_after_s() {
        headers.insert(headers::RETRY_AFTER, seconds.into());
    }
    if error.is_replayed() {
        headers.insert(headers::IDEMPOTENCY_REPLAYED, TRUE);
    }
    response
}

/// Replaces the challenges of a response by those of some schemes, if there are any.
pub(super) fn set_challenges(registry: &Registry, schemes: Vec<&Scheme>, headers: &mut HeaderMap) {
    if !schemes.is_empty() {
        headers.remove(WWW_AUTHENTICATE);
    }
    let realm = registry.program().map_or("api", |(name, _)| name);
    for scheme in schemes {
        if let Ok(challenge) = HeaderValue::try_from(scheme.challenge(realm)) {
            headers.append(WWW_AUTHENTICATE, challenge);
        }
    }
}

/// Returns true if a request has the header with which the scripts of web pages conventionally mark theirs.
fn is_from_script(headers: &HeaderMap) -> bool {
    headers.get("x-requested-with").is_some_and(|value| value == "XMLHttpRequest")
}

/// Number of headers of a response, with the `Content-Length` that axum adds. The space is reserved
/// once.
const HEADERS_USUAL: usize = 8;

fn status_code(status: u16) -> StatusCode {
    StatusCode::from_u16(status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR)
}

/// The challenge for the credentials that are needed (RFC 6750).
pub(super) const CREDENTIALS: HeaderValue = HeaderValue::from_static("Bearer realm=\"arsenal\"");

/// The date of deprecation for operations that have none, because RFC 9745 requires a date.
const SINCE_EVER: HeaderValue = HeaderValue::from_static("@0");

const PRIVATE: HeaderValue = HeaderValue::from_static("private");

const TRUE: HeaderValue = HeaderValue::from_static("true");

const fn boolean(value: bool) -> HeaderValue {
    if value { TRUE } else { HeaderValue::from_static("false") }
}

/// Adds the headers that announce the deprecation and the removal of an operation.
fn announce_end(spec: &OperationSpec, response: &mut Response) {
    if spec.is_deprecated {
        let from = spec
            .deprecated_from
            .map_or(SINCE_EVER, |date| HeaderValue::from_static(date.structured));
        response.headers_mut().insert(headers::DEPRECATION, from);
    }
    if let Some(date) = spec.sunset {
        response.headers_mut().insert(headers::SUNSET, HeaderValue::from_static(date.http));
    }
}

/// Keeps a cache from giving a response to a client of another version of the API.
///
/// All names go into one line: nginx before 1.23 reads only the last one, and would ignore the operation's own `Vary`.
#[cold]
fn vary_by_version(response: &mut Response) {
    let mut names = Vec::new();
    for own in response.headers().get_all(VARY) {
        names.extend_from_slice(own.as_bytes());
        names.extend_from_slice(b", ");
    }
    names.extend_from_slice(headers::API_VERSION.as_str().as_bytes());
    let line = HeaderValue::from_bytes(&names).expect("made of header values and a header's name");
    response.headers_mut().insert(VARY, line);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_version_joins_the_own_vary_of_an_operation_in_one_line() {
        let mut response = Response::default();
        for own in ["Accept-Language", "X-Api-Key"] {
            response.headers_mut().append(VARY, HeaderValue::from_static(own));
        }
        vary_by_version(&mut response);
        let lines: Vec<&HeaderValue> = response.headers().get_all(VARY).iter().collect();
        assert_eq!(lines, ["Accept-Language, X-Api-Key, arsenal-api-version"]);
    }
}
