//! The position of a row in a list over all nodes, the rows that come after it, and the cursor that
//! contains it. Pure.

use std::cmp::Ordering;

use arsenal_core::{
    answer::Cursor,
    error::{OperationError, Violation, ViolationPlace},
    lean::{SharedSort as _, from_json},
    name::NodeName,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{Order, ProcessId, SortKey};

/// The sort order of a list. Cursors contain it, so that a cursor cannot continue a list in another
/// order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Sorting {
    /// The number that the rows are sorted by.
    pub by: SortedBy,
    /// The direction.
    pub order: Order,
}

/// The number that rows are sorted by.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum SortedBy {
    /// No number: the rows are sorted by node and start.
    Start,
    /// This number.
    Number(SortKey),
    /// The change of this number within a time.
    Change(SortKey),
    /// The time of the failure.
    Failure,
}

/// The content of a cursor.
#[derive(Serialize, Deserialize)]
struct Place {
    sorting: Sorting,
    after: Position,
}

impl Sorting {
    /// Returns the position after which the list continues.
    ///
    /// # Errors
    ///
    /// `invalid_input` if the cursor is not from a list in this order.
    pub(super) fn position(
        self,
        cursor: Option<&Cursor>,
    ) -> Result<Option<Position>, OperationError> {
        let Some(cursor) = cursor else { return Ok(None) };
        let place: Place = from_json(cursor.as_str()).map_err(|_other| not_ours())?;
        if place.sorting == self {
            Ok(Some(place.after))
        } else {
            Err(refused("belongs to a list with another sort order"))
        }
    }

    /// Returns the cursor of a page that ends at this position.
    pub(super) fn cursor(self, after: Position) -> Cursor {
        let place = Place { sorting: self, after };
        Cursor::new(serde_json::to_string(&place).expect("numbers and names are JSON"))
    }
}

/// The error for a cursor that is not from any list.
pub(super) fn not_ours() -> OperationError {
    refused("is not a `next_cursor` of this list; leave it out to get the first page")
}

pub(super) fn refused(message: &str) -> OperationError {
    OperationError::invalid_input([Violation::of(ViolationPlace::Query, "cursor", message)])
}

/// The position of a row in the merged list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Position {
    value: i64,
    /// The node of the process.
    pub node: NodeName,
    /// The incarnation of the node.
    pub generation: u64,
    local: u64,
}

impl Position {
    pub(crate) fn new(value: i64, pid: ProcessId) -> Self {
        let ProcessId { node, generation, local } = pid;
        Self { value, node, generation, local }
    }

    /// Compares two positions in the order of the list.
    pub(super) fn cmp(&self, other: &Self, order: Order) -> Ordering {
        let place = |position: &Self| (position.generation, position.local);
        by_value(self.value, other.value, order)
            .then_with(|| self.node.cmp(&other.node))
            .then_with(|| place(self).cmp(&place(other)))
    }
}

/// Selects the rows of one node that come after a position.
#[derive(Clone, Copy, Debug)]
pub(super) struct After {
    value: i64,
    /// Comparison of the node and its generation with those of the position.
    place: Ordering,
    local: u64,
    order: Order,
}

impl After {
    pub(super) fn new(position: &Position, node: &NodeName, generation: u64, order: Order) -> Self {
        let place = node.cmp(&position.node).then(generation.cmp(&position.generation));
        Self { value: position.value, place, local: position.local, order }
    }

    pub(super) fn holds(&self, value: i64, local: u64) -> bool {
        let by_value = by_value(value, self.value, self.order);
        by_value.then(self.place).then(local.cmp(&self.local)).is_gt()
    }
}

/// Returns the first `count` rows of a node, sorted. A row is a number and a local process number.
pub(super) fn first(mut rows: Vec<(i64, u64)>, count: usize, order: Order) -> Vec<(i64, u64)> {
    let compare = |one: &(i64, u64), other: &(i64, u64)| {
        by_value(one.0, other.0, order).then(one.1.cmp(&other.1))
    };
    if rows.len() > count && count > 0 {
        rows.select_nth_unstable_by(count - 1, compare);
    }
    rows.truncate(count);
    rows.shared_sort_by(compare);
    rows
}

fn by_value(one: i64, other: i64, order: Order) -> Ordering {
    match order {
        Order::Desc => other.cmp(&one),
        Order::Asc => one.cmp(&other),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cursor_is_good_for_the_list_that_gave_it_only() {
        let sorting = |by, order| Sorting { by, order };
        let all = [
            sorting(SortedBy::Start, Order::Desc),
            sorting(SortedBy::Start, Order::Asc),
            sorting(SortedBy::Number(SortKey::Handled), Order::Desc),
            sorting(SortedBy::Number(SortKey::Age), Order::Desc),
            sorting(SortedBy::Number(SortKey::Age), Order::Asc),
            sorting(SortedBy::Change(SortKey::Age), Order::Asc),
            sorting(SortedBy::Failure, Order::Desc),
        ];
        let pid = ProcessId { node: "a".parse().unwrap(), generation: 1, local: 2 };
        let position = Position::new(7, pid);
        for one in all {
            let cursor = one.cursor(position.clone());
            for other in all {
                let read = other.position(Some(&cursor));
                if one == other {
                    assert_eq!(read.unwrap().as_ref(), Some(&position));
                } else {
                    assert_eq!(read.unwrap_err().status(), 422, "{one:?} {other:?}");
                }
            }
            assert!(one.position(Some(&Cursor::new("x"))).is_err());
        }
    }
}
