//! The recent process failures of a node.

use std::{cmp::Reverse, sync::Arc, time::Duration};

use arsenal_core::{
    answer::{Cursor, Unit, columns},
    error::OperationError,
    lean::SharedSort as _,
    name::NodeName,
};
use litemap::LiteMap;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{
    NodeRanking, Order, Pattern, Position, ProcessId, ProcessTable, Ranked, Sorting, Standing,
    observing::millis,
    position::{After, SortedBy},
};
use crate::recording::{End, Ended, clock, short_type};

/// An actor that failed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["When=at", "pid", "type", "message", "error", "times", "Lost=lost_messages", "name"]))]
#[non_exhaustive]
pub struct ProcessFailure {
    /// Time of the failure (RFC 3339).
    #[schemars(transform = Unit::Time)]
    pub at: String,
    /// The node that the actor ran on.
    pub node: NodeName,
    /// The id of the actor, which is never reused.
    pub pid: ProcessId,
    /// The name of the actor in Arsenal or ractor.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The Rust type of the actor, without its modules.
    #[serde(rename = "type")]
    pub actor_type: String,
    /// The supervisor of the actor.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub supervisor: Option<ProcessId>,
    /// The error message.
    pub error: String,
    /// The source location of the panic; absent if the actor failed with an error.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub location: Option<String>,
    /// Number of restarts of this type under the same supervisor, up to and including this actor.
    pub restarts: u32,
    /// Number of messages that the actor had handled.
    pub handled: u64,
    /// Time for which the actor had run, in ms.
    pub ran_ms: u64,
    /// The message that the actor was handling, or the callback that was running, if the name is known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// Number of messages that were left in the mailbox, or in all mailboxes of a grouped row; absent if they are not
    /// counted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lost_messages: Option<u64>,
    /// In a grouped list, the number of equal failures on the node. The row shows the last of them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub times: Option<u64>,
}

impl Ranked for ProcessFailure {
    fn pid(&self) -> &ProcessId {
        &self.pid
    }
}

/// The latest failure comes first.
const SORTING: Sorting = Sorting { by: SortedBy::Failure, order: Order::Desc };

/// The filters and the page of a list of failures; the latest failure comes first.
#[derive(Clone, Debug, Default)]
pub struct FailureQuery {
    /// Only processes with a matching name.
    pub name: Option<Pattern>,
    /// Only actors of matching types.
    pub actor_type: Option<Pattern>,
    /// Position of the last row of the previous page.
    pub after: Option<Position>,
    /// Maximum number of rows of the merged list.
    pub limit: u32,
}

impl FailureQuery {
    /// Returns the same query for the page after this cursor.
    ///
    /// # Errors
    ///
    /// `invalid_input` if the cursor is not from a list of failures.
    pub fn page(self, cursor: Option<&Cursor>) -> Result<Self, OperationError> {
        Ok(Self { after: SORTING.position(cursor)?, ..self })
    }

    fn asks_for(&self, failure: &ProcessFailure) -> bool {
        let matches = |pattern: &Option<Pattern>, text: Option<&str>| {
            pattern.as_ref().is_none_or(|pattern| text.is_some_and(|text| pattern.matches(text)))
        };
        matches(&self.name, failure.name.as_deref())
            && matches(&self.actor_type, Some(&failure.actor_type))
    }
}

impl ProcessTable {
    /// Returns the failures that this node remembers: at most the last thousand.
    pub(crate) async fn list_failures(
        self: &Arc<Self>,
        query: FailureQuery,
        is_grouped: bool,
    ) -> Result<NodeRanking<ProcessFailure>, OperationError> {
        self.run_blocking(move |table| {
            let failures = table.history().failures();
            let rows = failures.iter().filter_map(|ended| table.failure(ended));
            let rows = if is_grouped {
                grouped(rows.filter(|failure| query.asks_for(&failure.row)))
            } else {
                rows.collect()
            };
            chosen(rows, &query, &table.node, table.generation)
        })
        .await
    }

    fn failure(&self, ended: &Ended) -> Option<Standing<ProcessFailure>> {
        let End::Failed { error, location } = &ended.end else { return None };
        let ran = Duration::from_nanos(ended.at.saturating_sub(ended.started_at));
        let at = clock::instant_of(ended.at);
        let row = ProcessFailure {
            at: self.clock.at(at),
            node: self.node.clone(),
            pid: self.id(ended.local),
            name: ended.name.clone(),
            actor_type: short_type(ended.actor).into_owned(),
            supervisor: ended.supervisor.map(|local| self.id(local)),
            error: error.clone(),
            location: location.clone(),
            restarts: ended.restarts,
            handled: ended.handled,
            ran_ms: millis(ran),
            message: ended.failed_in.map(str::to_owned),
            lost_messages: ended.lost,
            times: None,
        };
        Some(Standing { value: self.clock.millis_at(at), row })
    }
}

