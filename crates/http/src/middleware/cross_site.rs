//! Protects against cross-site requests from web pages of other origins.

use arsenal_core::{error::OperationError, headers::CSRF, http::foreign_origin};
use http::{Method, header, request::Parts, uri::Authority};

use super::HostName;

/// Refuses the requests from web pages of other origins that could do harm: changes, and the opening of a WebSocket,
/// over which the page could read.
///
/// Plain reads are harmless: without CORS headers, the browser does not give the response to the page.
///
/// `host` is the requested host, and `names` are the public host names of the node.
pub(super) fn check(
    request: &Parts,
    host: Option<&Authority>,
    names: &[HostName],
) -> Result<(), OperationError> {
    let is_read = matches!(request.method, Method::GET | Method::HEAD | Method::OPTIONS);
    if is_read && !request.headers.contains_key(header::UPGRADE) {
        return Ok(());
    }
    // A page of another origin cannot set this header: its browser would first send a preflight request, which is refused.
    if request.headers.contains_key(CSRF) {
        return Ok(());
    }
    let is_own_name = |origin: &Authority| names.iter().any(|own| own.is(origin.host()));
    match foreign_origin(&request.headers, host, &is_own_name) {
        None => Ok(()),
        Some(origin) => Err(refusal_of(origin)),
    }
}

/// Returns true if a page has a public name of the node, with the port of that name.
///
/// Browsers send the cookies of a name to all its ports, on which other programs may serve pages.
pub(super) fn is_public_name(
    page: &Authority,
    host: Option<&Authority>,
    names: &[HostName],
) -> bool {
    let has_default_port =
        |authority: &Authority| matches!(authority.port_u16(), None | Some(80 | 443));
    let Some(name) = names.iter().find(|own| own.is(page.host())) else { return false };
    let is_served_elsewhere =
        host.is_some_and(|host| name.is(host.host()) && !has_default_port(host));
    has_default_port(page) && !is_served_elsewhere
}

/// Returns the refusal of a form of another origin that is sent to an open operation.
pub(super) fn refusal_of_form(origin: &str) -> OperationError {
    let error = OperationError::forbidden("a web page of another origin may not request this");
    if !origin.contains("://") {
        return error;
    }
    error.suggest(format!(
        "to accept the forms of this page, start the server with `--http-origin {origin:.100}`"
    ))
}

/// Returns the refusal of a page of another origin. The page may be the node's own behind a proxy, so the hint also names the
/// setting for that case.
fn refusal_of(origin: &str) -> OperationError {
    let error = OperationError::forbidden("a web page of another origin may not request this");
    let Some((_scheme, authority)) = origin.split_once("://") else { return error };
    let Ok(authority) = authority.parse::<Authority>() else { return error };
    let name = format!("{:.100}", authority.host());
    error.suggest(format!(
        "a page needs a token in `Authorization`, and its origin in `--http-origin`; if `{name}` is a host name of this \
         server, start it with `--http-name {name}`"
    ))
}
