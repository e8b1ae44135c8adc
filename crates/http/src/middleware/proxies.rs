//! The forwarding headers of trusted proxies (`--http-trust`). Any client can send these headers, so they are ignored
//! unless the connection comes from a trusted network.

use std::net::{IpAddr, SocketAddr};

use axum::extract::ConnectInfo;
use http::{HeaderMap, request::Parts, uri::Authority};
use ipnet::IpNet;

/// The header with the host that the client requested, before the proxy replaced it.
const FORWARDED_HOST: &str = "x-forwarded-host";

/// The header with the scheme that the client used, before the proxy decrypted the connection.
#[cfg(feature = "sso")]
const FORWARDED_PROTO: &str = "x-forwarded-proto";

/// The header with the user who signed in at the proxy.
const FORWARDED_USER: &str = "x-forwarded-user";

/// The header to which each proxy appends the address from which it received the request.
const FORWARDED_FOR: &str = "x-forwarded-for";

/// Maximum length of an accepted user name, which becomes part of log lines and of the audit.
const USER_BYTES_MAX: usize = 100;

/// The facts that a trusted proxy reports about a request. All are `None` if the request has another sender.
#[derive(Debug, Default)]
pub(super) struct ForwardedHeaders<'a> {
    /// The host that the client requested.
    pub(super) host: Option<Authority>,
    /// The user who signed in at the proxy.
    pub(super) user: Option<&'a str>,
}

impl<'a> ForwardedHeaders<'a> {
    /// Reads the headers of a request, if its connection comes from one of the `trusted` networks.
    pub(super) fn of(request: &'a Parts, trusted: &[IpNet]) -> Self {
        if !is_from_trusted_proxy(request, trusted) {
            return Self::default();
        }
        let host = first_value(&request.headers, FORWARDED_HOST).and_then(|host| host.parse().ok());
        let user = header_text(&request.headers, FORWARDED_USER)
            .map(str::trim)
            .filter(|user| !user.is_empty() && user.len() <= USER_BYTES_MAX);
        Self { host, user }
    }
}

/// Stores the scheme and the host that a trusted proxy reports in a request, where single sign-on finds them.
#[cfg(feature = "sso")]
pub(super) fn attach_origin(request: &mut Parts, trusted: &[IpNet]) {
    use http::uri::Scheme;

    if !is_from_trusted_proxy(request, trusted) {
        return;
    }
    let scheme = match first_value(&request.headers, FORWARDED_PROTO) {
        Some(name) if name.eq_ignore_ascii_case("https") => Some(Scheme::HTTPS),
        Some(name) if name.eq_ignore_ascii_case("http") => Some(Scheme::HTTP),
        _ => None,
    };
    let host = ForwardedHeaders::of(request, trusted).host;
    request.extensions.insert(crate::sessions::ProxiedOrigin { scheme, host });
}

/// Returns the address of the client: the nearest sender of the request that is not a trusted proxy.
///
/// The chain in `X-Forwarded-For` is followed from its end. An entry is believed only if a trusted proxy has appended it,
/// because the client can invent all earlier entries.
pub(super) fn client_address(request: &Parts, trusted: &[IpNet]) -> Option<IpAddr> {
    let mut sender = peer_address(request)?;
    if !is_in(sender, trusted) {
        return Some(sender);
    }
    let lines = request.headers.get_all(FORWARDED_FOR).iter().rev();
    for entry in lines.flat_map(|line| line.as_bytes().rsplit(|byte| *byte == b',')) {
        let Some(previous_sender) = parse_address(entry) else { break };
        sender = previous_sender;
        if !is_in(sender, trusted) {
            break;
        }
    }
    Some(sender)
}

/// Parses an entry of `X-Forwarded-For`. Some proxies add the port.
fn parse_address(entry: &[u8]) -> Option<IpAddr> {
    let text = str::from_utf8(entry).ok()?.trim();
    let address = match text.parse::<IpAddr>() {
        Ok(address) => address,
        Err(_) => text.parse::<SocketAddr>().ok()?.ip(),
    };
    Some(address.to_canonical())
}

fn is_from_trusted_proxy(request: &Parts, trusted: &[IpNet]) -> bool {
    !trusted.is_empty() && peer_address(request).is_some_and(|peer| is_in(peer, trusted))
}

/// Returns true if an address is in one of the networks.
pub(super) fn is_in(address: IpAddr, networks: &[IpNet]) -> bool {
    networks.iter().any(|network| network.contains(&address))
}

/// Returns the address of the other end of the connection. An IPv4 client of an IPv6 socket gets its IPv4 address.
fn peer_address(request: &Parts) -> Option<IpAddr> {
    let ConnectInfo(peer) = request.extensions.get::<ConnectInfo<SocketAddr>>()?;
    Some(peer.ip().to_canonical())
}

/// Returns the first value of a list. In a chain of proxies, it comes from the proxy that received the client's request.
fn first_value<'a>(headers: &'a HeaderMap, name: &str) -> Option<&'a str> {
    header_text(headers, name)?.split(',').next().map(str::trim)
}

fn header_text<'a>(headers: &'a HeaderMap, name: &str) -> Option<&'a str> {
    headers.get(name)?.to_str().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the client of a request from `peer`, if the proxies in 10.0.0.0/8 are trusted.
    fn client_of(peer: &str, forwarded_for: &[u8]) -> String {
        let peer = ConnectInfo(SocketAddr::new(peer.parse().unwrap(), 1));
        let request = http::Request::get("/").header(FORWARDED_FOR, forwarded_for).extension(peer);
        let (head, ()) = request.body(()).unwrap().into_parts();
        client_address(&head, &["10.0.0.0/8".parse().unwrap()]).unwrap().to_string()
    }

    #[test]
    fn a_client_can_neither_choose_nor_hide_its_address() {
        assert_eq!(client_of("192.0.2.9", b"192.0.2.1"), "192.0.2.9");
        assert_eq!(client_of("10.0.0.1", b"192.0.2.1, 192.0.2.9:80, 10.0.0.2"), "192.0.2.9");
        assert_eq!(client_of("10.0.0.1", b"\xe9, 192.0.2.9"), "192.0.2.9");
    }
}
