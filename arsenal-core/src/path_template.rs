//! The paths of operations, such as `/pets/{id}`, `/reports/{name}.csv` and `/files/{*path}`. Pure.
//!
//! A segment is fixed text, a capture with optional text before and after it, or, at the end, a wildcard for all the rest.

/// One segment of a template.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Segment<'a> {
    /// Text that a path must have as it is. It is empty after a final slash.
    Fixed(&'a str),
    /// `prefix{name}suffix`: at least one character between two fixed texts.
    Capture {
        /// The text before the capture.
        prefix: &'a str,
        /// The name of the parameter.
        name: &'a str,
        /// The text after the capture.
        suffix: &'a str,
    },
    /// `{*name}`: at least one character, with any number of slashes.
    Wildcard(&'a str),
}

impl<'a> Segment<'a> {
    /// Reads one segment of a template.
    pub fn of(text: &'a str) -> Self {
        let Some((prefix, rest)) = text.split_once('{') else { return Self::Fixed(text) };
        let Some((name, suffix)) = rest.split_once('}') else { return Self::Fixed(text) };
        match name.strip_prefix('*') {
            Some(name) if prefix.is_empty() && suffix.is_empty() => Self::Wildcard(name),
            Some(_) | None => Self::Capture { prefix, name, suffix },
        }
    }

    /// Returns the name of the parameter; `None` for fixed text.
    pub const fn name(self) -> Option<&'a str> {
        match self {
            Self::Fixed(_) => None,
            Self::Capture { name, .. } | Self::Wildcard(name) => Some(name),
        }
    }

    /// Returns the number of fixed bytes around a capture. Of two captures that match, that with more of them wins.
    pub const fn affix_length(self) -> usize {
        match self {
            Self::Capture { prefix, suffix, .. } => prefix.len() + suffix.len(),
            Self::Fixed(_) | Self::Wildcard(_) => 0,
        }
    }

    /// Returns the part of a path's segment that this segment captures; `None` if it does not match.
    fn captured(self, text: &str) -> Option<&str> {
        let value = match self {
            Self::Fixed(fixed) => return (fixed == text).then_some(""),
            Self::Capture { prefix, suffix, .. } => {
                text.strip_prefix(prefix)?.strip_suffix(suffix)?
            }
            Self::Wildcard(_) => text,
        };
        (!value.is_empty()).then_some(value)
    }
}

/// Returns the segments of a template, beginning with the empty text before its first slash.
pub fn segments(template: &str) -> impl Iterator<Item = Segment<'_>> {
    template.split('/').map(Segment::of)
}

/// Returns true if a path, which is still percent-encoded, matches a template.
pub fn matches(template: &str, path: &str) -> bool {
    pairs(template, path)
        .is_some_and(|mut pairs| pairs.all(|(segment, text)| segment.captured(text).is_some()))
}

/// Returns the value that a path has for a parameter, still percent-encoded.
pub fn capture<'a>(template: &str, path: &'a str, name: &str) -> Option<&'a str> {
    let (segment, text) =
        pairs(template, path)?.find(|(segment, _)| segment.name() == Some(name))?;
    segment.captured(text)
}

/// Pairs each segment of a template with its part of a path; `None` if their numbers differ.
fn pairs<'t, 'p>(
    template: &'t str,
    path: &'p str,
) -> Option<impl Iterator<Item = (Segment<'t>, &'p str)>> {
    let count = template.split('/').count();
    let path_count = path.split('/').count();
    let fits = path_count == count || (path_count > count && has_wildcard(template));
    fits.then(|| segments(template).zip(path.splitn(count, '/')))
}

/// Returns true if a template ends with a wildcard.
pub fn has_wildcard(template: &str) -> bool {
    template.contains("/{*")
}

/// Returns true if a capture has fixed text in its segment.
pub fn has_affixes(template: &str) -> bool {
    segments(template).any(|segment| segment.affix_length() > 0)
}

/// Returns a key by which, of all templates that match a path, the least is the one that gets the request: from left to right,
/// fixed text wins over a capture with more text around it, that over one with less, and that over a wildcard.
pub fn precedence(template: &str) -> Vec<usize> {
    let rank = |segment: Segment<'_>| match segment {
        Segment::Fixed(_) => 0,
        Segment::Capture { .. } => usize::MAX - 1 - segment.affix_length(),
        Segment::Wildcard(_) => usize::MAX,
    };
    segments(template).map(rank).collect()
}

/// Returns a template with each of its parameters replaced by what `value` returns for its segment and its name.
pub fn fill(template: &str, mut value: impl FnMut(Segment<'_>, &str) -> String) -> String {
    let filled = segments(template).map(|segment| match segment {
        Segment::Fixed(text) => text.to_owned(),
        Segment::Capture { prefix, name, suffix } => {
            format!("{prefix}{}{suffix}", value(segment, name))
        }
        Segment::Wildcard(name) => value(segment, name),
    });
    filled.collect::<Vec<_>>().join("/")
}

/// Returns a template as OpenAPI writes it, which has no wildcards. Clients then encode the slashes of the value, which the
/// server reads in the same way.
pub fn documented(template: &str) -> String {
    template.replace("/{*", "/{")
}

/// Returns the pattern for a router, which takes only whole segments. Templates that differ only in the text around their
/// captures, or in the names of these, have the same pattern.
pub fn router_pattern(template: &str) -> String {
    let patterns = segments(template).enumerate().map(|(position, segment)| match segment {
        Segment::Fixed(text) => text.to_owned(),
        Segment::Capture { .. } => format!("{{segment{position}}}"),
        Segment::Wildcard(_) => String::from("{*rest}"),
    });
    patterns.collect::<Vec<_>>().join("/")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_match_their_templates() {
        let cases = [
            ("/", "/", true),
            ("/items/", "/items/", true),
            ("/items/", "/items", false),
            ("/items/{id}", "/items/", false),
            ("/items/{id}", "/items/1/2", false),
            ("/f/{name}.json", "/f/a.b.json", true),
            ("/f/{name}.json", "/f/.json", false),
            ("/v{number}/{name}:cancel", "/v2/job:cancel", true),
            ("/files/{*path}", "/files/a/b/", true),
            ("/files/{*path}", "/files/", false),
        ];
        for (template, path, expected) in cases {
            assert_eq!(matches(template, path), expected, "{template} {path}");
        }
    }

    #[test]
    fn values_are_captured() {
        let template = "/{bucket}/v{version}.0/{*key}";
        let captured = |name| capture(template, "/b/v12.0/a/b%20c", name);
        assert_eq!(
            ["bucket", "version", "key"].map(captured),
            [Some("b"), Some("12"), Some("a/b%20c")]
        );
        assert_eq!(fill(template, |_, name| name.to_uppercase()), "/BUCKET/vVERSION.0/KEY");
        assert_eq!(documented(template), "/{bucket}/v{version}.0/{key}");
    }

    #[test]
    fn the_more_specific_template_wins() {
        let ordered = ["/f/all", "/f/{name}.tar.gz", "/f/{name}.gz", "/f/{name}", "/f/{*rest}"];
        assert!(ordered.map(precedence).is_sorted_by(|earlier, later| earlier < later));
    }
}
