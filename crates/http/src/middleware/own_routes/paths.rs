//! The paths of an axum router, to warn of those that no request reaches.

use axum::Router;

/// Returns the templates of all routes but the fallback.
///
/// axum shows them only in the debug output. Should that change, the list is empty, and only a warning is lost.
pub(in crate::middleware) fn paths_of(routes: &Router) -> Vec<String> {
    let shown = format!("{routes:?}");
    let without_fallback = shown.split("fallback_router").next().unwrap_or_default();
    let quoted = without_fallback.split('"').skip(1).step_by(2);
    quoted.filter(|text| text.starts_with('/')).map(str::to_owned).collect()
}

#[cfg(test)]
mod tests {
    use axum::routing::get;

    use super::*;

    #[test]
    fn nested_routes_are_listed_and_the_fallback_is_not() {
        let inner = Router::new().route("/{id}", get(async || ""));
        let routes = Router::new().route("/a", get(async || "")).nest("/b", inner);
        let mut paths = paths_of(&routes.fallback(async || ""));
        paths.sort();
        assert_eq!(paths, ["/a", "/b/{id}"]);
    }
}
