//! The order of the rows of a list, on one node and over all nodes. Pure.
//!
//! Rows are sorted by a number; rows with the same number are sorted by node, generation and local
//! number. A cursor is the position of the last returned row, so processes that start or end in the
//! meantime do not move other rows. If the number of a row changes between two pages, the row may
//! appear twice or not at all. Ages are sorted by the moment that they are counted from, which does
//! not change.

use arsenal_core::answer::{NodeAnswer, Page};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{HealthTotals, Position, Process, ProcessId, Sorting};
use crate::frame_budget::{FirstRow, FrameBudget};

/// The metric by which a list of actors is sorted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum SortKey {
    /// Number of waiting messages.
    MailboxDepth,
    /// Waiting time of the oldest message, in ms.
    OldestMessageAge,
    /// Running time of the current handler, in ms.
    HandlingTime,
    /// Number of messages sent to the actor.
    Sent,
    /// Number of handled messages.
    Handled,
    /// Time for which the actor kept a thread busy, in microseconds.
    Busy,
    /// The 99th percentile of the durations of its handlers, in microseconds.
    HandlerP99,
    /// Duration of its longest handler, in microseconds.
    HandlerMax,
    /// Number of restarts of this type under the same supervisor.
    Restarts,
    /// Time since the actor started, in ms.
    Age,
    /// Number of children.
    Children,
    /// Number of failed children.
    ChildrenFailed,
}

/// The value that determines the position of an actor in a sorted list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Rank {
    /// The metric by which the list is sorted.
    pub by: SortKey,
    /// The value of the metric for this actor, or its change if `window_ms` was given.
    pub value: i64,
    /// The unit of the value.
    pub unit: RankUnit,
}

/// The unit of a metric by which actors are sorted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum RankUnit {
    /// A count.
    Count,
    /// Milliseconds.
    Ms,
    /// Microseconds.
    Us,
}

impl SortKey {
    /// Returns the unit of the number.
    pub(super) const fn unit(self) -> RankUnit {
        match self {
            Self::OldestMessageAge | Self::HandlingTime | Self::Age => RankUnit::Ms,
            Self::Busy | Self::HandlerP99 | Self::HandlerMax => RankUnit::Us,
            Self::MailboxDepth
            | Self::Sent
            | Self::Handled
            | Self::Restarts
            | Self::Children
            | Self::ChildrenFailed => RankUnit::Count,
        }
    }
}

/// The direction of a sorted list.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Order {
    /// The largest number first.
    #[default]
    Desc,
    /// The smallest number first.
    Asc,
}

/// A row of a list over all nodes.
pub trait Ranked {
    /// Returns the process that the row describes; each process has at most one row.
    fn pid(&self) -> &ProcessId;
}

impl Ranked for Process {
    fn pid(&self) -> &ProcessId {
        &self.pid
    }
}

/// A row with the number that it is sorted by.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "StandingOf{T}")]
pub struct Standing<T> {
    /// The number.
    pub value: i64,
    /// The row.
    pub row: T,
}

/// One node's part of a list.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "NodeRankingOf{T}")]
pub struct NodeRanking<T = Process> {
    /// The first rows of the node after the cursor.
    pub items: Vec<Standing<T>>,
    /// The position up to which `items` is complete; absent if the node has no more rows. Processes
    /// up to there that are not in `items` ended while they were looked up.
    pub up_to: Option<Position>,
    /// Maximum number of rows of the merged list.
    pub limit: u32,
    /// The sort order of the list.
    pub sorting: Sorting,
    /// Number of processes of the node that match the filters; absent if it was not requested.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub totals: Option<HealthTotals>,
}

/// Merges the rows of all nodes into one page. The page ends at the last row of a node that has
/// more rows, because the next row may be among those. So a page may have fewer rows than
/// requested, or even none, and still not be the last one.
pub fn merge_rankings<T: Ranked>(answers: Vec<NodeAnswer<NodeRanking<T>>>) -> Page<T> {
    let Some(first) = answers.first() else { return Page { items: Vec::new(), next_cursor: None } };
    let limit = first.answer.limit;
    let sorting = first.answer.sorting;
    let order = sorting.order;
    let limit = usize::try_from(limit).unwrap_or(usize::MAX);
    let mut up_to: Option<Position> = None;
    let mut rows: Vec<(Position, T)> = Vec::new();
    for NodeAnswer { answer, .. } in answers {
        up_to =
            [up_to, answer.up_to].into_iter().flatten().min_by(|one, other| one.cmp(other, order));
        rows.extend(answer.items.into_iter().map(|row| (row.position(), row.row)));
    }
    rows.sort_by(|(one, _), (other, _)| one.cmp(other, order));
    if let Some(up_to) = &up_to {
        rows.retain(|(position, _)| position.cmp(up_to, order).is_le());
    }
    if rows.len() > limit {
        rows.truncate(limit);
        up_to = rows.last().map(|(position, _)| position.clone());
    }
    let next_cursor = up_to.map(|position| sorting.cursor(position));
    Page { items: rows.into_iter().map(|(_, row)| row).collect(), next_cursor }
}

impl<T: Ranked> Standing<T> {
    pub(super) fn position(&self) -> Position {
        Position::new(self.value, self.row.pid().clone())
    }
}

impl<T: Ranked + Serialize> NodeRanking<T> {
    /// Keeps the rows of a node that fit into one response. `up_to` is the position at which the
    /// node stopped selecting rows, if there are more.
    pub(super) fn of(
        rows: Vec<Standing<T>>,
        up_to: Option<Position>,
        limit: u32,
        sorting: Sorting,
    ) -> Self {
        let count = rows.len();
        let first = rows.first().map(Standing::position);
        let items = FrameBudget::of(FirstRow::IfItFits, rows);
        let up_to = if items.len() < count {
            // A row that does not even fit alone is skipped, so that every page makes progress.
            items.last().map(Standing::position).or(first)
        } else {
            up_to
        };
        Self { items, up_to, limit, sorting, totals: None }
    }
}

#[cfg(test)]
#[path = "ranking_tests.rs"]
mod tests;
