//! The HTTP client for other systems: notifications, and collectors of telemetry. It blocks its thread.

use std::{sync::Arc, time::Duration};

use base64::{Engine as _, engine::general_purpose::STANDARD};
use http::{HeaderValue, Request, Response, Uri, header::AUTHORIZATION};
use percent_encoding::percent_decode_str;
use tokio_rustls::rustls::crypto::aws_lc_rs;
use ureq::{
    Agent, Body, SendBody,
    middleware::MiddlewareNext,
    tls::{RootCerts, TlsConfig},
};

/// The longest time for one request.
const SENT_WITHIN: Duration = Duration::from_secs(10);

/// Returns a client that trusts the certificates of the system, and uses a proxy if the environment names one
/// (`HTTPS_PROXY`, `NO_PROXY`). An answer with an error status is an answer.
pub(crate) fn agent() -> Agent {
    let tls = TlsConfig::builder()
        .root_certs(RootCerts::PlatformVerifier)
        .unversioned_rustls_crypto_provider(Arc::new(aws_lc_rs::default_provider()))
        .build();
    let config = Agent::config_builder()
        .timeout_global(Some(SENT_WITHIN))
        .http_status_as_error(false)
        .max_redirects(0)
        .user_agent(concat!("arsenal/", env!("CARGO_PKG_VERSION")))
        .tls_config(tls)
        .middleware(authorize)
        .build();
    config.new_agent()
}

/// Returns the address of an endpoint below the address of a service. The address may already end
/// with the path of one of the `known` endpoints, because manuals show it both ways.
pub(crate) fn below(service: &Uri, known: &[&str], path: &str) -> String {
    let scheme = service.scheme_str().unwrap_or_default();
    let authority = service.authority().map_or("", http::uri::Authority::as_str);
    let base = service.path().trim_end_matches('/');
    let base = known.iter().find_map(|known| base.strip_suffix(known)).unwrap_or(base);
    let query = service.query().map(|query| format!("?{query}")).unwrap_or_default();
    format!("{scheme}://{authority}{base}{path}{query}")
}

/// Sends the user and the password of an address. ureq would send them without decoding `%40`.
fn authorize(
    mut request: Request<SendBody<'_>>,
    next: MiddlewareNext<'_>,
) -> Result<Response<Body>, ureq::Error> {
    if let Some(credentials) = credentials(request.uri()) {
        request.headers_mut().entry(AUTHORIZATION).or_insert(credentials);
    }
    next.handle(request)
}

fn credentials(address: &Uri) -> Option<HeaderValue> {
    let (both, _) = address.authority()?.as_str().rsplit_once('@')?;
    let (user, password) = both.split_once(':').unwrap_or((both, ""));
    let plain: Vec<u8> = percent_decode_str(&format!("{user}:{password}")).collect();
    let mut value = HeaderValue::try_from(format!("Basic {}", STANDARD.encode(plain))).ok()?;
    value.set_sensitive(true);
    Some(value)
}
