//! The changes that are tried. Each begins with the voters `a`, `b` and `c`, which `d` and `e` follow.

use std::fmt;

pub(super) const A: usize = 0;
pub(super) const B: usize = 1;
pub(super) const C: usize = 2;
pub(super) const D: usize = 3;
pub(super) const E: usize = 4;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Change {
    Grow,
    Shrink,
    /// To a list that has only one of the old voters.
    Move,
    Replace,
    /// After `b` and `c` were lost.
    Recover,
    /// With a second cluster, which `d` has begun for itself and `e`.
    Merge,
}

/// The condition of one of the old voters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Condition {
    Sound,
    /// It lacks the last acknowledged changes when the voters are chosen.
    Lagging,
    /// It has lost its data directory.
    Empty,
    /// It is down during the change, and returns with its data.
    Returning,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Plot {
    pub(super) change: Change,
    pub(super) condition: Condition,
}

impl Plot {
    pub(super) fn all() -> impl Iterator<Item = Self> {
        use Change::{Grow, Merge, Move, Recover, Replace, Shrink};
        use Condition::{Empty, Lagging, Returning, Sound};
        [Grow, Shrink, Move, Replace, Recover, Merge].into_iter().flat_map(|change| {
            [Sound, Lagging, Empty, Returning].map(|condition| Self { change, condition })
        })
    }

    pub(super) fn numbered(number: u64) -> Self {
        Self::all().find(|plot| plot.number() == number).expect("the seed of a plot")
    }

    pub(super) fn number(self) -> u64 {
        Self::all().position(|plot| plot == self).unwrap() as u64
    }

    /// Returns the new voters.
    pub(super) const fn chosen(self) -> &'static [usize] {
        match (self.change, self.condition) {
            (Change::Grow, _) => &[A, B, C, D, E],
            (Change::Shrink, _) => &[C],
            (Change::Move, _) => &[C, D, E],
            (Change::Replace | Change::Merge, _) | (Change::Recover, Condition::Empty) => {
                &[A, B, D]
            }
            (Change::Recover, _) => &[A, D, E],
        }
    }

    /// Returns the voter that is in the condition, where that is a new voter.
    const fn new_voter(self) -> usize {
        match (self.change, self.condition) {
            (Change::Grow | Change::Shrink | Change::Move, _) => C,
            (Change::Recover, Condition::Lagging) => A,
            (Change::Replace | Change::Recover | Change::Merge, _) => B,
        }
    }

    pub(super) fn lagging(self) -> Option<usize> {
        (self.condition == Condition::Lagging).then_some(self.new_voter())
    }

    /// Returns the voter that loses its data directory just before the change.
    pub(super) fn emptied(self) -> Option<usize> {
        let voter = if self.change == Change::Replace { C } else { self.new_voter() };
        (self.condition == Condition::Empty).then_some(voter)
    }

    /// Returns the nodes that are down when the voters are chosen.
    pub(super) const fn down(self) -> &'static [usize] {
        match (self.change, self.condition) {
            (Change::Replace, _)
            | (Change::Recover, Condition::Empty)
            | (Change::Grow | Change::Merge, Condition::Returning) => &[C],
            (Change::Recover, _) => &[B, C],
            (Change::Shrink | Change::Move, Condition::Returning) => &[A],
            (Change::Grow | Change::Shrink | Change::Move | Change::Merge, _) => &[],
        }
    }

    /// Returns true if the nodes that were down start again after the change.
    pub(super) fn do_lost_return(self) -> bool {
        self.condition == Condition::Returning
            || self.may_hold_back()
            || (self.change, self.condition) == (Change::Replace, Condition::Empty)
    }

    /// Returns true if a stop can leave acknowledged changes only on the voters that are given up.
    pub(super) fn may_hold_back(self) -> bool {
        (self.change, self.condition) == (Change::Recover, Condition::Lagging)
    }

    /// Returns true if the old voters can decide when the new ones are chosen.
    pub(super) const fn is_by_log(self) -> bool {
        !matches!(self.change, Change::Recover | Change::Merge)
    }
}

impl fmt::Display for Plot {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{:?}, {:?}", self.change, self.condition)
    }
}
