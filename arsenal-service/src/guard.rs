//! Puts routes behind the access rules of the settings.

use arsenal_http::{
    middleware::{AnsweredBy, Gate, GateRules, for_pages_of},
    sessions::Sessions,
};
use tower::{Layer as _, util::Either};
use tower_http::cors::Cors;

use crate::config::HttpConfig;

/// Routes behind the access rules, with CORS for pages of other origins if configured.
pub type Guarded<S> = Either<Cors<Gate<S>>, Gate<S>>;

/// Applies the access rules to routes.
pub fn guard<S>(
    http: &HttpConfig,
    sessions: Sessions,
    answered_by: AnsweredBy,
    routes: S,
) -> Guarded<S> {
    let HttpConfig { names, trusted, asks_always, origins, .. } = http.clone();
    let gate = Gate::new(GateRules { names, trusted, asks_always, sessions, answered_by }, routes);
    if origins.is_empty() {
        Either::Right(gate)
    } else {
        Either::Left(for_pages_of(origins).layer(gate))
    }
}
