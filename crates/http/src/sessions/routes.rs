//! The routes at `/-/session`, with which clients sign in and out and create sign-in codes.

use std::{sync::Arc, time::Duration};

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
    extract::{Request, State},
    response::{AppendHeaders, IntoResponse as _, Response},
    routing::{get, post},
};
use http::{
    StatusCode,
    header::{CACHE_CONTROL, CONTENT_TYPE, ORIGIN, SET_COOKIE},
    request::Parts,
};
use serde_json::{Value, json};
use tokio::time::timeout;

use super::{
    ActiveSession, Denial, SESSION_LIFETIME, SESSION_TOKEN_PREFIX, Sessions, bearer_token,
    cookie::{self, SessionCookie, mount_path},
    session_in_token,
    sign_in::SignInRequest,
    token_files::FileToken,
};

/// The path to sign in and out.
pub const SESSION_PATH: &str = "/-/session";

/// Maximum size of a sign-in request. Each of the two tokens of `login` may list hundreds of groups.
const BODY_BYTES_MAX: usize = 64 << 10;

/// Returns the routes at and below [`SESSION_PATH`], and the metadata of single sign-on.
pub fn routes(sessions: Sessions) -> Router {
    let routes = Router::new();
    #[cfg(feature = "sso")]
    let routes = routes.merge(super::sso::routes(&sessions));
    routes
        .route(SESSION_PATH, get(describe_sign_in).post(sign_in).delete(sign_out))
        .route("/-/session/codes", post(create_code))
        .with_state(sessions)
}

/// Answers `GET /-/session` with the client for single sign-on, or with `null` if people can only sign in with tokens.
#[cfg_attr(
    not(feature = "sso"),
    expect(unused_variables, reason = "only single sign-on reads them")
)]
async fn describe_sign_in(State(sessions): State<Sessions>, request: Parts) -> Response {
    #[cfg(feature = "sso")]
    if let Some(sso) = &sessions.sso {
        return uncached_json(&sso.describe(&request));
    }
    uncached_json(&json!({ "single_sign_on": null }))
}

/// Answers `POST /-/session` with a new session: as a cookie for a page, or as a token for the command line.
async fn sign_in(State(sessions): State<Sessions>, request: Request) -> Response {
    let (head, body) = request.into_parts();
    try_sign_in(&sessions, &head, body).await.unwrap_or_else(|denial| {
        sessions.record_denial(&head, &denial);
        problem(denial.error(), &head.headers)
    })
}

async fn try_sign_in(sessions: &Sessions, head: &Parts, body: Body) -> Result<Response, Denial> {
    let request = read_sign_in_request(body).await?;
    let session = sessions.sign_in(&request).await?;
    sessions.audit_success(head, &session.caller, "ok");

    let caller = Caller::from(&session.caller);
    if request.is_from_command_line() {
        let token = format!("{SESSION_TOKEN_PREFIX}{}", session.value);
        return Ok(uncached_json(&json!({ "caller": caller, "token": token })));
    }
    let cookie = SessionCookie {
        name: &session.cookie_name,
        value: &session.value,
        max_age: SESSION_LIFETIME,
        is_secure: is_from_https_page(head),
    };
    let answer = uncached_json(&json!({ "caller": caller }));
    Ok(([(SET_COOKIE, cookie.to_header(head))], answer).into_response())
}

/// Answers `DELETE /-/session`: ends the sessions of the request, and removes their cookies.
async fn sign_out(State(sessions): State<Sessions>, request: Request) -> Response {
    let (head, _body) = request.into_parts();
    let session_in_header = bearer_token(&head.headers).and_then(session_in_token);
    let mut removals = Vec::new();
    let mut response = StatusCode::NO_CONTENT.into_response();
    // A browser can have one cookie for each token file. The list is copied, because no lock is held across an `await`.
    let file_tokens: Vec<Arc<FileToken>> = sessions.file_tokens().iter().cloned().collect();
    for file_token in file_tokens {
        let name = file_token.signer.cookie_name();
        let is_secure = is_from_https_page(&head);
        let removal = SessionCookie { name, value: "", max_age: Duration::ZERO, is_secure };
        removals.push((SET_COOKIE, removal.to_header(&head)));

        let value = session_in_header.or_else(|| cookie::find(&head.headers, name));
        let Some(active) = value.and_then(|value| sessions.resume(&file_token, value)) else {
            continue;
        };
        match end_session(&sessions, &head, &active).await {
            Ok(true) => {}
            Ok(false) => response = StatusCode::ACCEPTED.into_response(),
            Err(error) => response = problem(&error, &head.headers),
        }
    }
    (AppendHeaders(removals), response).into_response()
}

