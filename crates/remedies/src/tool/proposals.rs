//! Answers the requests about entries of the ledger: the history, approvals and rejections.
//!
//! The *ledger* is the stored list of the attempts and proposals of all rules. A *survey* is a fresh reading of the
//! cluster, the alerts, the rules and the ledger. A node *claims* an attempt by storing the next entry of the ledger,
//! which fails if another node has stored an entry since the survey.
//!
//! An approval runs on the node that gets the request, which need not be the leader. That is safe,
//! because the approval takes its own survey and claims its attempt like the leader.

use std::sync::Arc;

use arsenal_core::{context::NodeContext, error::OperationError};
use arsenal_node::findings::wording::caller;

use super::{
    Remedies,
    evidence::entry_with_evidence,
    rights::check_may_call,
    store::unknown_entry,
    survey::{SURVEY_LIFETIME, Survey},
};
use crate::{
    attempt::{RemedyAttempt, RemedyOutcome},
    decide::{DecisionCause, Hold, PlannedEntry, RemedyCandidate, RemedyDecision, decide},
    ledger::{Ledger, LedgerEntry},
    proof::candidate_of_proposal,
};

impl Remedies {
    /// Returns at most `limit` entries that `is_wanted` selects, the newest first.
    pub fn history(
        &self,
        limit: usize,
        is_wanted: impl Fn(&RemedyAttempt) -> bool,
    ) -> Vec<RemedyAttempt> {
        let ledger = self.store.ledger();
        let attempts = ledger.newest_first().map(|entry| &entry.attempt);
        attempts.filter(|attempt| is_wanted(attempt)).take(limit).cloned().collect()
    }

    /// Returns the attempt, proposal or observation with this number.
    pub fn attempt(&self, id: u64) -> Result<RemedyAttempt, OperationError> {
        let ledger = self.store.ledger();
        let entry = ledger.get(id).ok_or_else(|| unknown_entry(id))?;
        Ok(entry.attempt.clone())
    }

    /// Makes all checks of an approval by the caller, and returns the proposal. Changes nothing.
    pub async fn check_approval(
        &self,
        context: &NodeContext,
        id: u64,
    ) -> Result<RemedyAttempt, OperationError> {
        let node_context = context.parts().own_context(SURVEY_LIFETIME);
        let survey = self.survey(&node_context).await?;
        let candidates = self.candidates(&node_context, &survey).await;
        plan_approval(context, id, &survey, &candidates)?;
        self.attempt(id)
    }

    /// Turns a proposal into an attempt, makes the call, and returns the attempt.
    pub async fn approve(
        self: &Arc<Self>,
        context: &NodeContext,
        id: u64,
    ) -> Result<RemedyAttempt, OperationError> {
        // The work has its own task, so that a caller who disconnects cannot cancel it after the claim.
        let remedies = Arc::clone(self);
        let context = context.clone();
        let approval = async move { remedies.carry_out_approval(&context, id).await };
        self.node.run_in_background(approval).await?
    }

    /// Checks a proposal against a new survey, claims its attempt, and makes the call.
    async fn carry_out_approval(
        &self,
        context: &NodeContext,
        id: u64,
    ) -> Result<RemedyAttempt, OperationError> {
        // The approver's context serves only to check rights. The node does the rest as in any turn.
        let node_context = context.parts().own_context(SURVEY_LIFETIME);
        let survey = self.survey(&node_context).await?;
        let candidates = self.candidates(&node_context, &survey).await;
        let planned = plan_approval(context, id, &survey, &candidates)?;

        let mut entry = entry_with_evidence(&node_context, &survey, planned).await;
        entry.attempt.proposal = Some(id);
        entry.attempt.approved_by = Some(context.principal().name().to_owned());
        let entry = self.claim_and_call(&node_context, &survey, entry, planned.call).await?;
        Ok(entry.attempt)
    }

