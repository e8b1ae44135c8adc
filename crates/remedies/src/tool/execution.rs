//! Carries a decision out: claims the entry, makes the call, and records the answer.
//!
//! The *ledger* is the stored list of the attempts, proposals and observations of all rules. The *claim* is the
//! conditional write that adds an entry to the ledger; of two nodes, only one succeeds. The *survey* is the state of
//! the cluster on which the decision rests. The *proof* watches that the finding stays away after the call.
//!
//! The claim always comes first. If the node dies after the claim, the attempt is spent and its call is
//! never repeated. So each call is made at most once, whatever happens to the leader.

use std::{sync::Arc, time::Duration};

use arsenal_core::{
    context::{Invocation, NodeContext},
    credential::Surface,
    defect::Defect,
    dispatch::Answered,
    duration::milliseconds,
    error::{Code, OperationError},
    membership::Ran,
    principal::Principal,
    request_id::RequestId,
    spec::OperationSpec,
    telemetry::TraceContext,
    unattended,
};
use tokio::time::Instant;

use super::{
    Remedies,
    evidence::TEXT_CHARS_MAX,
    survey::{SURVEY_LIFETIME, Survey},
};
use crate::{attempt::RemedyOutcome, call::PreparedCall, ledger::LedgerEntry};

/// The longest time for a call, whatever its operation allows. All other remedies wait for the call.
const CALL_TIMEOUT_MAX: Duration = Duration::from_secs(90);

impl Remedies {
    /// Claims an entry and, unless it is a proposal or an observation, makes its call. Returns the entry
    /// as it is afterwards.
    ///
    /// # Errors
    ///
    /// The survey is too old, another entry came first, or the store has not answered. No call is made
    /// then, even if the claim was stored after all. A failure of the call is part of the entry instead.
    pub(super) async fn claim_and_call(
        &self,
        context: &NodeContext,
        survey: &Survey,
        mut entry: LedgerEntry,
        call: &PreparedCall,
    ) -> Result<LedgerEntry, OperationError> {
        let request_id = RequestId::new();
        request_id.as_str().clone_into(&mut entry.attempt.request_id);
        let makes_call = entry.attempt.outcome.is_claimed();
        if makes_call {
            // The call begins within the lifetime of the survey or never. After this deadline, another
            // leader can therefore be sure that the call is over.
            let spec = context.registry().get(&call.redacted.operation);
            let longest = SURVEY_LIFETIME + spec.map_or(Duration::ZERO, call_timeout);
            entry.attempt.ends_at_ms =
                survey.snapshot.now_ms.saturating_add_unsigned(milliseconds(longest));
        }
        self.claim(&entry, survey).await?;
        if !makes_call {
            return Ok(entry);
        }

        let answer = match self.confirm(context, survey, &entry).await {
            Ok(()) => call_as_author(context, survey, &entry, call, request_id).await,
            // Whatever has failed here, the operation has not run.
            Err(error) => Err(OperationError::conflict(error.detail())),
        };
        let ended = EndedCall::of(answer);
        Ok(self.record_end(entry, ended).await)
    }

    /// Adds an entry to the ledger, unless the survey behind the entry is too old.
    async fn claim(&self, entry: &LedgerEntry, survey: &Survey) -> Result<(), OperationError> {
        if Instant::now() >= survey.expires_at {
            let detail = "reading the findings took too long, so nothing was called";
            return Err(OperationError::new(Code::Overloaded, detail).suggest("try again"));
        }
        let claimed = self.store.claim(entry).await;
        // Only tests can switch a `Defect` on, to show that they would notice a call without a claim.
        if Defect::NoClaim.is_present() { Ok(()) } else { claimed }
    }

    /// Checks that no rejection, change of the rule or pause has come between the survey and the claim.
    ///
    /// The store orders all changes. After the claim, this node's copy has every change before the claim.
    async fn confirm(
        &self,
        context: &NodeContext,
        survey: &Survey,
        entry: &LedgerEntry,
    ) -> Result<(), OperationError> {
        if let Some(proposal_id) = entry.attempt.proposal {
            self.mark_as_approved(proposal_id, entry.attempt.id).await?;
        }
        // An `undo` is owed even if its rule has been changed or deleted.
        let name = &entry.attempt.rule;
        let has_rule_changed = !entry.is_undo()
            && self.store.rules(context.registry()).get(name) != survey.rules.get(name);
        if has_rule_changed || self.store.pause().is_some() {
            return Err(OperationError::conflict(
                "the rule has just been changed, or all remedies have been paused",
            ));
        }
        Ok(())
    }

