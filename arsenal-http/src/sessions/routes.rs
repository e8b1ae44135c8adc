//! `/-/session`: the endpoint to sign in and out.

use std::time::Duration;

use arsenal_core::{
    answer::JSON_MEDIA_TYPE,
    error::{Code, OperationError},
    http::{Refusal, problem},
    limits::BODY_READ_MAX,
    principal::{Caller, Principal, Role},
};
use axum::{
    Router,
    body::{Body, to_bytes},
    extract::{NestedPath, Request, State},
    response::{AppendHeaders, IntoResponse as _, Response},
    routing::post,
};
use http::{
    HeaderMap, HeaderValue, StatusCode,
    header::{CACHE_CONTROL, CONTENT_TYPE, ORIGIN, SET_COOKIE},
};
use serde::Deserialize;
use serde_json::json;
use tokio::time::timeout;

use super::{Key, SESSION_LASTS, Sessions, now, person};

/// The path to sign in and out.
pub const ADDRESS: &str = "/-/session";

/// Maximum size of a sign-in request.
const BODY_BYTES_MAX: usize = 4 << 10;

/// Returns the routes of [`ADDRESS`].
pub fn routes(sessions: Sessions) -> Router {
    Router::new()
        .route(ADDRESS, post(sign_in).delete(sign_out))
        .route("/-/session/codes", post(make_code))
        .with_state(sessions)
}

/// The credentials of a sign-in request.
#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum Shown {
    Token(String),
    Code(String),
}

async fn sign_in(State(sessions): State<Sessions>, request: Request) -> Response {
    let (head, body) = request.into_parts();
    match sessions.sign_in(body).await {
        Ok(SignedIn { person, name, value }) => {
            let caller = json!({ "caller": Caller::from(&person) });
            let mount = head.extensions.get();
            let cookie = cookie((&name, &value), SESSION_LASTS, &head.headers, mount);
            ([(SET_COOKIE, cookie)], answered(&caller)).into_response()
        }
        Err(error) => problem(&error, &head.headers),
    }
}

async fn sign_out(State(sessions): State<Sessions>, request: Request) -> Response {
    let mount = request.extensions().get();
    let names: Vec<String> =
        sessions.keys(|keys| keys.all().map(|key| key.seal.name().to_owned()).collect());
    let forget = |name| (SET_COOKIE, cookie((name, ""), Duration::ZERO, request.headers(), mount));
    let forgotten = AppendHeaders(names.iter().map(|name| forget(name)).collect::<Vec<_>>());
    (StatusCode::NO_CONTENT, forgotten).into_response()
}

async fn make_code(State(sessions): State<Sessions>, request: Request) -> Response {
    // A code starts a new session. A caller with a session may not create one, because that would
    // extend the session.
    let has_token = request
        .extensions()
        .get()
        .is_some_and(|caller: &Principal| caller.role() == Role::Admin && caller.until().is_none());
    let made = if !has_token {
        Err(OperationError::forbidden("creating a sign-in code requires a token with full access"))
    } else {
        sessions.new_code().map_err(|error| OperationError::internal().because(error))
    };
    match made {
        Ok(code) => {
            let mount = known(request.extensions().get()).unwrap_or_default();
            let answer = json!({ "code": code, "path": format!("{mount}/#/now?sign-in={code}") });
            answered(&answer)
        }
        Err(error) => {
            let response = problem(&error, request.headers());
            let Ok(response) = Refusal::new(request, response).await;
            response
        }
    }
}

/// Returns the path prefix of the routes. A prefix with parameters is not known here, because each
/// request sets them.
fn known(mount: Option<&NestedPath>) -> Option<&str> {
    mount.map(NestedPath::as_str).filter(|mount| !mount.contains('{'))
}

fn answered(answer: &serde_json::Value) -> Response {
    let headers = [(CONTENT_TYPE, JSON_MEDIA_TYPE), (CACHE_CONTROL, "no-store")];
    (headers, answer.to_string()).into_response()
}

/// A successful sign-in with its cookie.
struct SignedIn {
    person: Principal,
    name: String,
    value: String,
}

impl SignedIn {
    fn by(key: &Key) -> Self {
        let until = now() + SESSION_LASTS;
        let (name, value) = (key.seal.name().to_owned(), key.seal.close(until));
        Self { person: person(key.role, until), name, value }
    }
}

impl Sessions {
    async fn sign_in(&self, body: Body) -> Result<SignedIn, OperationError> {
        let malformed = || {
            let detail = "expected `{\"token\":\"…\"}` or `{\"code\":\"…\"}`";
            OperationError::new(Code::Malformed, detail)
        };
        let late = |_elapsed| {
            OperationError::new(
                Code::RequestTimeout,
                "timed out while reading the body of the request",
            )
        };
        let body = timeout(BODY_READ_MAX, to_bytes(body, BODY_BYTES_MAX)).await.map_err(late)?;
        let body = body.map_err(|error| malformed().because(error))?;
        let shown = serde_json::from_slice(&body).map_err(|error| malformed().because(error))?;
        let (signed_in, detail) = self.keys(|keys| match shown {
            Shown::Token(token) => (
                keys.with_token(token.trim().as_bytes()).map(SignedIn::by),
                "this is not a token of this server",
            ),
            Shown::Code(code) => (
                self.codes.take(&code, now()).then(|| SignedIn::by(&keys.current)),
                "the code was already used, has expired, or belongs to another server",
            ),
        });
        signed_in.ok_or_else(|| {
            let way = "the token is in the file `token` in the data directory, or the file of `--token-file`";
            OperationError::new(Code::Unauthenticated, detail).suggest(way)
        })
    }
}

/// Creates a cookie for this cluster. Scripts cannot read it, and browsers do not send it with
/// requests from other sites.
fn cookie(
    (name, value): (&str, &str),
    lasts: Duration,
    request: &HeaderMap,
    mount: Option<&NestedPath>,
) -> HeaderValue {
    // The browser sends the origin of its page. Behind a proxy, only the origin shows if the
    // connection of the browser is encrypted.
    let is_encrypted =
        request.get(ORIGIN).is_some_and(|from| from.as_bytes().starts_with(b"https:"));
    let cookie = format!(
        "{name}={value}; Path={}; Max-Age={}; HttpOnly; SameSite=Strict{}",
        known(mount).unwrap_or("/"),
        lasts.as_secs(),
        if is_encrypted { "; Secure" } else { "" }
    );
    HeaderValue::try_from(cookie).expect("a name, digits, and the path of a route")
}
