//! Builds the addresses of requests that the node suggests.
//!
//! Names that users chose may contain `#`, `?`, `/` or `%`, so a name that is pasted into a path unencoded can
//! address something else.

use std::fmt::Display;

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

use crate::path_template::Segment;

/// The characters that may have a meaning in a path, in a query, or in a shell.
const RESERVED: &AsciiSet =
    &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~').remove(b'@').remove(b':');

/// Returns a path and query in which each `{}` of the template is replaced by the next value,
/// encoded as one segment or as one value of the query.
///
/// ```
/// use arsenal_core::address::address;
///
/// let path = address("/jobs/{}/runs?of={}", &[&"job#2", &"a&b"]);
/// assert_eq!(path, "/jobs/job%232/runs?of=a%26b");
/// ```
pub fn address(template: &str, values: &[&dyn Display]) -> String {
    debug_assert_eq!(template.matches("{}").count(), values.len(), "{template}");
    let mut values = values.iter();
    let mut address = String::new();
    for text in template.split("{}") {
        address.push_str(text);
        if let Some(value) = values.next() {
            address.extend(utf8_percent_encode(&value.to_string(), RESERVED));
        }
    }
    address
}

/// Percent-encodes the first byte of an encoded segment. Fixed segments are compared undecoded, so a
/// value such as `all` then cannot select the operation of `/notes/all`.
///
/// ```
/// assert_eq!(arsenal_core::address::past_fixed_route("all"), "%61ll");
/// ```
pub fn past_fixed_route(segment: &str) -> String {
    match (segment.bytes().next(), segment.get(1..)) {
        // A segment that begins with `%` has an encoded first byte already.
        (Some(first), Some(rest)) if first != b'%' => format!("%{first:02X}{rest}"),
        _ => segment.to_owned(),
    }
}

/// Returns the value of a parameter as its part of a path, spelled so that it selects no more specific route.
///
/// The last byte is encoded as well as the first, because `a.csv` for `/reports/{name}` would otherwise select
/// `/reports/{name}.csv`. Arsenal's own routes have no such text after a capture.
pub(crate) fn pinned_value(value: &str, segment: Segment<'_>, is_built_in: bool) -> String {
    let pinned = |part: &str| {
        let encoded = past_fixed_route(&address("{}", &[&part]));
        let ends_with_escape = encoded.bytes().rev().nth(2) == Some(b'%');
        match encoded.as_bytes().split_last() {
            Some((last, before)) if !is_built_in && !ends_with_escape => {
                format!("{}%{last:02X}", String::from_utf8_lossy(before))
            }
            Some(_) | None => encoded,
        }
    };
    match segment {
        Segment::Wildcard(_) => value.split('/').map(pinned).collect::<Vec<_>>().join("/"),
        Segment::Capture { .. } | Segment::Fixed(_) => pinned(value),
    }
}
