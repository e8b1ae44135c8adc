//! The public form of an entry of the ledger: an attempt, a proposal or an observation.
//!
//! The *ledger* is the stored list of these entries. An *attempt* is a call that a rule makes, a *proposal* is a call
//! that waits for an approval, and an *observation* is the record of a call that a rule would have made. The `undo` of
//! a rule is a call that takes its attempts back once the finding has stayed away.

use arsenal_core::{
    answer::{Shortfall, columns},
    name::NodeName,
    process::ProcessId,
};
use arsenal_node::findings::Finding;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

/// The value of [`RemedyAttempt::step`] for the `undo` of a rule. The steps count from 1.
pub(crate) const UNDO_STEP: usize = 0;

/// A call that a rule has made, has proposed, or would have made.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["id", "Age=created_at_ms", "rule", "target", "Call=call.operation", "outcome", "detail", "error"]))]
pub struct RemedyAttempt {
    /// The number of the entry. Attempts, proposals and observations share one sequence.
    pub id: u64,
    /// The name of the rule.
    pub rule: String,
    /// The id of the alert that the rule has answered.
    pub alert: String,
    /// The target against which the budget is counted: a child, the actors of a type on a node, or a node.
    pub target: String,
    /// The node of the target.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub node: Option<NodeName>,
    /// The affected actor, if the finding names one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub process: Option<ProcessId>,
    /// The operation and its arguments.
    pub call: RemedyCall,
    /// The position of the step in the rule, from 1; 0 stands for the rule's `undo`.
    pub step: usize,
    /// Number of attempts in a row for the target, including this attempt.
    pub round: u32,
    /// The current state, or the result.
    pub outcome: RemedyOutcome,
    /// The reason for the outcome.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub detail: Option<String>,
    /// The error of the call.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(transform = Shortfall::NotWorking)]
    pub error: Option<String>,
    /// The reason why the rule gave up on the target after this attempt.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub exhausted: Option<String>,
    /// The number of the proposal whose approval has led to this attempt.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub proposal: Option<u64>,
    /// The caller who has approved the proposal.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub approved_by: Option<String>,
    /// The node that has made the decision. The call is in the audit of that node.
    pub decided_by: NodeName,
    /// The id of the call in the audit and the log.
    pub request_id: String,
    /// The time of the decision, in ms since 1970.
    pub created_at_ms: i64,
    /// The time at which the call ended or must end, or the proposal expires, in ms since 1970.
    pub ends_at_ms: i64,
    /// The finding just before the decision, with the line at which the handler waited.
    pub finding: Finding,
}

/// A call of an operation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct RemedyCall {
    /// The name of the operation.
    pub operation: String,
    /// The arguments by name, with secrets hidden.
    pub arguments: Map<String, Value>,
}

/// The state or the result of an attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum RemedyOutcome {
    /// The rule would have made the call, but only observes.
    WouldHave,
    /// The proposal waits for an approval.
    Proposed,
    /// The proposal was approved, and its call was made as a new attempt.
    Approved,
    /// The proposal was rejected.
    Rejected,
    /// The proposal has expired, or no longer fits the finding.
    Withdrawn,
    /// The attempt is stored, and the call has not ended.
    Running,
    /// The call has ended, and the rule is checking that the finding does not come back.
    Proving,
    /// The finding has not come back.
    Helped,
    /// The finding has remained, or has come back.
    NotHelped,
    /// The finding could not be checked, or might have ended by itself, so the effect of the call is unknown.
    Unproven,
    /// The operation has answered with an error.
    Failed,
    /// The call was refused, and the operation did not run.
    NotRun,
    /// The `undo` of the rule has run.
    Undone,
}

impl RemedyOutcome {
    /// Returns true for the outcomes of a proposal, whether the proposal is open or closed.
    pub(crate) const fn is_proposal(self) -> bool {
        matches!(self, Self::Proposed | Self::Approved | Self::Rejected | Self::Withdrawn)
    }

    /// Returns true if the entry was stored in order to make a call: the entry is neither a
    /// proposal nor an observation.
    pub(crate) const fn is_claimed(self) -> bool {
        !self.is_proposal() && !matches!(self, Self::WouldHave)
    }

    /// Returns true unless the operation is known not to have run.
    pub(crate) const fn may_have_run(self) -> bool {
        self.is_claimed() && !matches!(self, Self::NotRun)
    }
}
