//! Counts the messages and calls of a node that went wrong. No code of this file runs for a message that goes well.
//!
//! The sender counts what it learns from its own call. The node of the recipient counts what no sender learns.

use std::{
    any::{TypeId, type_name},
    sync::{Arc, LazyLock, Mutex},
};

use arsenal_core::{
    locks::IgnorePoison as _,
    name::NodeName,
    secret::text_without_known_secrets,
    telemetry::{RequestOrigin, current_request},
};
use dashmap::DashMap;
use litemap::LiteMap;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{
    NodeScope, Record, TypeRecord, clock,
    delays::Delays,
    episode::{Episodes, Frequent},
    labels::current_caller,
    message_names::name_by_discriminant,
};

/// Maximum number of combinations of type, message, node and outcome that a node counts. The one that occurred longest
/// ago is forgotten first.
pub const PROBLEM_KINDS_MAX: usize = 1_000;

/// Maximum length of a text in an example, in characters.
const TEXT_CHARS_MAX: usize = 300;

static OF_NODES: LazyLock<DashMap<NodeScope, Arc<Outcomes>>> = LazyLock::new(DashMap::new);

/// A way in which a message or a call goes wrong.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum MessageFate {
    /// The call reached its time limit before the reply arrived.
    TimedOut,
    /// The actor dropped the reply port or ended, or its node was lost.
    NotAnswered,
    /// The message reached no mailbox.
    NotDelivered,
    /// The recipient cannot read the message, or the caller cannot read the reply.
    Unreadable,
    /// The message or its reply does not fit into a frame between nodes.
    TooLarge,
    /// The handler failed or panicked.
    Failed,
    /// The actor ended while the message waited.
    LeftInMailbox,
    /// The handler began after the caller had given up.
    HandledLate,
    /// The call took longer than a second, or than half of its time limit. It may have timed out later.
    Slow,
}

/// The kind of a message and of its recipient, as far as a node knows them. Types have their modules.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[doc(hidden)]
pub struct Addressed {
    pub(crate) actor_type: Option<&'static str>,
    pub(crate) message_type: &'static str,
    pub(crate) message: Option<&'static str>,
    /// The node of the recipient; `None` for this node, and if there is no recipient.
    pub(crate) node: Option<NodeName>,
    /// True if the recipient is an entity that was not ready.
    pub(crate) awaits_start: bool,
}

/// The occurrences of one outcome.
#[derive(Clone, Debug, Default)]
pub(crate) struct Tally {
    pub(crate) episodes: Episodes,
    /// The recipients in the latest episode, and the operations whose requests led to the messages.
    pub(crate) recipients: Frequent,
    pub(crate) operations: Frequent,
    pub(crate) last: Example,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Example {
    pub(crate) recipient: Option<String>,
    pub(crate) caller: Option<String>,
    pub(crate) request: Option<RequestOrigin>,
    pub(crate) detail: String,
}

/// The problems of the messages of one node.
#[derive(Debug, Default)]
pub(crate) struct Outcomes {
    tallies: Mutex<LiteMap<(Addressed, MessageFate), Tally>>,
    pub(crate) delays: Delays,
}

impl MessageFate {
    /// Returns the outcome as it appears in JSON.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::TimedOut => "timed_out",
            Self::NotAnswered => "not_answered",
            Self::NotDelivered => "not_delivered",
            Self::Unreadable => "unreadable",
            Self::TooLarge => "too_large",
            Self::Failed => "failed",
            Self::LeftInMailbox => "left_in_mailbox",
            Self::HandledLate => "handled_late",
            Self::Slow => "slow",
        }
    }
}