/// Stores the sign-out of a session, and records it in the audit. Returns false if so far only this node knows of it.
async fn end_session(
    sessions: &Sessions,
    request: &Parts,
    active: &ActiveSession,
) -> Result<bool, OperationError> {
    let ActiveSession { caller, session } = active;
    let credential_id = caller.credential().map_or("", |credential| &credential.id);
    let outcome =
        sessions.access.sign_outs.end(&session.id, credential_id, session.expires_at).await;
    match &outcome {
        Ok(_) => sessions.audit_success(request, caller, "signed_out"),
        Err(error) => sessions.audit_failure(request, error),
    }
    outcome
}

/// Answers `POST /-/session/codes` with a one-time code, and the path at which a browser signs in with the code.
async fn create_code(State(sessions): State<Sessions>, request: Request) -> Response {
    let (head, body) = request.into_parts();
    match try_create_code(&sessions, &head) {
        Ok(code) => {
            let mount = mount_path(&head).unwrap_or_default();
            let path = format!("{mount}/{}#/now?sign-in={code}", sessions.home());
            uncached_json(&json!({ "code": code, "path": path }))
        }
        Err(error) => {
            let response = problem(&error, &head.headers);
            let Ok(response) = Refusal::new(Request::from_parts(head, body), response).await;
            response
        }
    }
}

fn try_create_code(sessions: &Sessions, request: &Parts) -> Result<String, OperationError> {
    // A code begins a new session of the main token file. With a code, a session could extend itself, and a named token
    // could escape its scopes and its revocation.
    let caller = request.extensions.get::<Principal>();
    let Some(caller) = caller.filter(|caller| has_admin_token_file(caller)) else {
        let error = OperationError::forbidden(
            "creating a sign-in code requires a token with full access, from a token file",
        );
        sessions.audit_failure(request, &error);
        return Err(error);
    };
    sessions.audit_success(request, caller, "ok");
    sessions.new_code().map_err(|error| OperationError::internal().because(error))
}

/// Returns true if the caller has presented an admin token of a token file. Sessions have an end, and named tokens and
/// people have a grant.
fn has_admin_token_file(caller: &Principal) -> bool {
    caller.role() == Role::Admin && caller.until().is_none() && caller.grant().is_none()
}

/// Reads the body of a sign-in request, within the limits of time and size.
async fn read_sign_in_request(body: Body) -> Result<SignInRequest, OperationError> {
    let malformed = || {
        let detail = "expected `{\"token\":\"…\"}` or `{\"code\":\"…\"}`";
        OperationError::new(Code::Malformed, detail)
    };
    let Ok(bytes) = timeout(BODY_READ_MAX, to_bytes(body, BODY_BYTES_MAX)).await else {
        let detail = "timed out while reading the body of the request";
        return Err(OperationError::new(Code::RequestTimeout, detail));
    };
    let bytes = bytes.map_err(|error| malformed().because(error))?;
    serde_json::from_slice(&bytes).map_err(|error| malformed().because(error))
}

/// Returns true if the request comes from a page that was loaded over HTTPS. Behind a proxy, only the header `Origin`
/// shows whether the connection of the browser is encrypted.
fn is_from_https_page(request: &Parts) -> bool {
    request.headers.get(ORIGIN).is_some_and(|origin| origin.as_bytes().starts_with(b"https:"))
}

/// Returns a JSON response that no cache may store.
pub(super) fn uncached_json(answer: &Value) -> Response {
    let headers = [(CONTENT_TYPE, JSON_MEDIA_TYPE), (CACHE_CONTROL, "no-store")];
    (headers, answer.to_string()).into_response()
}
