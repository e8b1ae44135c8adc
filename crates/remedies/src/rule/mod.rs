//! A rule, as people write it.
//!
//! The types check each value alone. `validation` checks how the values fit together and fit the
//! program, and `stored` adds the author with whose rights the rule acts.

mod built_in;
mod change;
mod placeholders;
mod stored;
mod validation;

use std::collections::BTreeMap;

use arsenal_core::{Parameters, registry::Registry, spec::OperationSpec};
use arsenal_node::findings::FindingCode;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

pub use self::change::{RemedyBudgetChange, RemedyChange};
pub(crate) use self::{
    built_in::BUILT_IN_RULES,
    placeholders::{Placeholder, PlaceholderValues},
    stored::{RuleAuthor, StoredRule},
    validation::{Scrutiny, check_rule_name},
};

/// The operation that replaces a process. A step with this call adapts to the way in which the
/// process can get a successor.
pub(crate) const PROCESS_RESTART: &str = "process.restart";

/// The operation that stands in for a restart if the actor has a supervisor in the program.
pub(crate) const PROCESS_STOP: &str = "process.stop";

/// The operation that moves all children off a node. Rules use it for only one node in a day.
pub(crate) const SUPERVISOR_DRAIN: &str = "supervisor.drain";

/// A rule that answers alerts with operations.
#[derive(Clone, Debug, PartialEq, Serialize, Parameters)]
pub struct RemedyRule {
    /// The alerts that the rule answers.
    #[param(example = serde_json::json!({ "code": "stuck_handler" }))]
    pub when: RemedyCondition,
    /// The operations, in the order in which the rule tries them. The last step is repeated until
    /// the budget is spent.
    #[param(length(max = 10), example = [RemedyStep { call: PROCESS_RESTART.into(), arguments: None }])]
    pub steps: Vec<RemedyStep>,
    /// The operation that undoes the steps once the finding has stayed away.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub undo: Option<RemedyStep>,
    /// The action that the rule takes when a step is due: none, a record, a proposal, or the call itself.
    #[param(default = RemedyMode::Observe)]
    pub mode: RemedyMode,
    /// The time for which the finding of an alert must have lasted before the rule acts, in seconds.
    #[param(range(max = 86_400), default = 60)]
    pub after_s: u32,
    /// The time for which the finding must stay away before a call counts as having helped, in seconds.
    #[param(range(min = 1, max = 86_400), default = 60)]
    pub proof_s: u32,
    /// The limits on the attempts for each target.
    #[param(default = RemedyBudget::DEFAULT)]
    pub budget: RemedyBudget,
    /// The guards that are switched off. A guard holds the rule back, for example during an upgrade.
    #[param(length(max = 2), default = Vec::new())]
    pub unguarded: Vec<RemedyGuard>,
    /// The names of the experiments whose findings the rule acts on, in any mode except `off`.
    #[param(length(max = 20), default = Vec::new())]
    pub experiments: Vec<String>,
}

impl RemedyRule {
    /// Returns the steps, followed by the `undo`.
    pub(crate) fn steps_and_undo(&self) -> impl Iterator<Item = &RemedyStep> {
        self.steps.iter().chain(self.undo.as_ref())
    }

    /// Returns true unless the rule has switched this guard off.
    pub(crate) fn has_guard(&self, guard: RemedyGuard) -> bool {
        !self.unguarded.contains(&guard)
    }

    /// Returns the time for which the finding must have lasted, in ms.
    pub(crate) fn after_ms(&self) -> i64 {
        seconds_to_ms(self.after_s)
    }

    /// Returns the time for which the finding must stay away after a call, in ms.
    pub(crate) fn proof_ms(&self) -> i64 {
        seconds_to_ms(self.proof_s)
    }
}