impl Addressed {
    /// Describes a message of the type `M` by its discriminant.
    pub fn message<M: 'static>(discriminant: u16) -> Self {
        Self::of_type(TypeId::of::<M>(), type_name::<M>(), discriminant)
    }

    fn of_type(type_id: TypeId, message_type: &'static str, discriminant: u16) -> Self {
        // The records of types belong to the OS process, and would make a simulation depend on earlier ones.
        let mut takers =
            if NodeScope::current().is_simulated() { Vec::new() } else { TypeRecord::all() };
        takers.retain(|record| record.types.get().is_some_and(|types| types.message_id == type_id));
        let actor_type = takers.first().filter(|_| takers.len() == 1).map(|record| record.name);
        Self {
            actor_type,
            message_type,
            message: name_by_discriminant(type_id, discriminant),
            node: None,
            awaits_start: false,
        }
    }

    /// Describes a message that was sent to this actor.
    pub const fn to_actor(record: &Record, message: Option<&'static str>) -> Self {
        Self {
            actor_type: Some(record.types.actor),
            message_type: record.types.message,
            message,
            node: None,
            awaits_start: false,
        }
    }

    /// Adds that the recipient is this actor.
    #[must_use]
    pub fn here(self, record: &Record) -> Self {
        Self { actor_type: Some(record.types.actor), ..self }
    }

    /// Adds that the recipient runs on another node.
    #[must_use]
    pub fn on(self, node: NodeName) -> Self {
        Self { node: Some(node), ..self }
    }

    /// Adds that the recipient is an entity that was not ready.
    #[must_use]
    pub fn awaiting_start(self) -> Self {
        Self { awaits_start: true, ..self }
    }

    /// Counts a message of the calling code that went wrong.
    pub fn count(self, outcome: MessageFate, recipient: Option<&str>, detail: &str) {
        let example = Example {
            caller: current_caller(),
            // It depends on the log filter, which must not change the run of a seed.
            request: current_request().filter(|_| !NodeScope::current().is_simulated()),
            ..Example::new(recipient, detail)
        };
        Outcomes::of(NodeScope::current()).add((self, outcome), 1, example);
    }
}

impl Record {
    /// Counts messages to this actor that went wrong.
    #[cold]
    pub(crate) fn count_problem(
        &self,
        outcome: MessageFate,
        message: Option<&'static str>,
        count: u64,
        detail: &str,
    ) {
        Outcomes::of(self.home).add(
            (Addressed::to_actor(self, message), outcome),
            count,
            Example::new(self.name(), detail),
        );
    }
}

impl Example {
    fn new(recipient: Option<&str>, detail: &str) -> Self {
        let shorten = |text: &str| text.chars().take(TEXT_CHARS_MAX).collect();
        Self {
            recipient: recipient.map(shorten),
            caller: None,
            request: None,
            detail: shorten(&text_without_known_secrets(detail)),
        }
    }
}

impl Outcomes {
    /// Returns those of a node; creates them on first use.
    pub(crate) fn of(home: NodeScope) -> Arc<Self> {
        Arc::clone(&OF_NODES.entry(home).or_default())
    }

    pub(super) fn forget(home: NodeScope) {
        OF_NODES.remove(&home);
    }

    pub(crate) fn tallies(&self) -> LiteMap<(Addressed, MessageFate), Tally> {
        self.tallies.lock().ignore_poison().clone()
    }

    fn add(&self, key: (Addressed, MessageFate), count: u64, example: Example) {
        let mut tallies = self.tallies.lock().ignore_poison();
        if tallies.len() >= PROBLEM_KINDS_MAX && !tallies.contains_key(&key) {
            let oldest = tallies.values().map(|tally| tally.episodes.last_at).min();
            tallies.retain(|_, tally| Some(tally.episodes.last_at) != oldest);
        }
        let tally = tallies.entry(key).or_default();
        if tally.episodes.add(count, clock::nanos()) {
            tally.recipients = Frequent::default();
            tally.operations = Frequent::default();
        }
        if let Some(recipient) = &example.recipient {
            tally.recipients.add(recipient);
        }
        // Without spans, which a log filter can turn off, only a direct call leads back to its operation.
        if let Some(operation) = example
            .request
            .as_ref()
            .map(|request| &*request.operation)
            .or(example.caller.as_deref())
        {
            tally.operations.add(operation);
        }
        tally.last = example;
    }
}
