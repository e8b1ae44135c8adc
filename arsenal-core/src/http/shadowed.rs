//! Finds the routes that a more specific path hides.
//!
//! A router chooses by path first, so `GET /names/members` would make `DELETE /names/{name}` unreachable for
//! the name `members`. Only a request that the chosen path would refuse for its method is looked up here.

use std::sync::Arc;

use http::Method as HttpMethod;

use super::{
    respond::Surface,
    route_table::RouteTable,
    router::{by_method, templates},
    versioned::VersionedService,
};

/// The operations whose paths have captures, by method.
pub(super) struct ShadowedRoutes(RouteTable<VersionedService>);

impl ShadowedRoutes {
    pub(super) fn new(surface: &Arc<Surface>) -> Self {
        let mut routes = Vec::new();
        let templates = templates(surface.registry().operations()).into_iter();
        for (template, operations) in templates.filter(|(template, _)| template.contains('{')) {
            for (method, services) in by_method(surface, template, &operations) {
                routes.push((method, template, VersionedService::new(surface, services)));
            }
        }
        Self(RouteTable::new(routes))
    }

    /// Returns the operation that has the method and the most specific template for the path.
    pub(super) fn find(&self, method: &HttpMethod, path: &str) -> Option<VersionedService> {
        self.0.find(method, path).cloned()
    }
}