/// Keeps the first of the failures with the same type, message, place and error. Numbers in the error do not count.
fn grouped(
    failures: impl Iterator<Item = Standing<ProcessFailure>>,
) -> Vec<Standing<ProcessFailure>> {
    let mut groups: LiteMap<_, Standing<ProcessFailure>> = LiteMap::new_vec();
    for mut failure in failures {
        let row = &mut failure.row;
        let key = (
            row.actor_type.clone(),
            row.message.clone(),
            row.location.clone(),
            row.error.replace(char::is_numeric, ""),
        );
        let lost = row.lost_messages.take();
        let group = &mut groups.entry(key).or_insert(failure).row;
        *group.times.get_or_insert_default() += 1;
        group.lost_messages =
            lost.map(|lost| lost + group.lost_messages.unwrap_or_default()).or(group.lost_messages);
    }
    groups.into_iter().map(|(_, group)| group).collect()
}

/// Selects the failures of a node that belong to the page.
fn chosen(
    mut rows: Vec<Standing<ProcessFailure>>,
    query: &FailureQuery,
    node: &NodeName,
    generation: u64,
) -> NodeRanking<ProcessFailure> {
    let after = query.after.as_ref();
    let after = after.map(|position| After::new(position, node, generation, SORTING.order));
    rows.retain(|Standing { value, row }| {
        query.asks_for(row) && after.is_none_or(|after| after.holds(*value, row.pid.local))
    });
    // The same order as in `After`: the latest failure first; at the same moment, the process that
    // started first.
    rows.shared_sort_by_key(|Standing { value, row }| (Reverse(*value), row.pid.local));
    let limit = usize::try_from(query.limit).unwrap_or(usize::MAX);
    let has_more = rows.len() > limit;
    rows.truncate(limit);
    let up_to = rows.last().filter(|_| has_more).map(Standing::position);
    NodeRanking::of(rows, up_to, query.limit, SORTING)
}

#[cfg(test)]
mod tests {
    use arsenal_core::answer::NodeAnswer;

    use super::*;
    use crate::process::merge_rankings;

    fn failure(node: &str, local: u64, ms: u32, name: &str) -> Standing<ProcessFailure> {
        let node: NodeName = node.parse().unwrap();
        let row = ProcessFailure {
            message: None,
            lost_messages: None,
            times: None,
            at: format!("2026-11-24T09:00:00.{ms:03}Z"),
            pid: ProcessId { node: node.clone(), generation: 1, local },
            node,
            name: Some(name.to_owned()),
            actor_type: String::from("Fragile"),
            supervisor: None,
            error: String::from("asked to fail"),
            location: None,
            restarts: 0,
            handled: 1,
            ran_ms: 5,
        };
        Standing { value: ms.into(), row }
    }

    fn all(limit: u32, pattern: Option<&str>) -> Vec<(u64, String)> {
        let mut seen = Vec::new();
        let mut cursor = None;
        loop {
            let name = pattern.map(Pattern::new);
            let query = FailureQuery { name, limit, ..FailureQuery::default() };
            let query = query.page(cursor.as_ref()).unwrap();
            let answers = [
                ("a", vec![failure("a", 1, 10, "one"), failure("a", 2, 30, "two")]),
                (
                    "b",
                    vec![
                        failure("b", 7, 20, "three"),
                        failure("b", 6, 20, "two"),
                        failure("b", 8, 40, "x"),
                    ],
                ),
            ];
            let answers = answers.into_iter().map(|(name, rows)| {
                let node: NodeName = name.parse().unwrap();
                let answer = chosen(rows, &query, &node, 1);
                NodeAnswer { node, answer }
            });
            let page = merge_rankings(answers.collect());
            seen.extend(page.items.into_iter().map(|row| (row.pid.local, row.name.unwrap())));
            cursor = page.next_cursor;
            if cursor.is_none() {
                return seen;
            }
        }
    }

    #[test]
    fn the_last_failure_of_any_node_comes_first_however_long_the_pages_are() {
        let locals = |limit, pattern| -> Vec<u64> {
            all(limit, pattern).into_iter().map(|(local, _)| local).collect()
        };
        for limit in [1, 2, 3, 100] {
            assert_eq!(locals(limit, None), [8, 2, 6, 7, 1], "{limit}");
            assert_eq!(locals(limit, Some("two")), [2, 6], "{limit}");
        }
        assert_eq!(locals(100, Some("t*")), [2, 6, 7]);
    }
}
