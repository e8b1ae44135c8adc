//! The observed actors of a node by type, as its last measurement has found them.

use std::cmp::Reverse;

use arsenal_core::{
    answer::{NodeAnswer, columns},
    lean::SharedSort as _,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::ProcessTable;
use crate::recording::short_type;

/// The actors of one type.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["type", "running", "unhealthy", "failed", "Busy=busy_share"]))]
#[non_exhaustive]
pub struct ProcessType {
    /// The Rust type of the actors, without its modules.
    #[serde(rename = "type")]
    pub actor_type: String,
    /// Number of actors that run.
    pub running: u64,
    /// Number of running actors whose health is not `ok`.
    pub unhealthy: u64,
    /// Number of actors that have failed since the start.
    pub failed: u64,
    /// The number of threads that the handlers have recently kept busy, on average; 1 is one thread all the time.
    pub busy_share: f64,
}

impl ProcessTable {
    /// Returns the types that have running or failed actors, the most frequent first.
    pub fn types(&self) -> Vec<ProcessType> {
        let of_type = |actor_type: String| ProcessType { actor_type, ..ProcessType::default() };
        let mut parts = Vec::new();
        for (name, sums) in &self.busy().sums {
            let running = sums.count as u64;
            parts.push(ProcessType {
                running,
                unhealthy: sums.unhealthy,
                ..of_type(short_type(name).into_owned())
            });
        }
        let (_of_all, busy_shares) = self.busy_shares();
        parts.extend(
            busy_shares
                .into_iter()
                .map(|(name, busy_share)| ProcessType { busy_share, ..of_type(name) }),
        );
        parts.extend(
            self.failed_by_type()
                .into_iter()
                .map(|(name, failed)| ProcessType { failed, ..of_type(name) }),
        );
        added_up(parts)
    }
}

/// Adds up the types of all nodes.
pub fn merge_types(answers: Vec<NodeAnswer<Vec<ProcessType>>>) -> Vec<ProcessType> {
    added_up(answers.into_iter().flat_map(|of_node| of_node.answer).collect())
}

fn added_up(mut rows: Vec<ProcessType>) -> Vec<ProcessType> {
    rows.shared_sort_by(|left, right| left.actor_type.cmp(&right.actor_type));
    rows.dedup_by(|row, sum| {
        let is_same = row.actor_type == sum.actor_type;
        if is_same {
            sum.running += row.running;
            sum.unhealthy += row.unhealthy;
            sum.failed += row.failed;
            sum.busy_share += row.busy_share;
        }
        is_same
    });
    rows.shared_sort_by_key(|row| Reverse(row.running));
    rows
}
