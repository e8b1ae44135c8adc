//! The table of messages: joins what the senders have counted with what the recipients have.

use std::cmp::Reverse;

use arsenal_core::{
    answer::{NodeAnswer, Unit, columns},
    lean::SharedSort as _,
    name::NodeName,
};
use arsenal_node::{findings::wording::count, readable};
use litemap::LiteMap;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{Handled, MessageKind, Problems};
use crate::{
    frame_budget::{FirstRow, FrameBudget},
    process::{Pattern, ProcessId, ProcessTable},
    recording::MessageFate,
};

/// Number of actors that the table names as the busiest.
const BUSIEST_MAX: usize = 10;

/// The messages of the actors, and what became of them.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct MessageTable {
    /// One row for each type, message and node: first those with problems in the last minute, then the most frequent.
    pub messages: Vec<MessageRow>,
    /// The actors that received the most messages in the last few seconds; at most three of a type on each node.
    pub busiest: Vec<BusyActor>,
    /// Number of rows beyond the limit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub omitted: Option<usize>,
}

/// One message of one actor type on one node.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["type", "message", "node", "Rate=per_s", "mean_ms", "p99_ms", "handled", "Went wrong=summary"]))]
#[non_exhaustive]
pub struct MessageRow {
    /// The Rust type of the recipients, or that of the message if no recipient is known.
    #[serde(rename = "type")]
    pub actor_type: String,
    /// The name of the message; absent if it is not known, as for messages that were left in a mailbox.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// The node of the recipients, or that of the sender if there was no recipient.
    pub node: NodeName,
    /// Number of handled messages since the start of the node.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub handled: Option<u64>,
    /// Handled messages per second in the last minute.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(transform = Unit::None)]
    pub per_s: Option<f64>,
    /// The mean duration of the handler in the last minute, from samples, in ms.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mean_ms: Option<f64>,
    /// An upper bound on the 99th percentile of the handler's duration, at most twice the true value, in ms.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub p99_ms: Option<f64>,
    /// The problems in a few words.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub summary: Option<String>,
    /// The ways in which these messages have gone wrong.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub problems: Vec<MessageProblem>,
}

/// Messages that went wrong in the same way.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct MessageProblem {
    /// The way in which the messages went wrong.
    pub outcome: MessageFate,
    /// Number of these messages since the start of the nodes that counted them.
    pub count: u64,
    /// Number of these messages in the last minute.
    pub last_minute: u64,
    /// The last of these messages.
    pub last: MessageExample,
}

/// One message that went wrong.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct MessageExample {
    /// The time at which the message went wrong (RFC 3339).
    #[schemars(transform = Unit::Time)]
    pub at: String,
    /// The node that counted the message.
    pub seen_by: NodeName,
    /// The name or the id of the recipient.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub recipient: Option<String>,
    /// The operation or the handler that sent the message.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub caller: Option<String>,
    /// The id of the request that caused the message.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub request: Option<String>,
    /// The reason why the message went wrong.
    pub detail: String,
}

/// An actor that gets many messages.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["pid", "name", "type", "Rate=per_s"]))]
#[non_exhaustive]
pub struct BusyActor {
    /// The id of the actor.
    pub pid: ProcessId,
    /// The name of the actor, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The Rust type of the actor, without its modules.
    #[serde(rename = "type")]
    pub actor_type: String,
    /// Messages per second.
    #[schemars(transform = Unit::None)]
    pub per_s: f64,
}

/// The counts of one node.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct MessageShare {
    #[schemars(skip)]
    handled: Vec<Handled>,
    #[serde(deserialize_with = "readable")]
    #[schemars(skip)]
    problems: Vec<Problems>,
    busiest: Vec<BusyActor>,
    /// The filter of the request. A sender cannot apply it if it does not know the type of the recipient.
    actor_type: Option<String>,
    limit: usize,
}

impl ProcessTable {
    /// Returns the part of this node in the table of messages.
    #[doc(hidden)]
    pub fn message_share(&self, actor_type: Option<String>, limit: usize) -> MessageShare {
        let pattern = Pattern::in_any_case(actor_type.as_deref().unwrap_or_default());
        let mut budget = FrameBudget::new(FirstRow::IfItFits);
        let mut busiest = self.busiest_actors();
        busiest.retain(|actor| pattern.matches(&actor.actor_type));
        busiest.truncate(BUSIEST_MAX);
        let mut problems = self.message_problems();
        problems.shared_sort_by_key(|problems| problems.last_ago_ms);
        problems.retain_mut(|problems| {
            // Only findings need these.
            problems.recipients.clear();
            problems.operations.clear();
            budget.takes(problems)
        });
        let mut handled = self.handled_messages();
        handled
            .retain(|handled| pattern.matches(handled.kind.shown_type()) && budget.takes(handled));
        if actor_type.is_some() {
            let unused = self.unused_messages().into_iter();
            handled.extend(unused.filter(|unused| {
                pattern.matches(unused.kind.shown_type()) && budget.takes(unused)
            }));
        }
        MessageShare { handled, problems, busiest, actor_type, limit }
    }
}

