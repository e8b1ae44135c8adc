//! The one HTTP client of Arsenal's crates: for nodes, webhooks and collectors alike.

use std::{env, error::Error as _, time::Duration};

use bytes::Bytes;
use futures_util::Stream;
use http_body_util::BodyDataStream;
use reqwest::{Body, Client, ClientBuilder, Response, redirect::Policy};

use crate::Error;

/// The time after which an address that does not answer is given up.
const CONNECT_MAX: Duration = Duration::from_secs(5);

/// Returns a client for one server. It trusts the authorities of the system and these (PEM), takes proxies from the
/// environment, and follows no redirects.
pub fn client(server: &str, authorities: &[u8]) -> Result<Client, Error> {
    ensure_supported(server)?;
    #[cfg(feature = "tls")]
    let built = {
        let authorities = reqwest::Certificate::from_pem_bundle(authorities)
            .map_err(|error| Error::Unusable(format!("cannot read a certificate: {error}")))?;
        let without_system = || builder(server).tls_certs_only(authorities.clone()).build();
        // Reading the authorities of the system takes longer than a local request.
        if server.starts_with("http:") && is_loopback(server) {
            without_system()
        } else {
            // A system may have none, as small containers do. A request over TLS then fails by itself.
            let with_system = builder(server).tls_certs_merge(authorities.clone()).build();
            with_system.or_else(|_none| without_system())
        }
    };
    #[cfg(not(feature = "tls"))]
    let built = {
        // Without TLS, no certificate is ever checked.
        let _ = authorities;
        builder(server).build()
    };
    built.map_err(|error| Error::Unusable(reason(&error)))
}

/// Refuses an address with `https` in a program without TLS. The message omits the address, which may hold a secret.
pub fn ensure_supported(server: &str) -> Result<(), Error> {
    let is_https = server.get(..6).is_some_and(|scheme| scheme.eq_ignore_ascii_case("https:"));
    if is_https && !cfg!(feature = "tls") {
        return Err(Error::Unusable(String::from(
            "an address with https needs the feature `tls`, and this program was built without it",
        )));
    }
    Ok(())
}

fn builder(server: &str) -> ClientBuilder {
    let builder = Client::builder()
        .user_agent(concat!("arsenal/", env!("CARGO_PKG_VERSION")))
        .connect_timeout(CONNECT_MAX)
        .redirect(Policy::none());
    // A proxy cannot reach the loopback interface of this machine, and must not get the token.
    if is_loopback(server) || is_exempt_from_proxy(server) { builder.no_proxy() } else { builder }
}

/// Returns true if a pattern with a star in `NO_PROXY` names the server. reqwest only knows domains and networks.
fn is_exempt_from_proxy(server: &str) -> bool {
    let exempt = env::var("NO_PROXY").or_else(|_| env::var("no_proxy")).unwrap_or_default();
    let url = reqwest::Url::parse(server).ok();
    let host = url.as_ref().and_then(|url| url.host_str());
    host.is_some_and(|host| exempt.split(',').any(|pattern| matches_star(pattern.trim(), host)))
}

/// Returns true for a pattern such as `*.corp` or `10.*` that the host matches. The host is in lower case.
fn matches_star(pattern: &str, host: &str) -> bool {
    let pattern = pattern.to_ascii_lowercase();
    pattern.strip_prefix('*').is_some_and(|end| host.ends_with(end))
        || pattern.strip_suffix('*').is_some_and(|start| host.starts_with(start))
}

/// Returns the body of a response as it arrives. The feature `stream` of reqwest does the same, but its dependencies for
/// the web would move eight versions in the lock file of a program.
pub fn chunks(response: Response) -> impl Stream<Item = reqwest::Result<Bytes>> + Send + Unpin {
    BodyDataStream::new(Body::from(response))
}

/// Returns the innermost reason of an error: the outer ones repeat the address, which may hold a secret.
pub fn reason(error: &reqwest::Error) -> String {
    if error.is_timeout() {
        return String::from("timed out");
    }
    let causes = std::iter::successors(error.source(), |&cause| cause.source());
    let Some(reason) = causes.last().map(ToString::to_string) else {
        return String::from("the request failed");
    };
    // rustls reads an answer in plain HTTP as a record of an unknown type. This crate does not depend on its types.
    if reason.contains("InvalidContentType") {
        return String::from(
            "this address does not speak TLS; it may need http:// in place of https://",
        );
    }
    reason
}

/// Returns true if the address names this machine.
pub fn is_loopback(server: &str) -> bool {
    let Ok(url) = reqwest::Url::parse(server) else { return false };
    let host = url.host_str().unwrap_or_default().trim_matches(['[', ']']);
    host == "localhost"
        || host.parse::<std::net::IpAddr>().is_ok_and(|address| address.is_loopback())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_star_in_no_proxy_stands_for_the_start_or_the_end_of_a_host() {
        assert!(matches_star("*.Corp", "alerts.eu.corp") && matches_star("10.*", "10.1.2.3"));
        assert!(!matches_star("*.corp", "notcorp") && !matches_star("10.*", "110.1.2.3"));
        assert!(!matches_star("corp", "corp") && !matches_star("", "corp"), "reqwest judges these");
    }
}
