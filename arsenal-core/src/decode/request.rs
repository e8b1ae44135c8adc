//! The texts of an HTTP request: path, query, headers.

use std::iter;

use http::HeaderMap;

use super::{
    UnknownNames,
    encoding::{Encoding, decoded},
    list::Slots,
    query::{is_name, pairs, values},
    report::{NameHint, Report},
    rules::broken_range,
    text::{TextError, Texts},
};
use crate::{
    error::ViolationPlace,
    limits::VIOLATIONS_LISTED_MAX,
    nearest::meant,
    path_template,
    spec::{Location, Parameter},
};

/// The sources of parameters that are text.
pub(super) struct TextSources<'a> {
    pub(super) template: &'a str,
    pub(super) path: &'a str,
    pub(super) query: &'a str,
    pub(super) headers: &'a HeaderMap,
}

impl TextSources<'_> {
    /// Reads every parameter of path, query and header into its slot.
    pub(super) fn collect(
        &self,
        slots: &mut dyn Slots,
        parameters: &[Parameter],
        unknown: UnknownNames,
        report: &mut Report,
    ) {
        for (index, parameter) in parameters.iter().enumerate() {
            let found = match self.find(parameter) {
                Ok(None) => continue,
                Ok(Some(texts)) => texts,
                Err(error) => {
                    report.parameter(index, parameter, "", error.to_string());
                    continue;
                }
            };
            if let Err(error) = slots.read_texts(index, found) {
                refuse_text(found, &error, (index, parameter), report);
            }
        }
        if unknown == UnknownNames::Refused {
            refuse_unknown(self.query, parameters, report);
        }
    }

    fn find<'a>(&'a self, parameter: &'a Parameter) -> Result<Option<Texts<'a>>, TextError> {
        match parameter.location {
            Location::Path => {
                let capture = capture(self.template, self.path, parameter.name);
                Ok(capture.map(|segment| Texts::one(segment, Encoding::Path)))
            }
            Location::Query => {
                let mut found = values(self.query, parameter.name);
                let Some(first) = found.next() else { return Ok(None) };
                let is_repeated = found.next().is_some();
                Ok(Some(Texts::of_query(first, is_repeated, self.query, parameter.name)))
            }
            // The HTTP surface has put the cookie into a header of its name. It is encoded as a path is.
            Location::Header if parameter.is_cookie() => {
                Ok(Texts::of_headers(self.headers, parameter.name)?
                    .map(|texts| Texts::one(texts.first(), Encoding::Path)))
            }
            Location::Header => Texts::of_headers(self.headers, parameter.name),
            Location::Body | Location::WholeBody | Location::RawBody => Ok(None),
        }
    }
}

/// Reports a text that could not be decoded. If a number does not fit the type, it is out of the
/// range, too.
#[cold]
fn refuse_text(
    texts: Texts<'_>,
    error: &TextError,
    (index, parameter): (usize, &Parameter),
    report: &mut Report,
) {
    let number = texts.scalar().unwrap_or_default();
    match broken_range(parameter.rules, &number) {
        Some((rule, breach)) => report.broken_rule(index, parameter, rule, breach),
        None => {
            let expected = error.narrowed(parameter.rules);
            report.parameter(index, parameter, "", expected.to_string());
        }
    }
}

/// jQuery and other libraries add this name to a query, with the time, to bypass caches.
const ANY_TIME: &str = "_";

fn refuse_unknown(query: &str, parameters: &[Parameter], report: &mut Report) {
    let known = || parameters.iter().filter(|parameter| parameter.location == Location::Query);
    for (raw, _) in pairs(query) {
        if raw == ANY_TIME || known().any(|parameter| is_name(raw, parameter.name)) {
            continue;
        }
        let name = decoded(raw, Encoding::Query).unwrap_or_else(|| raw.into());
        let is_listed = report.unknown_count() < VIOLATIONS_LISTED_MAX;
        let names = known().map(|parameter| parameter.name);
        let nearest =
            is_listed.then(|| elsewhere(&name, names.clone()).or_else(|| meant(&name, names)));
        report.unknown(ViolationPlace::Query, &name, nearest.flatten().map(NameHint::Nearest));
    }
}

/// Returns Arsenal's name for a parameter that has this name in other APIs.
fn elsewhere(name: &str, mut known: impl Iterator<Item = &'static str>) -> Option<&'static str> {
    let called = match name {
        "page" | "offset" | "skip" | "start" | "after" | "page_token" => "cursor",
        "per_page" | "page_size" | "pageSize" | "size" | "count" | "top" => "limit",
        "sort_by" | "order_by" | "orderBy" => "sort",
        _ => return None,
    };
    known.find(|one| *one == called)
}

/// Returns the part of the path at the place of `{name}` in the template. Both are read from the
/// end, so that the path may have a prefix under which the router is mounted.
pub(super) fn capture<'a>(template: &str, path: &'a str, name: &str) -> Option<&'a str> {
    for (pattern, segment) in segments(template).zip(segments(path)) {
        match pattern.as_bytes() {
            [b'{', b'*', ..] => break,
            [b'{', captured @ .., b'}'] if captured == name.as_bytes() => return Some(segment),
            _ => {}
        }
    }
    // Wildcards and captures with text around them are rare, and take the longer way.
    path_template::capture(template, path, name)
}

/// Returns the segments of a path, the last one first. For short texts, this is cheaper than a
/// pattern search.
fn segments(path: &str) -> impl Iterator<Item = &str> {
    let mut rest = Some(path);
    iter::from_fn(move || {
        let path = rest?;
        let slash = path.bytes().rposition(|byte| byte == b'/');
        rest = slash.and_then(|slash| path.get(..slash));
        path.get(slash.map_or(0, |slash| slash + 1)..)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_other_apis_call_otherwise_is_meant_where_it_is_known() {
        let meant = |name| elsewhere(name, ["cursor", "name"].into_iter());
        assert_eq!([meant("page"), meant("per_page"), meant("nam")], [Some("cursor"), None, None]);
    }

    #[test]
    fn captures_are_found_under_any_prefix() {
        let template = "/nodes/{node}/processes/{pid}";
        for path in ["/nodes/a/processes/1%2F2", "/mounted/here/nodes/a/processes/1%2F2"] {
            assert_eq!(capture(template, path, "node"), Some("a"));
            assert_eq!(capture(template, path, "pid"), Some("1%2F2"));
            assert_eq!(capture(template, path, "nodes"), None);
        }
        assert_eq!(capture(template, "/short", "node"), None);
    }
}
