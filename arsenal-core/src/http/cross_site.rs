//! Finds out whether a request comes from a web page of another origin. Pure.

use http::{
    HeaderMap, HeaderValue,
    header::{AUTHORIZATION, COOKIE, HOST, ORIGIN, REFERER},
    request::Parts,
    uri::Authority,
};

use crate::{caller::Scheme, headers::CSRF};

/// The header in which a browser says how the page of a request relates to its target.
const FETCH_SITE: &str = "sec-fetch-site";

/// The header by which a browser marks a request that it sends in advance, such as a prefetch.
const PURPOSE: &str = "sec-purpose";

/// A request extension: the page that has sent the request may use the cookies and the basic credentials in it. The server
/// knows more about its own names than the operations do, and has removed those credentials if the page may not.
#[derive(Clone, Copy, Debug)]
pub struct CheckedOrigin;

/// Removes the cookies and the basic credentials of a request that a page of another origin has sent, unless the server has
/// judged that page already. For requests that are passed on without their origin.
pub fn remove_credentials_of_foreign_page(head: &mut Parts) {
    if !is_from_foreign_page(head) {
        return;
    }
    head.headers.remove(COOKIE);
    if !matches!(Scheme::basic().read(&head.headers), Ok(None)) {
        head.headers.remove(AUTHORIZATION);
    }
}

/// Returns true if a page of another origin has sent a request, and the server has not judged that page.
pub(super) fn is_from_foreign_page(head: &Parts) -> bool {
    if head.extensions.get::<CheckedOrigin>().is_some() {
        return false;
    }
    let in_header = || Authority::try_from(head.headers.get(HOST)?.as_bytes()).ok();
    let host = head.uri.authority().cloned().or_else(in_header);
    foreign_page(head, host.as_ref(), &|_origin| false).is_some()
}

/// As [`foreign_origin`], for requests in which a read may be a change.
///
/// Over plain HTTP, a browser names the page of a link or an image only in `Referer`.
pub fn foreign_page<'a>(
    head: &'a Parts,
    host: Option<&Authority>,
    is_own_name: &dyn Fn(&Authority) -> bool,
) -> Option<&'a str> {
    let headers = &head.headers;
    let is_judged = !head.method.is_safe()
        || headers.contains_key(FETCH_SITE)
        || headers.contains_key(ORIGIN)
        || headers.contains_key(CSRF);
    if is_judged {
        return foreign_origin(headers, host, is_own_name);
    }
    let referrer = headers.get(REFERER)?.to_str().unwrap_or("?");
    let path_start = referrer.match_indices('/').nth(2).map_or(referrer.len(), |(index, _)| index);
    Some(&referrer[..path_start]).filter(|origin| !is_own_origin(origin, host, is_own_name))
}

/// Returns the origin of the page that has sent a request, if the page does not belong to this server. Clients other than
/// browsers send no origin.
///
/// `host` is the requested host, and `is_own_name` knows the further names of the server.
pub fn foreign_origin<'a>(
    headers: &'a HeaderMap,
    host: Option<&Authority>,
    is_own_name: &dyn Fn(&Authority) -> bool,
) -> Option<&'a str> {
    let mut origins = headers.get_all(ORIGIN).iter().map(|value| value.to_str().unwrap_or("?"));
    // A proxy may have replaced the host in the request, so the browser's own verdict comes before any comparison.
    let mut fetch_sites = headers.get_all(FETCH_SITE).iter().peekable();
    if fetch_sites.peek().is_some() {
        // `none` means that the user has opened the address. Chromium also sends it when any page asks for a prefetch.
        let is_opened_by_user =
            |site: &HeaderValue| site == "none" && !headers.contains_key(PURPOSE);
        let is_own_page = fetch_sites.all(|site| site == "same-origin" || is_opened_by_user(site));
        return if is_own_page { None } else { Some(origins.next().unwrap_or("?")) };
    }
    // A page of another origin cannot set this header: its browser would first send a preflight request.
    if headers.contains_key(CSRF) {
        return None;
    }
    origins.find(|origin| !is_own_origin(origin, host, is_own_name))
}

/// Returns true if an origin is the requested host with its port, or has one of the server's names.
fn is_own_origin(
    origin: &str,
    host: Option<&Authority>,
    is_own_name: &dyn Fn(&Authority) -> bool,
) -> bool {
    let Some((_scheme, authority)) = origin.split_once("://") else { return false };
    if host.is_some_and(|host| authority.eq_ignore_ascii_case(host.as_str())) {
        return true;
    }
    authority.parse::<Authority>().is_ok_and(|authority| is_own_name(&authority))
}