/// Joins the counts of all nodes.
#[expect(clippy::needless_pass_by_value, reason = "the signature of `gather`")]
pub fn merge_messages(answers: Vec<NodeAnswer<MessageShare>>) -> MessageTable {
    let all_handled: Vec<&Handled> =
        answers.iter().flat_map(|of_node| &of_node.answer.handled).collect();
    let type_of_name = |name: &str| {
        let mut actors = answers.iter().flat_map(|of_node| &of_node.answer.busiest);
        actors
            .find(|actor| actor.name.as_deref() == Some(name))
            .map(|actor| actor.actor_type.clone())
    };
    let mut rows = Rows::default();
    let mut busiest = Vec::new();
    for NodeAnswer { node, answer, .. } in &answers {
        let pattern = Pattern::in_any_case(answer.actor_type.as_deref().unwrap_or_default());
        for handled in answer
            .handled
            .iter()
            .filter(|handled| handled.count > 0 || handled.kind.message.is_some())
        {
            rows.row(&handled.kind, node).add_handled(handled);
        }
        for mut problems in answer.problems.iter().cloned() {
            problems.complete(&all_handled, &type_of_name);
            if pattern.matches(problems.kind.shown_type()) {
                rows.row(&problems.kind, &problems.node).add_problems(problems);
            }
        }
        busiest.extend_from_slice(&answer.busiest);
    }
    busiest.shared_sort_by(|left, right| right.per_s.total_cmp(&left.per_s));
    busiest.truncate(BUSIEST_MAX);
    let mut messages: Vec<MessageRow> = rows.0.into_iter().map(|(_, row)| row).collect();
    messages.shared_sort_by_key(|row| {
        let recent_problems: u64 = row.problems.iter().map(|problem| problem.last_minute).sum();
        // The bits of a positive float sort as the number does.
        Reverse((recent_problems, row.per_s.map(f64::to_bits)))
    });
    let limit = answers.first().map_or(0, |first| first.answer.limit);
    let omitted = messages.len().checked_sub(limit).filter(|omitted| *omitted > 0);
    messages.truncate(limit);
    MessageTable { messages, busiest, omitted }
}

/// The rows by type, message and node.
#[derive(Default)]
struct Rows(LiteMap<(String, Option<String>, NodeName), MessageRow>);

impl Rows {
    fn row(&mut self, kind: &MessageKind, node: &NodeName) -> &mut MessageRow {
        let key = (kind.shown_type().to_owned(), kind.message.clone(), node.clone());
        let (actor_type, message, node) = key.clone();
        self.0.entry(key).or_insert_with(|| MessageRow {
            actor_type,
            message,
            node,
            handled: None,
            per_s: None,
            mean_ms: None,
            p99_ms: None,
            summary: None,
            problems: Vec::new(),
        })
    }
}

impl MessageRow {
    /// Adds handled messages. Variants without names share a row, which shows the slowest of them.
    fn add_handled(&mut self, handled: &Handled) {
        let larger =
            |left: Option<f64>, right: Option<f64>| left.into_iter().chain(right).reduce(f64::max);
        *self.handled.get_or_insert_default() += handled.count;
        self.per_s = handled.per_s.map(|rate| rate + self.per_s.unwrap_or_default());
        self.mean_ms = larger(self.mean_ms, handled.mean_ms);
        self.p99_ms = larger(self.p99_ms, handled.p99_ms);
    }

    fn add_problems(&mut self, more: Problems) {
        match self.problems.iter_mut().find(|known| known.outcome == more.outcome) {
            Some(known) => {
                known.count += more.count;
                known.last_minute += more.last_minute;
                if more.last.at > known.last.at {
                    known.last = more.last;
                }
            }
            None => self.problems.push(MessageProblem {
                outcome: more.outcome,
                count: more.count,
                last_minute: more.last_minute,
                last: more.last,
            }),
        }
        self.problems.shared_sort_by_key(|problem| problem.outcome);
        let describe = |problem: &MessageProblem| {
            format!("{} {}", count(problem.count), problem.outcome.as_str().replace('_', " "))
        };
        self.summary = Some(self.problems.iter().map(describe).collect::<Vec<_>>().join(", "));
    }
}
