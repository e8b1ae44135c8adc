//! The steps of children and alerts, and the way in which other crates create the changes that no released type has.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Change;

/// A step in the life of a child or an entity.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ChildStep {
    /// A child has started for the first time. The starts of entities are only counted.
    Started,
    /// The actor has moved to the node that reports this.
    Moved,
    /// The actor has started on the node that reports this, because its previous node is gone.
    TakenOver,
    /// A move has failed, and the actor continues on its previous node.
    NotMoved,
    /// The actor has not moved, and has ended with its node.
    EndedWithNode,
    /// The actor was ended, because another actor has its name.
    Discarded,
}

/// A step in the life of an alert.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum AlertStep {
    /// The alert has begun to fire.
    Fired,
    /// The alert has become critical.
    Worsened,
    /// A remedy waits for approval.
    Proposed,
    /// The alert has ended.
    Ended,
}

#[doc(hidden)]
impl Change {
    pub const fn node_started(
        program: String,
        previous_program: Option<String>,
        changed_settings: Vec<String>,
    ) -> Self {
        Self::NodeStarted { program, previous_program, changed_settings }
    }

    pub const fn child(
        name: String,
        step: ChildStep,
        summary: String,
        state_kept: Option<bool>,
    ) -> Self {
        Self::Child { name, step, summary, state_kept, times: 1 }
    }

    pub const fn alert(id: String, step: AlertStep, summary: String) -> Self {
        Self::Alert { id, step, summary }
    }

    /// Adds the message and the number of lost messages to a failure.
    #[must_use]
    pub fn with_messages(mut self, failed_in: Option<&str>, lost: Option<u64>) -> Self {
        if let Self::ProcessFailed { message, lost_messages, .. } = &mut self {
            *message = failed_in.map(str::to_owned);
            *lost_messages = lost;
        }
        self
    }
}
