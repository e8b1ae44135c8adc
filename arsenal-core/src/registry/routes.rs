//! Checks for routes that cannot be served together.

use std::collections::BTreeMap;

use super::error::whence;
use crate::{
    path_template::{self, Segment},
    spec::{Method, OperationSpec},
};

/// Paths that a node serves itself; no operation may use them.
pub const OWN_PATHS: [&str; 4] = ["/openapi.json", "/openapi-3.0.json", "/docs", "/metrics"];

/// The path below which the dashboard has its files and its live data; no operation may be below
/// it.
pub const DASHBOARD_PATH: &str = "/-";

/// The operations of each path. The keys are paths with their captures erased.
type Routes = BTreeMap<String, Vec<(&'static str, &'static OperationSpec)>>;

/// Returns all routes that are malformed, used by Arsenal itself, or claimed twice in one version.
///
/// Templates that differ only in the names of their captures are one path: neither the router nor
/// OpenAPI can distinguish them. Therefore all operations of a path must spell it in the same way.
pub(super) fn problems(operations: &[&'static OperationSpec]) -> Vec<String> {
    let mut problems = Vec::new();
    let mut routes = Routes::new();
    for spec in operations {
        for template in templates(spec) {
            problems.extend(
                template_problem(template)
                    .map(|what| format!("{}: the path `{template}` {what}", whence(spec))),
            );
            let taken = routes.entry(erased(template)).or_default();
            problems.extend(conflict(taken, template, spec));
            taken.push((template, spec));
        }
    }
    problems.extend(wildcard_conflicts(operations));
    problems
}

/// Returns a problem for each GET operation that has one of these paths.
pub(super) fn taken_reads(operations: &[&'static OperationSpec], paths: &[&str]) -> Vec<String> {
    let mut problems = Vec::new();
    for spec in operations.iter().filter(|spec| spec.method == Method::Get) {
        for path in templates(spec).filter(|template| paths.contains(template)) {
            problems
                .push(format!("{}: the path `{path}` is served by Arsenal itself", whence(spec)));
        }
    }
    problems
}

/// Returns true if two operations cannot be served together: they have the same route, or spell one path in two ways.
pub(super) fn share_a_route(one: &OperationSpec, other: &OperationSpec) -> bool {
    let has_same_method = || one.method == other.method && one.versions.overlap(other.versions);
    templates(one).any(|path| {
        templates(other).any(|other_path| {
            is_same_path(path, other_path) && (has_same_method() || path != other_path)
        })
    })
}

/// Returns true if two templates differ at most in the names of their captures.
fn is_same_path(one: &str, other: &str) -> bool {
    // Each start compares thousands of pairs. No template ends with a name, so the last byte settles most of them.
    let segments = |template| str::rsplit(template, '/').map(Segment::of).map(without_name);
    one.as_bytes().last() == other.as_bytes().last() && segments(one).eq(segments(other))
}

fn templates(spec: &OperationSpec) -> impl Iterator<Item = &'static str> {
    std::iter::once(spec.path).chain(spec.aliases.iter().copied())
}

fn conflict(
    taken: &[(&'static str, &'static OperationSpec)],
    template: &str,
    spec: &'static OperationSpec,
) -> Option<String> {
    let same_method = taken
        .iter()
        .find(|(_, other)| other.method == spec.method && other.versions.overlap(spec.versions));
    if let Some((_, other)) = same_method {
        let method = spec.method.as_str();
        return Some(format!(
            "{} has the same route `{method} {template}` as {}",
            whence(spec),
            whence(other),
        ));
    }
    let (spelling, other) = taken.iter().find(|(spelling, _)| *spelling != template)?;
    Some(format!(
        "{} has the path `{template}`, which {} spells `{spelling}`: use the same spelling",
        whence(spec),
        whence(other),
    ))
}

/// `/nodes/{node}` → `/nodes/{}`.
fn erased(template: &str) -> String {
    path_template::fill(template, |segment, _name| {
        String::from(if matches!(segment, Segment::Wildcard(_)) { "{*}" } else { "{}" })
    })
}

const fn without_name(segment: Segment<'_>) -> Segment<'_> {
    match segment {
        Segment::Fixed(_) => segment,
        Segment::Capture { prefix, suffix, .. } => Segment::Capture { prefix, name: "", suffix },
        Segment::Wildcard(_) => Segment::Wildcard(""),
    }
}

/// Reports each wildcard in whose place another path has a capture. The router takes only one of the two there.
fn wildcard_conflicts(operations: &[&'static OperationSpec]) -> Vec<String> {
    let all = || {
        operations.iter().flat_map(|spec| templates(spec).map(move |template| (*spec, template)))
    };
    let mut problems = Vec::new();
    for (spec, template) in all().filter(|(_, template)| path_template::has_wildcard(template)) {
        let with_capture = path_template::router_pattern(&template.replace("/{*", "/{"));
        let has_capture_there = |other: &str| {
            let pattern = path_template::router_pattern(other);
            pattern
                .strip_prefix(&with_capture)
                .is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
        };
        if let Some((other, other_template)) = all().find(|(_, other)| has_capture_there(other)) {
            problems.push(format!(
                "{} has the path `{template}`, and {} captures a segment in the place of its wildcard: `{other_template}`",
                whence(spec),
                whence(other),
            ));
        }
    }
    problems
}

fn is_name(text: &str) -> bool {
    !text.is_empty()
        && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_-.".contains(&byte))
}

/// Returns the reason why the router could not serve the template.
fn template_problem(template: &str) -> Option<&'static str> {
    let Some(rest) = template.strip_prefix('/') else {
        return Some("does not start with `/`");
    };
    let is_below = |path: &&str| {
        template.strip_prefix(*path).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    };
    if OWN_PATHS.iter().chain([&DASHBOARD_PATH]).any(is_below) {
        return Some("is served by Arsenal itself");
    }
    // Only the last segment may be empty or a wildcard.
    let (leading, last) =
        rest.rsplit_once('/').map_or((None, rest), |(leading, last)| (Some(leading), last));
    let mut leading = leading.into_iter().flat_map(|leading| leading.split('/'));
    let misplaced = leading.find_map(|segment| match Segment::of(segment) {
        Segment::Fixed("") => Some("has an empty segment"),
        Segment::Wildcard(_) => Some("has a wildcard before its end"),
        Segment::Fixed(_) | Segment::Capture { .. } => segment_problem(segment),
    });
    misplaced.or_else(|| segment_problem(last))
}

fn segment_problem(segment: &str) -> Option<&'static str> {
    let has_braces = |text: &str| text.contains(['{', '}']);
    let is_well_formed = match Segment::of(segment) {
        Segment::Fixed(text) if text.starts_with([':', '*']) => {
            return Some("has a segment that starts with `:` or `*`; write `{name}`");
        }
        Segment::Fixed(text) => !has_braces(text),
        Segment::Capture { prefix, name, suffix } => {
            is_name(name) && !has_braces(prefix) && !has_braces(suffix)
        }
        Segment::Wildcard(name) => is_name(name),
    };
    (!is_well_formed).then_some("has a segment that is neither plain text nor has one `{name}`")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_template_is_plain_segments_and_captures() {
        let plain = ["/", "/a", "/a/", "/-a", "/docsy"];
        let with_captures = ["/a/{id}", "/a/{id}/b-c", "/a/v{file-id}.json", "/a/{*path}"];
        for good in plain.into_iter().chain(with_captures) {
            assert_eq!(template_problem(good), None, "{good}");
        }
        let malformed = ["a", "/a//b", "/a/:id", "/a/*", "/{*a}/b", "/{a}{b}", "/{a", "/{}"];
        for bad in malformed.into_iter().chain(["/docs", "/docs/a", "/metrics", "/-/a"]) {
            assert!(template_problem(bad).is_some(), "{bad}");
        }
        assert_eq!(erased("/a/{id}/b"), "/a/{}/b");
    }
}
