//! Path templates: `/api/v1/nodes/{node}`.

use syn::LitStr;

use crate::{errors::Errors, expected::list};

/// A template and the names that it captures.
pub(crate) struct PathTemplate {
    pub(crate) literal: LitStr,
    pub(crate) captures: Vec<String>,
}

/// Replaces any capture in the name of a route.
const CAPTURE: &str = "CAPTURE";

impl PathTemplate {
    pub(crate) fn new(literal: LitStr, errors: &mut Errors) -> Self {
        let text = literal.value();
        let mut captures: Vec<String> = Vec::new();
        if let Some(message) = shape_error(&text) {
            errors.at(literal.span(), message);
        }
        let last_position = text.split('/').count() - 1;
        for (position, segment) in text.split('/').enumerate().skip(1) {
            match capture(segment, position == last_position) {
                Ok(None) => {}
                Ok(Some(name)) if captures.iter().any(|known| known == name) => {
                    errors.at(literal.span(), format!("the path captures `{{{name}}}` twice"));
                }
                Ok(Some(name)) => captures.push(name.to_owned()),
                Err(message) => errors.at(literal.span(), message),
            }
        }
        Self { literal, captures }
    }

    /// Reports an alias that does not capture the same names as the path.
    pub(crate) fn check_alias(&self, alias: &Self, errors: &mut Errors) {
        let mut own = self.captures.clone();
        let mut other = alias.captures.clone();
        own.sort();
        other.sort();
        if own != other {
            let expected = if own.is_empty() {
                "nothing".to_owned()
            } else {
                format!("exactly {}", list(own))
            };
            let message = format!("an alias must capture the same names as the path: {expected}");
            errors.at(alias.literal.span(), message);
        }
    }

    /// Returns a name that two operations share if and only if they have the same route; the names
    /// of captures are ignored. The name appears in rustc's message, so it is kept readable.
    pub(crate) fn route_name(&self, method: &str) -> String {
        let text = self.literal.value();
        let readable =
            |segment: &str| if segment.contains('{') { CAPTURE.to_owned() } else { plain(segment) };
        let segments: Vec<String> = text.split('/').skip(1).map(readable).collect();
        let name = format!("duplicate_route_{}__{}", method.to_uppercase(), segments.join("__"));
        let is_exact = text.split('/').skip(1).all(is_plain);
        if is_exact { name } else { format!("{name}__{:016x}", hash(&without_captures(&text))) }
    }
}

fn shape_error(text: &str) -> Option<&'static str> {
    if !text.starts_with('/') {
        Some("a path starts with `/`")
    } else if text.contains("//") {
        Some("a path has no empty segments")
    } else if text.contains(['?', '#', ' ', '%']) {
        Some("a path has no query, no spaces and no percent-encoding")
    } else {
        None
    }
}

/// Returns the name that a segment captures, if it captures any. `is_last` is true for the last segment of a path.
fn capture(segment: &str, is_last: bool) -> Result<Option<&str>, String> {
    if let Some(name) = segment.strip_prefix(':') {
        return Err(format!("`{segment}` captures nothing; a capture is `{{{name}}}`"));
    }
    if let Some(name) = segment.strip_prefix('*') {
        let name = if name.is_empty() { "path" } else { name };
        return Err(format!("`{segment}` captures nothing; a wildcard is `{{*{name}}}`"));
    }
    if !segment.contains(['{', '}', '*']) {
        return Ok(None);
    }
    let malformed = || {
        format!(
            "`{segment}` is not a capture; a segment has one `{{name}}`, with any fixed text around it"
        )
    };
    let (prefix, rest) = segment.split_once('{').ok_or_else(malformed)?;
    let (inner, suffix) = rest.split_once('}').ok_or_else(malformed)?;
    let name = inner.strip_prefix('*').unwrap_or(inner);
    let is_name = !name.is_empty()
        && name.chars().all(|letter| letter.is_ascii_alphanumeric() || "_-.".contains(letter));
    if !is_name || [prefix, suffix].iter().any(|fixed| fixed.contains(['{', '}', '*'])) {
        return Err(malformed());
    }
    if name != inner && !(is_last && prefix.is_empty() && suffix.is_empty()) {
        return Err(format!(
            "the wildcard `{{{inner}}}` takes all the rest: it must be the whole last segment"
        ));
    }
    Ok(Some(name))
}

/// Returns true if `plain` loses no information and `__` still separates segments.
fn is_plain(segment: &str) -> bool {
    without_name(segment) == "{}"
        || (segment.chars().all(|letter| letter.is_ascii_alphanumeric() || letter == '_')
            && segment != CAPTURE
            && !segment.contains("__")
            && !segment.starts_with('_')
            && !segment.ends_with('_'))
}

fn plain(segment: &str) -> String {
    segment
        .chars()
        .map(|letter| if letter.is_ascii_alphanumeric() { letter } else { '_' })
        .collect()
}

fn without_captures(text: &str) -> String {
    text.split('/').map(without_name).collect::<Vec<_>>().join("/")
}

/// `{name}.csv` → `{}.csv`, and `{*path}` → `{*}`.
fn without_name(segment: &str) -> String {
    let Some((prefix, rest)) = segment.split_once('{') else { return segment.to_owned() };
    let star = if rest.starts_with('*') { "*" } else { "" };
    let suffix = rest.split_once('}').map_or("", |(_, suffix)| suffix);
    format!("{prefix}{{{star}}}{suffix}")
}

/// Returns the FNV-1a hash.
fn hash(text: &str) -> u64 {
    text.bytes().fold(0xcbf2_9ce4_8422_2325, |hash, byte| {
        (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use proc_macro2::Span;

    fn template(text: &str) -> (PathTemplate, usize) {
        let mut errors = Errors::new();
        let template = PathTemplate::new(LitStr::new(text, Span::call_site()), &mut errors);
        let count = errors
            .finish()
            .err()
            .map_or(0, |tokens| tokens.to_string().matches("compile_error").count());
        (template, count)
    }

    fn route(text: &str) -> String {
        template(text).0.route_name("get")
    }

    #[test]
    fn a_segment_has_one_capture_and_only_the_last_a_wildcard() {
        let (good, errors) = template("/api/{node}/v{file-id}.json/{*rest}");
        assert_eq!(good.captures, ["node", "file-id", "rest"]);
        assert_eq!((errors, template("/").1, template("/a/").1), (0, 0, 0));
        let bad_shapes = ["api", "/a//b", "/a?b", "/:a", "/*"];
        let bad_captures = ["/{}", "/{a}/{a}", "/{a}.{b}", "/{a", "/{*a}/b", "/x{*a}"];
        for bad in bad_shapes.into_iter().chain(bad_captures) {
            assert_eq!(template(bad).1, 1, "{bad}");
        }
    }

    #[test]
    fn routes_are_named_alike_only_if_they_are_the_same() {
        assert_eq!(route("/api/v1/nodes/{a}"), "duplicate_route_GET__api__v1__nodes__CAPTURE");
        assert_eq!(route("/nodes/{a}"), route("/nodes/{b}"));
        assert_ne!(route("/nodes/{a}"), route("/nodes/CAPTURE"));
        assert_ne!(route("/a-b"), route("/a_b"));
        assert_ne!(route("/a__b"), route("/a/b"));
        assert_ne!(route("/a.b"), route("/a-b"));
    }
}
