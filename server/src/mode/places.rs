//! The paths that always belong to the real node, regardless of the addressed cluster.

use arsenal_core::registry::{DASHBOARD_PATH, OWN_PATHS, Registry};

/// The pages of the program, and the operations that control the simulation.
const OTHERS: [&str; 7] = [
    "/",
    DASHBOARD_PATH,
    "/healthz",
    "/readyz",
    "/.well-known/oauth-protected-resource",
    "/api/v1/simulation",
    "/api/v1/cluster/mode",
];

/// Returns true for the tokens, the audit and the other clusters, which a simulated cluster shares with the real one.
pub(super) fn is_shared(path: &str, registry: &Registry) -> bool {
    let mut lists = ["audit.list", "clusters.list", "token.list"]
        .into_iter()
        .filter_map(|name| registry.get(name));
    lists.any(|spec| is_at_or_below(path, spec.path) && spec.is_built_in())
}

/// Returns true if a path is one of these paths, or below one of them.
pub(super) fn stays_here(path: &str) -> bool {
    OWN_PATHS.iter().chain(&OTHERS).any(|own| is_at_or_below(path, own))
}

fn is_at_or_below(path: &str, own: &str) -> bool {
    let below = path.strip_prefix(own);
    below.is_some_and(|rest| rest.is_empty() || (own != "/" && rest.starts_with('/')))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pages_documents_and_the_simulation_itself_stay() {
        for path in [
            "/",
            "/-/live",
            "/docs",
            "/docs/index.html",
            "/openapi.json",
            "/openapi-3.0.json",
            "/metrics",
            "/healthz",
            "/readyz",
            "/api/v1/simulation",
            "/api/v1/simulation/nodes/c/freeze",
            "/api/v1/cluster/mode",
        ] {
            assert!(stays_here(path), "{path}");
        }
        for path in ["/api/v1/cluster/status", "/api/v1/simulations", "/docsx", "/other", ""] {
            assert!(!stays_here(path), "{path}");
        }
    }
}
