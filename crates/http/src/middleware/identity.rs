//! Identifies the caller of a request: by a token, by a session cookie, as a user of this machine, or as `nobody`.

use std::net::SocketAddr;

use arsenal_access::tokens::CallerName;
use arsenal_core::{
    error::{Code, OperationError},
    http::is_docs_file,
    principal::Principal,
};
use axum::extract::ConnectInfo;
use http::{Version, request::Parts, uri::Authority};

use super::host;
use crate::sessions::{Denial, SESSION_PATH, Sessions};

/// Headers that proxies add. Behind a proxy, a loopback address does not identify a local user.
const FORWARDING_HEADERS: [&str; 3] = ["forwarded", "x-real-ip", "via"];

/// The prefix of further headers that proxies add.
const FORWARDING_HEADER_PREFIX: &str = "x-forwarded-";

/// Paths that are open to everybody: the health checks, the sign-in page, and the route to sign in.
const OPEN_PATHS: [&str; 5] = ["/healthz", "/readyz", "/", "/-", SESSION_PATH];

/// The path prefix of the sign-in page's files.
const ASSETS_PREFIX: &str = "/-/assets/";

/// The treatment of requests from this machine that have no credentials.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum LocalReads {
    /// Such requests may read.
    Allowed,
    /// Such requests are treated like those from other machines.
    Refused,
}

/// Returns the caller of a request with an `Authorization` header. `token` is the bearer token in that header, and
/// `proxy_user` is the user whom a trusted proxy reports.
///
/// # Errors
///
/// Returns an error if the header has no valid token, even if the path needs no credentials.
pub(super) fn with_token(
    token: Option<&[u8]>,
    proxy_user: Option<&str>,
    sessions: &Sessions,
) -> Result<Principal, Denial> {
    let outcome = token.and_then(|token| sessions.caller_with_token(token));
    let Some(outcome) = outcome else { return Err(unknown_credentials(sessions).into()) };
    let caller = outcome?;
    let Some(user) = proxy_user else { return Ok(caller) };
    let name = CallerName::for_proxy_user(user, &caller);
    Ok(caller.renamed(name))
}

/// Returns the caller of a request without an `Authorization` header.
///
/// # Errors
///
/// Returns an error if the request needs credentials.
pub(super) fn without_token(
    request: &Parts,
    host: Option<&Authority>,
    sessions: &Sessions,
    local_reads: LocalReads,
) -> Result<Principal, OperationError> {
    if let Some(caller) = sessions.caller_with_cookie(request)? {
        return Ok(caller);
    }
    let path = request.uri.path();
    #[cfg(feature = "sso")]
    if sessions.sso.is_some() && crate::sessions::SingleSignOn::OPEN_PATHS.contains(&path) {
        return Ok(Principal::nobody());
    }
    if local_reads == LocalReads::Allowed && is_local(request, host) {
        return Ok(Principal::local_reader());
    }
    if OPEN_PATHS.contains(&path) || path.starts_with(ASSETS_PREFIX) || is_docs_file(path) {
        return Ok(Principal::nobody());
    }
    #[cfg(feature = "sso")]
    if sessions.sso.is_some() {
        let hint = "sign in with the command `login`, or use a named token";
        return Err(unauthenticated("credentials are required").suggest(hint));
    }
    Err(credentials_required(host, local_reads))
}

/// Returns true if both the client and the requested host are this machine, without a proxy in between.
fn is_local(request: &Parts, host: Option<&Authority>) -> bool {
    let is_peer_loopback = request
        .extensions
        .get::<ConnectInfo<SocketAddr>>()
        .is_some_and(|ConnectInfo(peer)| peer.ip().to_canonical().is_loopback());
    is_peer_loopback && host.is_some_and(host::is_loopback) && !is_forwarded(request)
}

/// Returns true if the request came through a proxy.
fn is_forwarded(request: &Parts) -> bool {
    // Many proxies add no headers but send HTTP/1.0, for example nginx by default.
    if request.version < Version::HTTP_11 {
        return true;
    }
    request.headers.keys().any(|name| {
        let name = name.as_str();
        FORWARDING_HEADERS.contains(&name) || name.starts_with(FORWARDING_HEADER_PREFIX)
    })
}

/// Returns the refusal of an `Authorization` header that has no token of any known kind.
#[cfg_attr(not(feature = "sso"), expect(unused_variables, reason = "only single sign-on reads it"))]
fn unknown_credentials(sessions: &Sessions) -> OperationError {
    let error = unauthenticated("unknown credentials");
    #[cfg(feature = "sso")]
    if sessions.sso.is_some() {
        return error.suggest(
            "send a token of this server, or an access token of the identity provider that is a signed JWT; opaque \
             and encrypted tokens of the provider cannot be checked",
        );
    }
    error
}

/// Returns the refusal of a request without credentials, which says why the request does not count as a local read.
fn credentials_required(host: Option<&Authority>, local_reads: LocalReads) -> OperationError {
    let detail = if local_reads == LocalReads::Refused {
        "credentials are required"
    } else if host.is_some_and(|host| !host::is_loopback(host)) {
        "credentials are required, except on the server's own machine under `localhost`"
    } else {
        "credentials are required from other machines and through proxies"
    };
    unauthenticated(detail)
}

/// Returns a refusal with a hint at the token file.
fn unauthenticated(detail: &str) -> OperationError {
    OperationError::new(Code::Unauthenticated, detail).suggest(
        "send `Authorization: Bearer …` with the token of this server, from the file `token` in \
         the data directory or the file of `--token-file`",
    )
}