    /// Closes a proposal that has become an attempt. Fails if a rejection came first.
    async fn mark_as_approved(
        &self,
        proposal_id: u64,
        attempt_id: u64,
    ) -> Result<(), OperationError> {
        // The leader may have seen the new attempt, and withdrawn the proposal because of it. So every
        // outcome but a rejection is overwritten.
        let approve = |proposal: &mut LedgerEntry| {
            if proposal.attempt.outcome != RemedyOutcome::Rejected {
                let detail =
                    format!("it was approved, and was carried out as attempt {attempt_id}");
                proposal.close(RemedyOutcome::Approved, detail);
            }
        };
        let proposal = self.store.amend(proposal_id, approve).await?;
        if proposal.attempt.outcome == RemedyOutcome::Rejected {
            return Err(OperationError::conflict("the proposal has just been rejected"));
        }
        Ok(())
    }

    /// Stores the end of the call in its entry, and returns the entry.
    async fn record_end(&self, mut entry: LedgerEntry, ended: EndedCall) -> LedgerEntry {
        let EndedCall { outcome, error } = ended;
        let now_ms = self.now_ms();
        entry.record_end_of_call(outcome, error.clone(), now_ms);

        // If the answer comes after the deadline, the leader may have begun the proof already.
        let record_if_running = |stored: &mut LedgerEntry| {
            if stored.attempt.outcome == RemedyOutcome::Running {
                stored.record_end_of_call(outcome, error, now_ms);
            }
        };
        // If this write fails, the leader takes the outcome as unknown at the deadline of the call.
        self.store.amend(entry.attempt.id, record_if_running).await.unwrap_or(entry)
    }
}

/// Returns the time limit for a remedy's call of an operation.
fn call_timeout(spec: &OperationSpec) -> Duration {
    spec.timeout.min(CALL_TIMEOUT_MAX)
}

/// Makes the call of an entry as `remedy:NAME`, with the rights of the rule's author.
async fn call_as_author(
    context: &NodeContext,
    survey: &Survey,
    entry: &LedgerEntry,
    call: &PreparedCall,
    request_id: RequestId,
) -> Result<Answered, OperationError> {
    let Some(spec) = context.registry().get(&call.redacted.operation) else {
        return Err(OperationError::not_found("the program no longer has the operation"));
    };
    let caller = match &entry.author {
        Some(author) => author.principal_named(&format!("remedy:{}", entry.attempt.rule)),
        // Only an unchanged built-in rule has no author, and such a rule must never act.
        None => Principal::nobody(),
    };
    let deadline = Instant::now() + call_timeout(spec);
    let mut invocation = Invocation::new(caller.through(Surface::Node), request_id, deadline);
    // With the trace of a request, the call appears in the log of changes and in the activity.
    invocation.trace = TraceContext::of_request(None);
    let as_author = NodeContext::new(Arc::clone(context.parts()), invocation);
    let arguments = call.arguments(spec);
    unattended::run(spec, as_author, call.node.as_ref(), &arguments, survey.expires_at).await
}

/// The end of a call, as its entry records it.
struct EndedCall {
    /// The outcome that follows from the answer alone.
    outcome: RemedyOutcome,
    /// The error of the call, or a note that the answer was partial.
    error: Option<String>,
}

impl EndedCall {
    /// Interprets the answer of an operation.
    fn of(answer: Result<Answered, OperationError>) -> Self {
        match answer {
            Ok(answered) => Self {
                outcome: RemedyOutcome::Proving,
                error: answered.is_partial.then(|| String::from("some nodes did not answer")),
            },
            Err(error) => {
                let text =
                    format!("{}: {:.TEXT_CHARS_MAX$}", error.code().as_str(), error.detail());
                Self { outcome: outcome_of_error(&error), error: Some(text) }
            }
        }
    }
}

/// Returns the outcome of a call that has ended with an error.
fn outcome_of_error(error: &OperationError) -> RemedyOutcome {
    let is_answer_lost = *error.code() == Code::DistributedTimeout
        || error.failures().iter().any(|failure| failure.ran == Ran::Unknown);
    if is_answer_lost {
        // The operation may have done its work. The proof shows whether it has.
        RemedyOutcome::Proving
    } else if unattended::may_have_run(error) {
        RemedyOutcome::Failed
    } else {
        RemedyOutcome::NotRun
    }
}