    /// Makes all checks of a rejection by the caller, and returns the proposal. Changes nothing.
    pub async fn check_rejection(
        &self,
        context: &NodeContext,
        id: u64,
    ) -> Result<RemedyAttempt, OperationError> {
        self.store.catch_up().await?;
        let ledger = self.store.ledger();
        let proposal = answerable_proposal(context, id, &ledger)?;
        Ok(proposal.attempt.clone())
    }

    /// Rejects a proposal, and returns the closed proposal.
    pub async fn reject(
        &self,
        context: &NodeContext,
        id: u64,
    ) -> Result<RemedyAttempt, OperationError> {
        self.check_rejection(context, id).await?;
        // The proposal may have been approved or withdrawn since the check.
        let reject_if_open = |proposal: &mut LedgerEntry| {
            if proposal.attempt.outcome == RemedyOutcome::Proposed {
                let detail =
                    format!("the proposal was rejected by {}", caller(context.principal().name()));
                proposal.close(RemedyOutcome::Rejected, detail);
            }
        };
        let proposal = self.store.amend(id, reject_if_open).await?.attempt;
        if proposal.outcome != RemedyOutcome::Rejected {
            return Err(not_open(&proposal));
        }
        Ok(proposal)
    }
}

/// Returns a proposal that is open, and whose call and `undo` the caller may make.
fn answerable_proposal<'l>(
    context: &NodeContext,
    id: u64,
    ledger: &'l Ledger,
) -> Result<&'l LedgerEntry, OperationError> {
    let entry = ledger.get(id).ok_or_else(|| unknown_entry(id))?;
    let undo = entry.undo.as_ref().map(|undo| &undo.redacted);
    for call in undo.into_iter().chain([&entry.attempt.call]) {
        // An operation that this program lacks has no rights that could be checked.
        if let Some(spec) = context.registry().get(&call.operation) {
            check_may_call(spec, context.principal())?;
        }
    }
    if entry.attempt.outcome != RemedyOutcome::Proposed {
        return Err(not_open(&entry.attempt));
    }
    Ok(entry)
}

/// Returns the error for an entry that is a closed proposal, or no proposal at all.
fn not_open(entry: &RemedyAttempt) -> OperationError {
    let id = entry.id;
    let detail = match &entry.detail {
        Some(reason) if entry.outcome.is_proposal() => format!("proposal {id} is closed: {reason}"),
        Some(_) | None => format!("entry {id} is not a proposal"),
    };
    OperationError::conflict(detail).suggest("`remedy.proposals` lists the open proposals")
}

/// Decides about the case of a proposal again, on a new survey. Returns the attempt that is due, if it
/// makes exactly the proposed call.
fn plan_approval<'a>(
    context: &NodeContext,
    id: u64,
    survey: &Survey,
    candidates: &'a [RemedyCandidate<'a>],
) -> Result<PlannedEntry<'a>, OperationError> {
    let Survey { ledger, snapshot, .. } = survey;
    let refusal = |reason: &str| {
        OperationError::conflict(format!("proposal {id} cannot be approved: {reason}"))
    };
    let proposal = answerable_proposal(context, id, ledger)?;
    // A node without a majority also misses findings. The obstacle is then the true reason.
    if let Some(obstacle) = &snapshot.obstacle {
        return Err(refusal(obstacle));
    }
    let candidate = candidate_of_proposal(proposal, candidates, ledger, snapshot)
        .map_err(|reason| refusal(&reason))?;
    match decide(candidate, ledger, snapshot, DecisionCause::Approval) {
        Ok(RemedyDecision::Begin(planned)) if planned.call.redacted == proposal.attempt.call => {
            Ok(planned)
        }
        Ok(RemedyDecision::Begin(_)) => Err(refusal("another step is due now")),
        Ok(RemedyDecision::GiveUp { reason, .. }) | Err(Hold { reason, .. }) => {
            Err(refusal(&reason))
        }
    }
}
