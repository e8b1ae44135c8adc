//! Suggestions for misspelled names: edit distances, and the choice of the nearest candidates.

use crate::{lean::SharedSort as _, limits::SUGGESTIONS_MAX};

/// Maximum number of bytes of a text that are compared, so that one request costs little.
const COMPARED_BYTES_MAX: usize = 128;

/// Distance that is tolerated in addition to twice the distance of the nearest candidate.
const SLIP_EDITS: usize = 2;

/// Returns the candidates with the smallest distances, nearest first. Candidates without a distance
/// are excluded, and so are those that are much farther than the nearest one: if that is only a
/// typo away, the others were not meant.
#[doc(hidden)]
pub fn nearest<T>(
    candidates: impl IntoIterator<Item = T>,
    distance: impl Fn(&T) -> Option<usize>,
) -> Vec<T> {
    nearest_within(SLIP_EDITS, candidates, distance)
}

/// Like [`nearest`], for distances that are not counted in letters: `slip` is the distance that is
/// tolerated in addition to twice the smallest one.
pub(crate) fn nearest_within<T>(
    slip: usize,
    candidates: impl IntoIterator<Item = T>,
    distance: impl Fn(&T) -> Option<usize>,
) -> Vec<T> {
    let mut near: Vec<(usize, T)> = candidates
        .into_iter()
        .filter_map(|candidate| Some((distance(&candidate)?, candidate)))
        .collect();
    near.shared_sort_by_key(|(distance, _)| *distance);
    let farthest = near.first().map_or(0, |(nearest, _)| nearest * 2 + slip);
    near.retain(|(distance, _)| *distance <= farthest);
    near.truncate(SUGGESTIONS_MAX);
    near.into_iter().map(|(_, candidate)| candidate).collect()
}

/// Returns the known name that was probably meant.
pub fn meant<'a>(given: &str, known: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    nearest(known, |name| text_distance(given, name)).into_iter().next()
}

/// Returns the number of edits between two texts, ignoring case; `None` if there are too many for a
/// text of this length.
#[doc(hidden)]
pub fn text_distance(wanted: &str, candidate: &str) -> Option<usize> {
    let wanted = compared(wanted);
    let distance = letter_edits(wanted, candidate.as_bytes());
    // If every letter of the candidate must change, it was not meant.
    let is_near = distance <= near_limit(wanted.len()) && distance < candidate.len();
    is_near.then_some(distance)
}

/// Returns the part of a text that is compared, because clients can send texts of any length.
pub(crate) fn compared(text: &str) -> &[u8] {
    text.as_bytes().get(..COMPARED_BYTES_MAX).unwrap_or(text.as_bytes())
}

/// Returns the maximum number of edits: a third of the text, but at least two letters.
pub(crate) fn near_limit(length: usize) -> usize {
    (length / 3).max(2)
}

/// Returns the number of edits between two words, ignoring case.
pub(crate) fn letter_edits(from: &[u8], to: &[u8]) -> usize {
    strsim::generic_levenshtein(&from.to_ascii_lowercase(), &to.to_ascii_lowercase())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_slip_is_near_and_another_word_is_not() {
        assert_eq!(text_distance("proces.list", "process.list"), Some(1));
        assert_eq!(text_distance("list", "list"), Some(0));
        assert_eq!(text_distance("Limt", "limit"), Some(1));
        assert_eq!(text_distance("process.list", "cluster.topology"), None);
        assert_eq!(text_distance("", "id"), None);
        assert_eq!(text_distance(&"limit".repeat(1000), "limit"), None);
    }

    #[test]
    fn the_nearest_come_first_and_are_few() {
        let names = ["abcde", "abcxx", "abcdx", "abcd", "zzzzz"];
        let near = nearest(names, |name| text_distance("abcde", name).or(Some(9)));
        assert_eq!(near, ["abcde", "abcdx", "abcd"]);
        let near = nearest([("far", 9), ("near", 1), ("also", 4)], |(_, distance)| Some(*distance));
        assert_eq!(near, [("near", 1), ("also", 4)]);
    }
}
