//! Finds out whether a request comes from a web page of another origin. Pure.

use http::{HeaderMap, header::ORIGIN, uri::Authority};

use crate::headers::CSRF;

/// The header in which a browser says how the page of a request relates to its target.
const FETCH_SITE: &str = "sec-fetch-site";

/// A request extension: the page that has sent the request may use the cookies and the basic credentials in it. The server
/// knows more about its own names than the operations do, and has removed those credentials if the page may not.
#[derive(Clone, Copy, Debug)]
pub struct CheckedOrigin;

/// Returns the origin of the page that has sent a request, if the page does not belong to this server. Clients other than
/// browsers send no origin.
///
/// `host` is the requested host, and `is_own_name` knows the further names of the server.
pub fn foreign_origin<'a>(
    headers: &'a HeaderMap,
    host: Option<&Authority>,
    is_own_name: &dyn Fn(&str) -> bool,
) -> Option<&'a str> {
    let mut origins = headers.get_all(ORIGIN).iter().map(|value| value.to_str().unwrap_or("?"));
    // A proxy may have replaced the host in the request, so the browser's own verdict comes before any comparison.
    let mut fetch_sites = headers.get_all(FETCH_SITE).iter().peekable();
    if fetch_sites.peek().is_some() {
        // `none` means that the user has opened the address, and no page is involved.
        let is_own_page =
            fetch_sites.all(|site| matches!(site.as_bytes(), b"same-origin" | b"none"));
        return if is_own_page { None } else { Some(origins.next().unwrap_or("?")) };
    }
    // A page of another origin cannot set this header: its browser would first send a preflight request.
    if headers.contains_key(CSRF) {
        return None;
    }
    origins.find(|origin| !is_own_origin(origin, host, is_own_name))
}

/// Returns true if an origin is the requested host with its port, or one of the server's names with any port.
fn is_own_origin(
    origin: &str,
    host: Option<&Authority>,
    is_own_name: &dyn Fn(&str) -> bool,
) -> bool {
    let Some((_scheme, authority)) = origin.split_once("://") else { return false };
    if host.is_some_and(|host| authority.eq_ignore_ascii_case(host.as_str())) {
        return true;
    }
    authority.parse::<Authority>().is_ok_and(|authority| is_own_name(authority.host()))
}