/// The alerts that a rule answers.
#[derive(Clone, Debug, PartialEq, Serialize, Parameters)]
pub struct RemedyCondition {
    /// The kind of the finding; `custom` for a detector of the program.
    #[param(default = FindingCode::Custom)]
    pub code: FindingCode,
    /// The name of the detector's function.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub detector: Option<String>,
    /// Limits the rule to actors of this type, named without modules. For all types, leave the key out.
    #[param(name = "type", length(min = 1, max = 256))]
    #[serde(rename = "type", skip_serializing_if = "Option::is_none")]
    pub actor_type: Option<String>,
    /// Limits the rule to nodes that have all these labels.
    #[param(default = BTreeMap::new())]
    pub labels: BTreeMap<String, String>,
}

/// A step of a rule: an operation and its arguments.
#[derive(Clone, Debug, PartialEq, Serialize, Parameters)]
pub struct RemedyStep {
    /// The name of the operation.
    #[param(example = "process.restart")]
    pub call: String,
    /// The arguments by name. A whole value may be one of the placeholders `$node`, `$process` (the actor id) and
    /// `$child`. By default, the rule uses the arguments with which the finding offers the operation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub arguments: Option<Map<String, Value>>,
}

impl RemedyStep {
    /// Returns the operation that the step calls, if the program offers that operation to callers.
    pub(crate) fn spec(&self, registry: &Registry) -> Option<&'static OperationSpec> {
        let spec = match registry.get(&self.call) {
            Some(spec) => spec,
            // A program without a cluster has no restart. It ends the actor, and leaves the start to
            // the actor's supervisor.
            None if self.call == PROCESS_RESTART => registry.get(PROCESS_STOP)?,
            None => return None,
        };
        (!spec.is_internal).then_some(spec)
    }
}

/// The limits of a rule for each target.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Parameters)]
pub struct RemedyBudget {
    /// Maximum number of attempts in a row.
    #[param(range(min = 1, max = 10), default = RemedyBudget::DEFAULT.attempts)]
    pub attempts: u32,
    /// The time without the finding after which the count of attempts starts again from zero, in seconds.
    #[param(range(min = 60, max = 86_400), default = RemedyBudget::DEFAULT.period_s)]
    pub period_s: u32,
    /// The pause after the first attempt, in seconds. The pause doubles with each further attempt.
    #[param(range(max = 3600), default = RemedyBudget::DEFAULT.pause_s)]
    pub pause_s: u32,
}

impl RemedyBudget {
    /// The budget of a rule that names no limits.
    const DEFAULT: Self = Self { attempts: 3, period_s: 3600, pause_s: 60 };

    /// Maximum number of times that the pause doubles. No budget allows more attempts in a row, so
    /// this only keeps the shift from overflowing for a damaged entry.
    const DOUBLINGS_MAX: u32 = 10;

    /// Returns the time without the finding after which the count begins again, in ms.
    pub(crate) fn period_ms(self) -> i64 {
        seconds_to_ms(self.period_s)
    }

    /// Returns the pause that follows the attempt of this round, in ms. Rounds count from 1.
    pub(crate) fn pause_after_ms(self, round: u32) -> i64 {
        let doublings = round.saturating_sub(1).min(Self::DOUBLINGS_MAX);
        seconds_to_ms(self.pause_s) << doublings
    }
}

/// The action that a rule takes when a step is due.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum RemedyMode {
    /// Does nothing.
    Off,
    /// Records the call that the rule would have made.
    Observe,
    /// Makes a proposal, which a person or an agent can approve.
    Ask,
    /// Calls the operation.
    Act,
}

/// A guard that a rule can switch off.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum RemedyGuard {
    /// The rule does not act if more than a third of the nodes, or of the actors of a type, are affected.
    CommonCause,
    /// The rule does not act while nodes run different versions, or for two minutes after a node has left or started.
    Upgrade,
}

/// Converts the seconds of a rule to the unit and type of the times in the ledger.
fn seconds_to_ms(seconds: u32) -> i64 {
    i64::from(seconds) * 1000
}
