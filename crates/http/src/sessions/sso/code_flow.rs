//! The sign-in of a browser at the identity provider: the authorization code flow.
//!
//! 1. [`start`] stores an [`Attempt`] in a cookie, and redirects the browser to the provider.
//! 2. The provider redirects the browser to [`callback`], which exchanges the code. The browser then gets a session, or,
//!    if the command `login` has sent the person here, a login code for the terminal.

use arsenal_core::error::{Code, OperationError};
use arsenal_sso::{LoginChallenge, Person, SsoRefusal};
use axum::{
    extract::State,
    response::{AppendHeaders, IntoResponse as _, Redirect, Response},
};
use http::{
    StatusCode,
    header::{CACHE_CONTROL, SET_COOKIE},
    request::Parts,
};

use super::{
    PublicUrl, SsoState,
    attempt::{self, ATTEMPT_LIFETIME, Attempt},
    client_secret,
    login_code::LOGIN_CODE_LIFETIME,
};
use crate::sessions::{cookie::SessionCookie, signer::SessionHolder, unauthenticated};

/// The path at which a browser begins to sign in.
pub(super) const START_PATH: &str = "/-/session/sso";

/// The path to which the provider sends the browser back.
pub(super) const CALLBACK_PATH: &str = "/-/session/sso/callback";

/// The root of the server, relative to [`CALLBACK_PATH`]. A relative address is also right below a path prefix.
const ROOT_FROM_CALLBACK: &str = "../../../";

/// Redirects a browser to the provider. The parameter `login` has the challenge of the command `login`, if any.
pub(super) async fn start(State(state): State<SsoState>, request: Parts) -> Response {
    let server = state.sso.public_url(&request);
    let outcome = redirect_to_provider(&state, &request, &server).await;
    outcome.unwrap_or_else(|error| error_page(&error, &server))
}

async fn redirect_to_provider(
    state: &SsoState,
    request: &Parts,
    server: &PublicUrl,
) -> Result<Response, OperationError> {
    let incomplete = || {
        OperationError::new(Code::Malformed, "the address that `login` has printed is incomplete")
    };
    let login_challenge = match query_parameter(request, "login") {
        Some(text) => Some(LoginChallenge::parse(&text).ok_or_else(incomplete)?),
        None => None,
    };
    let attempt =
        Attempt::new(login_challenge).map_err(|error| OperationError::internal().because(error))?;
    let url = state.sso.provider.authorization_url(&attempt.parameters(server)).await?;

    let mut cookies = attempt::make_room(&request.headers, server);
    cookies.push(attempt.cookie(server));
    let headers = AppendHeaders(cookies.into_iter().map(|cookie| (SET_COOKIE, cookie)));
    Ok((headers, Redirect::to(&url)).into_response())
}

/// Finishes the sign-in of a browser that has returned from the provider.
pub(super) async fn callback(State(state): State<SsoState>, request: Parts) -> Response {
    let server = state.sso.public_url(&request);
    finish_sign_in(&state, &request, &server).await.unwrap_or_else(|refusal| {
        let page = error_page(&refusal.error, &server);
        state.sessions.record_denial(&request, &refusal.into());
        page
    })
}

async fn finish_sign_in(
    state: &SsoState,
    request: &Parts,
    server: &PublicUrl,
) -> Result<Response, SsoRefusal> {
    let attempt = find_attempt(request, server)?;
    let code = authorization_code(request)?;
    let provider = &state.sso.provider;
    let secret = client_secret::current(provider.settings()).await?;
    let person =
        provider.redeem_code(&attempt.parameters(server), &code, secret.as_deref()).await?;

    let mut response = match &attempt.login_challenge {
        Some(challenge) => login_code_page(state, person, challenge, server),
        None => begin_browser_session(state, person, request, server)?,
    };
    response.headers_mut().append(SET_COOKIE, attempt.cookie_removal(server));
    Ok(response)
}

/// Returns the attempt to which a browser has returned.
///
/// The state proves that this browser has begun the attempt. Without this check, a link could sign a person in to the
/// account of the link's author.
fn find_attempt(request: &Parts, server: &PublicUrl) -> Result<Attempt, OperationError> {
    let state = query_parameter(request, "state").unwrap_or_default();
    Attempt::find(&request.headers, &state).ok_or_else(|| {
        let minutes = ATTEMPT_LIFETIME.as_secs() / 60;
        unauthenticated(format!(
            "this browser has not started this sign-in at {server} in the last {minutes} \
             minutes, or has already finished it"
        ))
        .suggest("if people open this server under another address, set --oidc-public-url to that address")
    })
}

/// Returns the code from the provider, or the provider's reason for sending none.
fn authorization_code(request: &Parts) -> Result<String, OperationError> {
    if let Some(code) = query_parameter(request, "code") {
        return Ok(code);
    }
    let error = query_parameter(request, "error").unwrap_or_else(|| String::from("no code"));
    let reason = match query_parameter(request, "error_description") {
        Some(description) => format!("{error:.100}: {description:.300}"),
        None => format!("{error:.100}"),
    };
    Err(unauthenticated(format!(
        "the provider has refused: {}",
        reason.replace(char::is_control, " ")
    )))
}

/// Gives the browser a session, and redirects it to the first page of Arsenal.
fn begin_browser_session(
    state: &SsoState,
    person: Person,
    request: &Parts,
    server: &PublicUrl,
) -> Result<Response, OperationError> {
    let lifetime = state.sso.provider.settings().session_lifetime;
    let session = state.sessions.begin_session(&SessionHolder::Person(person), lifetime)?;
    state.sessions.audit_success(request, &session.caller, "ok");
    let cookie = SessionCookie {
        name: &session.cookie_name,
        value: &session.value,
        max_age: lifetime,
        is_secure: server.is_https(),
    };
    let home = format!("{ROOT_FROM_CALLBACK}{}", state.sessions.home());
    Ok(([(SET_COOKIE, cookie.to_header(request))], Redirect::to(&home)).into_response())
}

/// Returns the page from which a person copies the login code. The audit records the sign-in when the code is redeemed.
fn login_code_page(
    state: &SsoState,
    person: Person,
    challenge: &LoginChallenge,
    server: &PublicUrl,
) -> Response {
    let name = person.name.clone();
    let code = state.sessions.issue_login_code(person, challenge);
    let minutes = LOGIN_CODE_LIFETIME.as_secs() / 60;
    let text = format!(
        "To sign in to {server} as {name}, paste this code into the terminal in which you have run `login`, within \
         {minutes} minutes:\n\n{code}\n\nIf somebody else has sent you here, close this page. The code would give \
         them your rights.\n"
    );
    ([(CACHE_CONTROL, "no-store")], text).into_response()
}

/// Returns the last value of a parameter in the query of a request.
fn query_parameter(request: &Parts, name: &str) -> Option<String> {
    let query = request.uri.query().unwrap_or_default();
    let matching = form_urlencoded::parse(query.as_bytes()).filter(|(key, _)| key == name);
    matching.last().map(|(_, value)| value.into_owned())
}

/// Returns the page for a failed sign-in. It is plain text and not a problem document, because a person reads it.
fn error_page(error: &OperationError, server: &PublicUrl) -> Response {
    let hint = match error.to_problem("").suggestion {
        Some(suggestion) => format!("Hint: {suggestion}.\n"),
        None => String::new(),
    };
    let detail = error.detail();
    let text = format!("The sign-in has failed: {detail}.\n{hint}\nTry again at {server}/\n");
    let status = StatusCode::from_u16(error.status()).unwrap_or(StatusCode::UNAUTHORIZED);
    (status, text).into_response()
}
