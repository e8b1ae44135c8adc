//! Finds a value by the method and the path of a request, as the router finds an operation.

use http::Method as HttpMethod;

use super::json::method;
use crate::{lean::SharedSort as _, path_template, spec::Method};

/// Values by method and path template.
pub(super) struct RouteTable<T>(Vec<(Method, Paths<T>)>);

/// The templates of one method.
struct Paths<T> {
    /// The templates with their values, the most specific first.
    entries: Vec<(&'static str, T)>,
    /// Leads from a path to the first entry with its pattern.
    index: matchit::Router<usize>,
    /// True if a capture has text around it, which the index does not know about.
    has_affixes: bool,
}

impl<T> RouteTable<T> {
    /// Creates the table of routes that the registry has checked.
    pub(super) fn new(routes: impl IntoIterator<Item = (Method, &'static str, T)>) -> Self {
        let mut by_method: Vec<(Method, Vec<(&'static str, T)>)> = Vec::new();
        for (method, template, value) in routes {
            match by_method.iter_mut().find(|(known, _)| *known == method) {
                Some((_, entries)) => entries.push((template, value)),
                None => by_method.push((method, vec![(template, value)])),
            }
        }
        Self(by_method.into_iter().map(|(method, entries)| (method, Paths::new(entries))).collect())
    }

    /// Returns the value of the most specific template with this method. A route for GET also serves HEAD.
    pub(super) fn find(&self, request_method: &HttpMethod, path: &str) -> Option<&T> {
        let wanted =
            if request_method == HttpMethod::HEAD { &HttpMethod::GET } else { request_method };
        let (_, paths) = self.0.iter().find(|(own, _)| method(*own) == wanted)?;
        paths.find(path)
    }

    /// Returns the values that a path has with any method.
    pub(super) fn of_any_method(&self, path: &str) -> impl Iterator<Item = &T> {
        self.0.iter().filter_map(|(_, paths)| paths.find(path))
    }
}

impl<T> Paths<T> {
    fn new(mut entries: Vec<(&'static str, T)>) -> Self {
        entries.shared_sort_by_key(|(template, _)| path_template::precedence(template));
        let mut index = matchit::Router::new();
        for (position, (template, _)) in entries.iter().enumerate() {
            // This fails only if an earlier entry has the same pattern, and that entry is the one to find.
            drop(index.insert(path_template::router_pattern(template), position));
        }
        let has_affixes = entries.iter().any(|(template, _)| path_template::has_affixes(template));
        Self { entries, index, has_affixes }
    }

    fn find(&self, path: &str) -> Option<&T> {
        let first = *self.index.at(path).ok()?.value;
        let mut candidates = self.entries.iter().skip(first);
        let matches = |template: &str| !self.has_affixes || path_template::matches(template, path);
        candidates.find(|(template, _)| matches(template)).map(|(_, value)| value)
    }
}
