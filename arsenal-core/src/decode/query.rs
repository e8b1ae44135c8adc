//! Finds the pairs of a raw query without copying them.

use std::iter;

use super::encoding::{Encoding, decoded};

/// Returns the pairs of a query, still encoded.
pub(crate) fn pairs(query: &str) -> impl Iterator<Item = (&str, &str)> {
    let mut rest = query;
    let next_part = iter::from_fn(move || {
        let (part, behind) = cut(rest, b'&');
        rest = behind;
        (!part.is_empty() || !rest.is_empty()).then_some(part)
    });
    next_part.filter(|pair| !pair.is_empty()).map(|pair| cut(pair, b'='))
}

/// Splits a text at the first occurrence of an ASCII character. For texts as short as a query, this
/// is much cheaper than a pattern search.
fn cut(text: &str, at: u8) -> (&str, &str) {
    let Some(found) = text.bytes().position(|byte| byte == at) else { return (text, "") };
    let (before, rest) = text.split_at(found);
    (before, rest.get(1..).unwrap_or_default())
}

/// Returns all values of one name, still encoded.
pub(super) fn values<'a>(query: &'a str, name: &'a str) -> impl Iterator<Item = &'a str> {
    pairs(query).filter(move |(raw, _)| is_name(raw, name)).map(|(_, value)| value)
}

/// True if the encoded name `raw` stands for `name`.
pub(crate) fn is_name(raw: &str, name: &str) -> bool {
    // Each name of a query is compared with each parameter, and most pairs differ in their first byte.
    let first = raw.as_bytes().first();
    if first != name.as_bytes().first() && !matches!(first, Some(b'%' | b'+')) {
        return false;
    }
    raw == name || decoded(raw, Encoding::Query).is_some_and(|decoded| decoded == name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pairs_are_found_in_place() {
        let all: Vec<_> = pairs("a=1&&b&c=x=y&%61=2").collect();
        assert_eq!(all, [("a", "1"), ("b", ""), ("c", "x=y"), ("%61", "2")]);
        assert_eq!(values("a=1&b=0&%61=2", "a").collect::<Vec<_>>(), ["1", "2"]);
        assert_eq!(values("", "a").count(), 0);
    }
}
