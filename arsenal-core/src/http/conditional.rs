//! Conditional requests and ranges (RFC 9110, sections 13 and 14), for each answer to a GET request that has an entity tag, a
//! time of its last change, or a body that can be read from any position. Pure.

use std::{ops::Range, time::SystemTime};

use http::{
    HeaderMap, HeaderName, HeaderValue, Method, StatusCode,
    header::{
        CONTENT_DISPOSITION, CONTENT_RANGE, CONTENT_TYPE, ETAG, IF_MATCH, IF_MODIFIED_SINCE,
        IF_NONE_MATCH, IF_RANGE, IF_UNMODIFIED_SINCE, LAST_MODIFIED, RANGE,
    },
};

use crate::answer::{HttpReply, Payload};

/// The headers of a request that this module reads.
const READ_HEADERS: [HeaderName; 6] =
    [IF_MATCH, IF_NONE_MATCH, IF_MODIFIED_SINCE, IF_UNMODIFIED_SINCE, IF_RANGE, RANGE];

/// The conditions and the range of one request.
#[derive(Debug, Default)]
pub(crate) struct Conditions(HeaderMap);

/// The part of a body that a request asks for.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Wanted {
    /// All of it. A server may ignore a header `Range`, and does so if it is malformed or names several ranges.
    Whole,
    /// These positions, which are within the body.
    Part(Range<u64>),
    /// Only positions that the body does not have.
    Beyond,
}

impl Conditions {
    /// Keeps the conditions of a read. Those of a change must be checked before the change, which only its function can do.
    pub(crate) fn of(method: &Method, headers: &HeaderMap) -> Self {
        let mut kept = HeaderMap::new();
        let is_read = method == Method::GET || method == Method::HEAD;
        // Ranges are defined for GET only.
        let applies = |name: &HeaderName| is_read && (*name != RANGE || method == Method::GET);
        for name in READ_HEADERS.into_iter().filter(applies) {
            for value in headers.get_all(&name) {
                kept.append(&name, value.clone());
            }
        }
        Self(kept)
    }

    /// Turns an answer with the status 200 into one with 206, 304, 412 or 416, if the request demands that.
    pub(crate) fn apply(&self, reply: &mut HttpReply) {
        let tag = text(&reply.headers, &ETAG);
        let modified = date(&reply.headers, &LAST_MODIFIED);
        // An answer without validators may come from a function that has read the conditions itself.
        let has_validators = tag.is_some() || modified.is_some();
        if has_validators && self.has_changed(tag, modified) {
            return without_body(reply, StatusCode::PRECONDITION_FAILED);
        }
        if has_validators && self.is_current(tag, modified) {
            return without_body(reply, StatusCode::NOT_MODIFIED);
        }
        let header = text(&self.0, &RANGE).filter(|_| self.has_same_parts(tag, modified));
        let (Payload::Seekable { range, .. }, Some(header)) = (&mut reply.payload, header) else {
            return;
        };
        let length = range.end;
        let content_range = match wanted(header, length) {
            Wanted::Whole => return,
            Wanted::Part(part) => {
                let content_range = format!("bytes {}-{}/{length}", part.start, part.end - 1);
                *range = part;
                reply.status = Some(StatusCode::PARTIAL_CONTENT.as_u16());
                content_range
            }
            Wanted::Beyond => {
                without_body(reply, StatusCode::RANGE_NOT_SATISFIABLE);
                format!("bytes */{length}")
            }
        };
        reply
            .headers
            .insert(CONTENT_RANGE, HeaderValue::try_from(content_range).expect("it is ASCII"));
    }

    /// Returns true if `If-Match`, or else `If-Unmodified-Since`, does not hold.
    fn has_changed(&self, tag: Option<&str>, modified: Option<SystemTime>) -> bool {
        if self.0.contains_key(IF_MATCH) {
            return !self
                .listed(&IF_MATCH)
                .any(|listed| listed == "*" || is_strong_match(listed, tag));
        }
        date(&self.0, &IF_UNMODIFIED_SINCE)
            .zip(modified)
            .is_some_and(|(since, modified)| modified > since)
    }

    /// Returns true if `If-None-Match`, or else `If-Modified-Since`, shows that the client has this answer already.
    fn is_current(&self, tag: Option<&str>, modified: Option<SystemTime>) -> bool {
        if self.0.contains_key(IF_NONE_MATCH) {
            let tag = tag.map(|tag| tag.trim_start_matches("W/"));
            return self
                .listed(&IF_NONE_MATCH)
                .any(|listed| listed == "*" || Some(listed.trim_start_matches("W/")) == tag);
        }
        date(&self.0, &IF_MODIFIED_SINCE)
            .zip(modified)
            .is_some_and(|(since, modified)| modified <= since)
    }

