//! CORS for web pages of other origins that may call the node with the token (`--http-origin`).

use std::time::Duration;

use http::HeaderValue;
use tower_http::cors::{AllowHeaders, AllowMethods, CorsLayer, ExposeHeaders};

/// Time for which browsers may cache a preflight response. Some browsers allow no longer time.
const PREFLIGHT_MAX_AGE: Duration = Duration::from_hours(2);

/// Returns a layer that answers the preflight requests of pages of these origins, and lets those pages read every
/// response.
///
/// Cookies are not allowed: a user who is signed in on this node is not signed in on those pages.
pub fn cors_layer(origins: Vec<HeaderValue>) -> CorsLayer {
    CorsLayer::new()
        .allow_origin(origins)
        .allow_methods(AllowMethods::mirror_request())
        .allow_headers(AllowHeaders::mirror_request())
        .expose_headers(ExposeHeaders::any())
        .max_age(PREFLIGHT_MAX_AGE)
}
