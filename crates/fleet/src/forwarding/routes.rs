//! Finds the operation of a request among the routes of another program, and keeps the request on that route. Pure.

use arsenal_core::{
    address::{address, past_fixed_route},
    error::{Code, OperationError},
    path_template::{self, Segment},
    spec::Method,
};
use http::Uri;
use litemap::LiteMap;
use percent_encoding::percent_decode_str;

/// Maximum number of captures in a template. Templates come from other programs, and matchit panics at 26.
const CAPTURES_MAX: usize = 16;

/// Values by method and path template. The most specific template wins, as in every server of Arsenal.
pub(crate) struct RouteTable<T>(LiteMap<&'static str, Routes<T>>);

/// The routes of one method.
struct Routes<T> {
    /// The routes in which each segment is fixed, or one whole capture.
    plain: matchit::Router<Route<T>>,
    /// The routes with a wildcard, or with text around a capture, which matchit would rank in another way.
    others: Vec<Route<T>>,
}

/// An entry of a [`RouteTable`].
pub(crate) struct Route<T> {
    /// The path template, such as `/notes/{id}`.
    pub(crate) template: String,
    pub(crate) value: T,
}

impl<T> Default for RouteTable<T> {
    fn default() -> Self {
        Self(LiteMap::new_vec())
    }
}

impl<T> RouteTable<T> {
    /// Adds a route. Returns false if the route is taken, or if Arsenal would never serve such a template.
    pub(crate) fn add(&mut self, method: Method, template: &str, value: T) -> bool {
        if !is_valid_template(template) {
            return false;
        }
        let empty = || Routes { plain: matchit::Router::new(), others: Vec::new() };
        let routes = self.0.entry(method.as_str()).or_insert_with(empty);
        let route = Route { template: template.to_owned(), value };
        if !path_template::has_wildcard(template) && !path_template::has_affixes(template) {
            return routes.plain.insert(template, route).is_ok();
        }
        let shape = without_names(template);
        let is_free = routes.others.iter().all(|other| without_names(&other.template) != shape);
        if is_free {
            routes.others.push(route);
        }
        is_free
    }

    /// Returns the route that matches a request. `HEAD` takes the routes of `GET`.
    pub(crate) fn find(&self, method: &http::Method, path: &str) -> Option<&Route<T>> {
        let method = if method == http::Method::HEAD { "GET" } else { method.as_str() };
        let routes = self.0.get(method)?;
        let plain = routes.plain.at(path).ok().map(|matched| matched.value);
        let others =
            routes.others.iter().filter(|route| path_template::matches(&route.template, path));
        let rank = |route: &Route<T>| path_template::precedence(&route.template);
        plain.into_iter().chain(others).min_by(|left, right| rank(left).cmp(&rank(right)))
    }
}

/// Returns true if a template is an absolute path whose segments have at most one capture each, with different names, and
/// which has a wildcard only at its end.
fn is_valid_template(template: &str) -> bool {
    let is_text = |text: &str| !text.contains(['{', '}', '*', '\\', '%', '?', '#']);
    let last = template.matches('/').count();
    let mut names = Vec::new();
    for (position, segment) in path_template::segments(template).enumerate() {
        let is_valid = match segment {
            Segment::Fixed(text) => is_text(text),
            Segment::Capture { prefix, name, suffix } => {
                [prefix, name, suffix].into_iter().all(is_text)
            }
            Segment::Wildcard(name) => position == last && is_text(name),
        };
        let name = segment.name();
        if !is_valid || name.is_some_and(|name| name.is_empty() || names.contains(&name)) {
            return false;
        }
        names.extend(name);
    }
    template.starts_with('/') && names.len() <= CAPTURES_MAX
}

/// Returns a text that is equal for two templates which match the same paths.
fn without_names(template: &str) -> String {
    path_template::fill(template, |segment, _name| match segment {
        Segment::Wildcard(_) => String::from("{*}"),
        Segment::Capture { .. } | Segment::Fixed(_) => String::from("{}"),
    })
}

/// Spells an address that matches a template so that it can match no other route.
///
/// The other side has routes that its document lacks, such as internal routes, and must run the very operation for which
/// the caller was checked. So the first letter of each captured segment is percent-encoded, which no fixed segment matches.
pub(crate) fn pin_to_template(template: &str, uri: &Uri) -> Result<Uri, OperationError> {
    let malformed =
        || OperationError::new(Code::Malformed, "the path has `.`, `..` or text that is not UTF-8");
    let decoded = percent_decode_str(uri.path()).decode_utf8().map_err(|_other| malformed())?;
    // A proxy may decode escaped slashes, too, and then resolve the dots between them.
    if decoded.split(['/', '\\']).any(|part| part == "." || part == "..") {
        return Err(malformed());
    }
    let mut pinned = path_template::fill(template, |_segment, name| {
        let captured = path_template::capture(template, uri.path(), name).unwrap_or_default();
        captured.split('/').map(pin_segment).collect::<Vec<_>>().join("/")
    });
    if let Some(query) = uri.query() {
        pinned.push('?');
        pinned.push_str(query);
    }
    pinned.parse().map_err(|_invalid| malformed())
}

/// Encodes the first letter of a captured segment, and all that may have a meaning in a path.
///
/// Its escapes stay. Decoded, `a%2Ecsv` for `/reports/{name}` would select `/reports/{name}.csv`.
fn pin_segment(segment: &str) -> String {
    let between_escapes = segment.split('%').map(|text| address("{}", &[&text]));
    past_fixed_route(&between_escapes.collect::<Vec<_>>().join("%"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_cannot_lead_to_another_route() {
        let pinned = |path: &str| {
            pin_to_template("/notes/{id}", &path.parse().unwrap()).ok().map(|uri| uri.to_string())
        };
        assert_eq!(pinned("/notes/shares?a=1").unwrap(), "/notes/%73hares?a=1");
        assert_eq!(pinned("/notes/a\\b").unwrap(), "/notes/%61%5Cb");
        assert_eq!(pinned("/notes/..%2Ftokens"), None);
        assert_eq!(pinned("/notes/%2e%2E"), None);
    }

    #[test]
    fn wildcards_and_affixes_stay_on_their_routes() {
        let pinned =
            |template, path: &str| pin_to_template(template, &path.parse().unwrap()).unwrap();
        assert_eq!(pinned("/f/{*path}", "/f/ab/c%2Fd/"), "/f/%61b/%63%2Fd/");
        assert_eq!(pinned("/v{number}/{name}.csv", "/v12/ab.csv"), "/v%312/%61b.csv");
        assert_eq!(pinned("/f/{name}", "/f/a%2Ecsv"), "/f/%61%2Ecsv");
        assert!(pin_to_template("/f/{*path}", &Uri::from_static("/f/a/../b")).is_err());
    }

    #[test]
    fn the_most_specific_template_wins() {
        let mut routes = RouteTable::default();
        for template in
            ["/f/{*rest}", "/f/{name}", "/f/{name}.gz", "/f/{name}.tar.gz", "/f/all.gz", "/"]
        {
            assert!(routes.add(Method::Get, template, ()), "{template}");
        }
        for (path, expected) in [
            ("/f/a", "/f/{name}"),
            ("/f/a.gz", "/f/{name}.gz"),
            ("/f/a.tar.gz", "/f/{name}.tar.gz"),
            ("/f/all.gz", "/f/all.gz"),
            ("/f/a/b.gz", "/f/{*rest}"),
            ("/", "/"),
        ] {
            assert_eq!(routes.find(&http::Method::GET, path).unwrap().template, expected);
        }
    }

    #[test]
    fn odd_and_taken_templates_are_left_out() {
        let mut routes = RouteTable::default();
        assert!(
            routes.add(Method::Get, "/notes/{id}", 1) && routes.add(Method::Get, "/{id}.csv", 1)
        );
        let many: Vec<_> = (0..30).map(|number| format!("/{{a{number}}}")).collect();
        let taken = ["/notes/{name}", "/{name}.csv"];
        let odd =
            ["/{*all}/x", "/a{*b}", "@host/x", "/{a}{b}", "/{a}/{a}", "/{}", "/{a", &many.concat()];
        for template in taken.into_iter().chain(odd) {
            assert!(!routes.add(Method::Get, template, 2), "{template}");
        }
    }
}