    /// Returns false if `If-Range` shows that the parts which the client has belong to another version.
    fn has_same_parts(&self, tag: Option<&str>, modified: Option<SystemTime>) -> bool {
        let Some(validator) = self.0.get(IF_RANGE) else { return true };
        match date(&self.0, &IF_RANGE) {
            Some(time) => Some(time) == modified,
            None => validator.to_str().is_ok_and(|listed| is_strong_match(listed, tag)),
        }
    }

    /// Returns the entity tags in all lines of a header.
    fn listed(&self, name: &HeaderName) -> impl Iterator<Item = &str> {
        let lines = self.0.get_all(name).into_iter().filter_map(|value| value.to_str().ok());
        lines.flat_map(split_tags)
    }
}

/// Splits a list of entity tags at the commas that are not within a tag.
fn split_tags(line: &str) -> impl Iterator<Item = &str> {
    let mut is_quoted = false;
    let is_separator = move |letter| {
        is_quoted ^= letter == '"';
        letter == ',' && !is_quoted
    };
    line.split(is_separator).map(str::trim)
}

/// Returns true if two entity tags are the same, and promise the same bytes.
fn is_strong_match(listed: &str, tag: Option<&str>) -> bool {
    Some(listed) == tag && !listed.starts_with("W/")
}

fn without_body(reply: &mut HttpReply, status: StatusCode) {
    reply.status = Some(status.as_u16());
    reply.payload = Payload::Empty;
    reply.headers.remove(CONTENT_TYPE);
    reply.headers.remove(CONTENT_DISPOSITION);
}

fn text<'a>(headers: &'a HeaderMap, name: &HeaderName) -> Option<&'a str> {
    headers.get(name)?.to_str().ok()
}

/// Reads a date in any of the three formats of HTTP. An invalid date counts as absent.
fn date(headers: &HeaderMap, name: &HeaderName) -> Option<SystemTime> {
    httpdate::parse_http_date(text(headers, name)?).ok()
}

/// Reads a header `Range` for a body of this length.
pub(crate) fn wanted(header: &str, length: u64) -> Wanted {
    let in_bytes =
        header.split_once('=').filter(|(unit, _)| unit.trim().eq_ignore_ascii_case("bytes"));
    let Some((first, last)) = in_bytes.and_then(|(_, range)| range.trim().split_once('-')) else {
        return Wanted::Whole;
    };
    let part = match (position(first), position(last)) {
        (Some(first), Some(last)) if first <= last => first..last.saturating_add(1).min(length),
        (Some(first), None) if last.is_empty() => first..length,
        // An empty body has no last byte that `Content-Range` could name.
        (None, Some(count)) if first.is_empty() && length > 0 => {
            length.saturating_sub(count)..length
        }
        _ => return Wanted::Whole,
    };
    if part.is_empty() { Wanted::Beyond } else { Wanted::Part(part) }
}

/// Reads a position. A number that is too large is beyond every body.
fn position(digits: &str) -> Option<u64> {
    let is_number = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
    is_number.then(|| digits.parse().unwrap_or(u64::MAX))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ranges_are_read_as_the_standard_says() {
        let cases = [
            ("bytes=0-4", Wanted::Part(0..5)),
            ("Bytes= 7-", Wanted::Part(7..10)),
            ("bytes=-3", Wanted::Part(7..10)),
            ("bytes=-30", Wanted::Part(0..10)),
            ("bytes=5-99999999999999999999999", Wanted::Part(5..10)),
            ("bytes=10-", Wanted::Beyond),
            ("bytes=-0", Wanted::Beyond),
            ("bytes=4-2", Wanted::Whole),
            ("bytes=0-1,4-5", Wanted::Whole),
            ("bytes=+1-2", Wanted::Whole),
            ("lines=0-1", Wanted::Whole),
        ];
        for (header, expected) in cases {
            assert_eq!(wanted(header, 10), expected, "{header}");
        }
    }

    #[test]
    fn an_entity_tag_may_contain_a_comma() {
        let tags: Vec<_> = split_tags(r#""a,b", W/"c",*"#).collect();
        assert_eq!(tags, [r#""a,b""#, r#"W/"c""#, "*"]);
    }
}
