//! Routes that a more specific path hides. A router chooses by path first, so `GET /names/members`
//! would make `DELETE /names/{name}` unreachable for the name `members`. Only a request that the
//! chosen path would refuse for its method is looked up here.

use std::{collections::BTreeMap, sync::Arc};

use http::Method as HttpMethod;

use super::{
    json::method,
    respond::Surface,
    router::{by_method, templates},
    versioned::VersionedService,
};
use crate::spec::Method;

/// The operations whose paths have captures, by method and then by path.
pub(super) struct Shadowed(BTreeMap<Method, matchit::Router<VersionedService>>);

impl Shadowed {
    pub(super) fn new(surface: &Arc<Surface>) -> Self {
        let mut routes: BTreeMap<Method, matchit::Router<_>> = BTreeMap::new();
        let templates = templates(surface.registry().operations()).into_iter();
        for (template, operations) in templates.filter(|(template, _)| template.contains('{')) {
            for (method, services) in by_method(surface, template, &operations) {
                let (paths, service) =
                    (routes.entry(method).or_default(), VersionedService::new(surface, services));
                paths.insert(template, service).expect("the registry has checked it");
            }
        }
        Self(routes)
    }

    /// Returns the operation with this method whose template matches the path.
    pub(super) fn find(&self, asked: &HttpMethod, path: &str) -> Option<VersionedService> {
        let asked = if asked == HttpMethod::HEAD { &HttpMethod::GET } else { asked };
        let (_, paths) = self.0.iter().find(|(known, _)| method(**known) == asked)?;
        paths.at(path).ok().map(|found| found.value.clone())
    }
}
