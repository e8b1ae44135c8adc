//! Limits the part of a list that one node returns at once: as many rows as fit into a frame.

use serde::Serialize;

/// The maximum size of the rows that one node returns at once, in bytes of JSON. Together with some
/// headroom, that is a frame.
pub(crate) const ROWS_BYTES_MAX: usize = 700 << 10;

/// Returns the number of leading rows that fit into a frame. The first one always counts.
pub fn rows_that_fit<T: Serialize>(rows: &[T]) -> usize {
    let mut budget = FrameBudget::new(FirstRow::Always);
    rows.iter().take_while(|row| budget.takes(row)).count()
}

/// The treatment of a first row that is too large on its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FirstRow {
    /// The row is returned anyway, because the next page begins after the last returned row.
    Always,
    /// The row is left out: the caller can report the position at which the list continues, or the
    /// number of missing rows.
    IfItFits,
}

/// The space for rows. After one row did not fit, no later row does, so a result never has gaps.
#[derive(Clone, Debug)]
pub(crate) struct FrameBudget {
    /// `None` after the first row.
    first: Option<FirstRow>,
    bytes: usize,
}

impl FrameBudget {
    pub(crate) const fn new(first: FirstRow) -> Self {
        Self { first: Some(first), bytes: 0 }
    }

    /// Reserves space for a value that is sent together with the rows.
    pub(crate) fn beside(self, other: &impl Serialize) -> Self {
        Self { bytes: self.bytes.saturating_add(length(other)), ..self }
    }

    /// Reserves the space for a row. Returns true if the row fits.
    pub(crate) fn takes<T: Serialize>(&mut self, row: &T) -> bool {
        let is_given = self.first.take() == Some(FirstRow::Always);
        self.bytes = self.bytes.saturating_add(length(row));
        is_given || self.bytes <= ROWS_BYTES_MAX
    }

    /// Returns true if no further row fits.
    pub(crate) const fn is_full(&self) -> bool {
        self.bytes > ROWS_BYTES_MAX
    }

    /// Returns the leading rows that fit.
    pub(crate) fn of<T: Serialize>(first: FirstRow, rows: Vec<T>) -> Vec<T> {
        let mut fitting = Self::new(first);
        rows.into_iter().take_while(|row| fitting.takes(row)).collect()
    }
}

/// Returns the length of a value as JSON. A value that cannot be serialised takes no space here,
/// and causes an error when it is sent.
fn length(value: &impl Serialize) -> usize {
    serde_json::to_vec(value).map_or(0, |json| json.len())
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use super::*;

    #[test]
    fn rows_are_given_up_to_the_bound() {
        let row = "x".repeat(ROWS_BYTES_MAX / 3);
        for first in [FirstRow::Always, FirstRow::IfItFits] {
            assert_eq!(FrameBudget::of(first, vec![row.clone(); 2]).len(), 2);
            assert_eq!(FrameBudget::of(first, vec![row.clone(); 4]).len(), 2, "quotes count, too");
        }
    }

    #[test]
    fn a_first_row_that_does_not_fit_is_given_or_left_out_as_was_said() {
        let rows = vec!["x".repeat(ROWS_BYTES_MAX), String::new()];
        assert_eq!(FrameBudget::of(FirstRow::Always, rows.clone()).len(), 1);
        assert_matches!(FrameBudget::of(FirstRow::IfItFits, rows)[..], []);
    }

    #[test]
    fn nothing_fits_behind_what_did_not() {
        let mut fitting = FrameBudget::new(FirstRow::IfItFits);
        assert!(fitting.takes(&1) && !fitting.is_full());
        assert!(!fitting.takes(&"x".repeat(ROWS_BYTES_MAX)));
        assert!(!fitting.takes(&1) && fitting.is_full());
    }
}
