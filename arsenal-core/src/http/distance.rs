//! The distance between a path and a template: the cost of the changes that turn one into the
//! other. Pure.
//!
//! The words of a path count. Segments that many paths share say little, so a missing one costs
//! less than any letter. A capture matches any segment.

use crate::nearest::{compared, letter_edits, near_limit};

/// Cost of one letter, in units of distance.
pub(super) const LETTER: usize = 4;

/// Cost of a segment that many paths share, if it is missing or superfluous.
pub(super) const COMMON_STEP: usize = 1;

/// Cost of a capture without a value.
pub(super) const CAPTURE: usize = LETTER;

/// Cost of a superfluous segment in letters, whatever its length: `/processes/x/terminate` is about
/// processes.
const STRAY_LETTERS: usize = 3;

/// Cost in letters if one word stands for several that are joined with `-`.
const PART_LETTERS: usize = 2;

/// Minimum length of a word that can stand for several: shorter words match by chance.
const PART_LETTERS_MIN: usize = 3;

/// Maximum difference in length between two segments that are compared letter by letter. Beyond it,
/// they are different words. This bounds the work: anyone can request unknown paths, and each is
/// compared with all templates.
const SLIP_LETTERS_MAX: usize = 4;

/// One segment of a path or of a template.
enum Step<'a> {
    /// `api`, `cluster`, or a version.
    Common(&'a [u8]),
    /// `{…}` in a template.
    Capture,
    /// Any other segment of a template.
    Word(&'a [u8]),
    /// Any other segment of a path.
    Given(&'a [u8]),
}

/// Returns the distance between a path and a template, if it is small for a path with these words.
pub(super) fn distance(path: &str, template: &str) -> Option<usize> {
    let wanted: Vec<Step<'_>> = segments(compared(path)).map(Step::given).collect();
    let candidate: Vec<Step<'_>> = segments(template.as_bytes()).map(Step::of_template).collect();
    let distance = edits(&wanted, &candidate);
    let letters = wanted.iter().map(Step::letters).sum();
    // Rounded down, so that segments which many paths share do not count.
    (distance / LETTER <= near_limit(letters)).then_some(distance)
}

/// Returns the lowest cost of turning the steps of a path into those of a template (Levenshtein),
/// computed row by row. Written here because the steps have different costs, and `strsim` counts
/// each edit as one.
fn edits(from: &[Step<'_>], to: &[Step<'_>]) -> usize {
    let mut row = vec![0];
    row.extend(to.iter().scan(0, |sum, step| {
        *sum += step.weight();
        Some(*sum)
    }));
    for old in from {
        let mut diagonal = row.first().copied().unwrap_or(0);
        let mut left = diagonal + old.weight();
        if let Some(first) = row.first_mut() {
            *first = left;
        }
        for (cell, new) in row.iter_mut().skip(1).zip(to) {
            let above = *cell;
            let best =
                (diagonal + old.change(new)).min(above + old.weight()).min(left + new.weight());
            diagonal = above;
            left = best;
            *cell = best;
        }
    }
    row.last().copied().unwrap_or(0)
}

fn segments(path: &[u8]) -> impl Iterator<Item = &[u8]> {
    path.split(|byte| *byte == b'/').filter(|segment| !segment.is_empty())
}

impl<'a> Step<'a> {
    fn given(segment: &'a [u8]) -> Self {
        if is_common(segment) { Self::Common(segment) } else { Self::Given(segment) }
    }

    fn of_template(segment: &'a [u8]) -> Self {
        match segment {
            capture if capture.contains(&b'{') => Self::Capture,
            common if is_common(common) => Self::Common(common),
            word => Self::Word(word),
        }
    }

    /// Returns the number of letters that identify the requested route.
    fn letters(&self) -> usize {
        if let Self::Given(word) = self { word.len() } else { 0 }
    }

    /// Returns the cost of adding or removing the segment.
    fn weight(&self) -> usize {
        match self {
            Self::Common(_) => COMMON_STEP,
            Self::Capture => CAPTURE,
            Self::Word(word) => word.len() * LETTER,
            Self::Given(_) => STRAY_LETTERS * LETTER,
        }
    }

    /// Returns the cost of changing a segment of the path into one of the template.
    fn change(&self, to: &Self) -> usize {
        match (self, to) {
            (Self::Common(_), Self::Capture) => COMMON_STEP,
            (_, Self::Capture) => 0,
            (Self::Common(a), Self::Common(b)) if a.eq_ignore_ascii_case(b) => 0,
            (Self::Common(a), Self::Common(b)) if is_version(a) && is_version(b) => COMMON_STEP,
            _ => words(self.text(), to.text()),
        }
    }

    fn text(&self) -> &'a [u8] {
        match self {
            Self::Common(text) | Self::Word(text) | Self::Given(text) => text,
            Self::Capture => b"",
        }
    }
}

fn is_common(segment: &[u8]) -> bool {
    segment.eq_ignore_ascii_case(b"api")
        || segment.eq_ignore_ascii_case(b"cluster")
        || is_version(segment)
}

fn is_version(segment: &[u8]) -> bool {
    matches!(segment, [b'v' | b'V', digits @ ..] if !digits.is_empty() && digits.iter().all(u8::is_ascii_digit))
}

/// Returns the cost of the letters in which two words differ. If the words are unrelated, all
/// letters count.
fn words(wanted: &[u8], candidate: &[u8]) -> usize {
    let longest = wanted.len().max(candidate.len());
    let letters = slip(wanted, candidate).unwrap_or(longest);
    let part = if wanted.len() < PART_LETTERS_MIN || !candidate.contains(&b'-') {
        None
    } else {
        candidate.split(|byte| *byte == b'-').filter_map(|part| slip(wanted, part)).min()
    };
    // At the same number of letters, a whole word is nearer: `process` means `processes`, not `process-types`.
    let as_part = part.map_or(usize::MAX, |slip| (slip + PART_LETTERS) * LETTER + COMMON_STEP);
    as_part.min(letters * LETTER)
}

/// Returns the number of mistyped letters; `None` if the words are unrelated.
fn slip(wanted: &[u8], candidate: &[u8]) -> Option<usize> {
    if wanted.len().abs_diff(candidate.len()) > SLIP_LETTERS_MAX {
        return None;
    }
    let letters = letter_edits(wanted, candidate);
    (letters <= near_limit(wanted.len().max(candidate.len()))).then_some(letters)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn captures_take_any_segment() {
        assert_eq!(distance("/api/v1/nodes/a/", "/api/v1/nodes/{node}"), Some(0));
        assert_eq!(distance("/api/v1/ndes/a", "/api/v1/nodes/{node}"), Some(LETTER));
        assert_eq!(distance("/api/v1/nodes", "/api/v1/nodes/{node}"), Some(CAPTURE));
        assert_eq!(distance("/api/v1/nodes/cluster", "/api/v1/nodes/{node}"), Some(COMMON_STEP));
        assert_eq!(distance("/", "/api/v1/nodes/{node}"), None);
    }

    #[test]
    fn steps_that_many_paths_share_say_little() {
        for (path, changes) in [
            ("/api/nodes/a", 1),
            ("/nodes/a", 2),
            ("/api/v2/nodes/a", 1),
            ("/api/v1/cluster/nodes/a", 1),
        ] {
            let expected = Some(changes * COMMON_STEP);
            assert_eq!(distance(path, "/api/v1/nodes/{node}"), expected, "{path}");
        }
    }

    #[test]
    fn another_word_is_not_near_and_a_part_of_a_word_is() {
        assert_eq!(distance("/api/v1/groups", "/api/v1/cluster/mode"), None);
        let part = distance("/api/v1/trees", "/api/v1/supervision-trees");
        assert_eq!(part, Some(PART_LETTERS * LETTER + COMMON_STEP));
        let stray = distance("/api/v1/nodes/a/terminate", "/api/v1/nodes/{node}");
        assert_eq!(stray, Some(STRAY_LETTERS * LETTER));
    }
}
