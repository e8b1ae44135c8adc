//! The states in which a decision can leave a case, and the reason that goes with a state.
//!
//! A *case* is the part of a finding that one call can help, such as one stuck actor.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The reason why a rule acts on an alert, or does not act.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum RemedyState {
    /// The rule is about to act, to propose or to observe, as its mode says.
    Due,
    /// No rule matches, or the matching rule is off.
    NoRule,
    /// The finding is gone.
    Gone,
    /// The finding has not lasted long enough, or the pause after an attempt has not ended.
    Waiting,
    /// All remedies are paused.
    Paused,
    /// The rule cannot act: no attempt can be stored, the rule no longer fits the program, or its author's token is no
    /// longer valid.
    Blocked,
    /// The alert is silenced.
    Silenced,
    /// A person has acknowledged the alert.
    Acknowledged,
    /// The problem was caused on purpose: by a fault, a pause or an experiment.
    OnPurpose,
    /// Nodes are restarting, or run different versions.
    Upgrade,
    /// Too many nodes or actors are affected.
    CommonCause,
    /// The step does not apply to the target.
    CannotHelp,
    /// An attempt is running, or its effect is being checked.
    Busy,
    /// The hourly budget of all rules is spent.
    OverBudget,
    /// The rule has given up on the target.
    Exhausted,
    /// The rule has recorded the call that it would have made.
    Observed,
    /// A proposal waits for an approval.
    Proposed,
    /// The proposal was rejected.
    Rejected,
}

/// The decision to do nothing about a case for now.
#[derive(Debug)]
pub(crate) struct Hold {
    /// The kind of the reason.
    pub(crate) state: RemedyState,
    /// The reason, as `remedy.explain` shows it.
    pub(crate) reason: String,
}

impl Hold {
    /// Creates a hold with this state and reason.
    pub(crate) fn new(state: RemedyState, reason: impl Into<String>) -> Self {
        Self { state, reason: reason.into() }
    }
}
