//! Requests to other systems: notifications, and collectors of telemetry.

use std::time::Duration;

use http::Uri;

/// The longest time for one request.
pub(crate) const SENT_WITHIN: Duration = Duration::from_secs(10);

/// Returns the address of an endpoint below the address of a service. The address may already end
/// with the path of one of the `known` endpoints, because manuals show it both ways.
pub(crate) fn below(service: &Uri, known: &[&str], path: &str) -> String {
    let scheme = service.scheme_str().unwrap_or_default();
    let authority = service.authority().map_or("", http::uri::Authority::as_str);
    let base = service.path().trim_end_matches('/');
    let base = known.iter().find_map(|known| base.strip_suffix(known)).unwrap_or(base);
    let query = service.query().map_or_default(|query| format!("?{query}"));
    format!("{scheme}://{authority}{base}{path}{query}")
}
