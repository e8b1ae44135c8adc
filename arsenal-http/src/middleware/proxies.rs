//! Forwarding headers of trusted proxies (`--http-trust`).

use std::net::SocketAddr;

use axum::extract::ConnectInfo;
use http::{HeaderMap, request::Parts, uri::Authority};
use ipnet::IpNet;

/// The host that the browser requested, before the proxy replaced it.
const HOST: &str = "x-forwarded-host";

/// The user who signed in at the proxy.
const USER: &str = "x-forwarded-user";

/// Maximum length of an accepted user name.
const USER_BYTES_MAX: usize = 100;

/// The forwarded host and user; empty if the request does not come from a trusted proxy.
#[derive(Debug, Default)]
pub(super) struct Told<'a> {
    pub(super) host: Option<Authority>,
    pub(super) user: Option<&'a str>,
}

impl<'a> Told<'a> {
    pub(super) fn of(request: &'a Parts, trusted: &[IpNet]) -> Self {
        if trusted.is_empty() || !is_from(request, trusted) {
            return Self::default();
        }
        // In a chain of proxies, the first value comes from the proxy that received the browser's
        // request.
        let first = |name| text(&request.headers, name)?.split(',').next().map(str::trim);
        let host = first(HOST).and_then(|host| host.parse().ok());
        let user = text(&request.headers, USER).map(str::trim);
        let user = user.filter(|user| !user.is_empty() && user.len() <= USER_BYTES_MAX);
        Self { host, user }
    }
}

fn is_from(request: &Parts, networks: &[IpNet]) -> bool {
    let peer = request.extensions.get::<ConnectInfo<SocketAddr>>();
    let peer = peer.map(|peer| peer.0.ip().to_canonical());
    peer.is_some_and(|peer| networks.iter().any(|network| network.contains(&peer)))
}

fn text<'a>(headers: &'a HeaderMap, name: &str) -> Option<&'a str> {
    headers.get(name)?.to_str().ok()
}
