//! The texts of an HTTP request: path, query, headers.

use std::iter;

use http::{HeaderMap, HeaderName};

use super::{
    UnknownNames, cause,
    encoding::{Encoding, decoded},
    inspect::Finding,
    list::Slots,
    members::key_of,
    query::{is_name, pairs, values},
    report::{NameHint, Report},
    rules::broken_range,
    slots::GIVEN_TWICE,
    text::{TextError, Texts},
};
use crate::{
    error::{RuleKind, ViolationPlace},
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
                Ok(None) => {
                    if parameter.location == Location::Header && !parameter.is_cookie() {
                        self.refuse_other_spelling(parameter, index, report);
                    }
                    continue;
                }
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
        self.collect_other_names(slots, parameters, unknown, report);
    }

    /// Reads the names of the query that are no parameters: members of an object, or unknown names.
    fn collect_other_names(
        &self,
        slots: &mut dyn Slots,
        parameters: &[Parameter],
        unknown: UnknownNames,
        report: &mut Report,
    ) {
        // By the index of a parameter, once its members were read.
        let mut is_object_at: Vec<Option<bool>> = Vec::new();
        for (raw, _) in pairs(self.query) {
            if raw == ANY_TIME || in_query(parameters).any(|(_, known)| is_name(raw, known.name)) {
                continue;
            }
            let name = decoded(raw, Encoding::Query).unwrap_or_else(|| raw.into());
            let owner = in_query(parameters).find(|(_, known)| key_of(&name, known.name).is_some());
            let is_member = owner.is_some_and(|owner| {
                let read = || self.collect_members(slots, owner, report);
                is_object_at.resize(parameters.len(), None);
                is_object_at
                    .get_mut(owner.0)
                    .is_some_and(|is_object| *is_object.get_or_insert_with(read))
            });
            if !is_member && unknown == UnknownNames::Refused {
                refuse_unknown(&name, parameters, report);
            }
        }
    }

    /// Reads all members of an object. Returns false if the parameter is no object.
    #[cold]
    fn collect_members(
        &self,
        slots: &mut dyn Slots,
        (index, parameter): (usize, &Parameter),
        report: &mut Report,
    ) -> bool {
        match slots.read_texts(index, Texts::of_members(self.query, parameter.name)) {
            Err(TextError::NoObject) => return false,
            Err(error) => report.parameter(index, parameter, "", error.to_string()),
            Ok(()) if values(self.query, parameter.name).next().is_some() => {
                report.parameter(index, parameter, "", GIVEN_TWICE);
            }
            Ok(()) => {}
        }
        true
    }

    /// Reports `api_key` in a request that lacks the header `api-key`. It is not read in its place: a proxy that removes or sets
    /// one of them lets the other pass.
    fn refuse_other_spelling(&self, parameter: &Parameter, index: usize, report: &mut Report) {
        let mut names = self.headers.keys().map(HeaderName::as_str);
        if let Some(sent) = names.find(|sent| is_spelled_alike(sent, parameter.name)) {
            let message = format!("is sent as `{sent}`, which is another header");
            let breach = RuleKind::Unknown.into();
            let finding = Finding { pointer: String::new(), message, breach };
            report.add_findings((index, parameter), vec![finding]);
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
    let rules = cause::rules_behind(error, parameter.rules);
    match broken_range(&rules, &number) {
        Some((rule, breach)) => report.broken_rule(index, parameter, rule, breach),
        None => {
            let expected = error.narrowed(&rules);
            report.parameter(index, parameter, "", expected.to_string());
        }
    }
}

/// jQuery and other libraries add this name to a query, with the time, to bypass caches.
const ANY_TIME: &str = "_";

/// Reports a name of the query that no parameter has.
#[cold]
fn refuse_unknown(name: &str, parameters: &[Parameter], report: &mut Report) {
    let is_listed = report.unknown_count() < VIOLATIONS_LISTED_MAX;
    let names = in_query(parameters).map(|(_, parameter)| parameter.name);
    let nearest = is_listed.then(|| elsewhere(name, names.clone()).or_else(|| meant(name, names)));
    report.unknown(ViolationPlace::Query, name, nearest.flatten().map(NameHint::Nearest));
}

/// Returns the parameters of the query, with their positions.
fn in_query(parameters: &[Parameter]) -> impl Iterator<Item = (usize, &Parameter)> + Clone {
    parameters.iter().enumerate().filter(|(_, parameter)| parameter.location == Location::Query)
}

/// Returns true if the names of two headers differ at most in `_` and `-`.
fn is_spelled_alike(first: &str, second: &str) -> bool {
    let plain = |letter: u8| if letter == b'_' { b'-' } else { letter.to_ascii_lowercase() };
    first.len() == second.len() && first.bytes().map(plain).eq(second.bytes().map(plain))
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
