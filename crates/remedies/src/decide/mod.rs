//! Decides what a rule does about one case, or gives the reason for doing nothing. Pure.
//!
//! A *case* is the part of a finding that one call can help, such as one stuck actor. A *candidate* is a case with its
//! firing alert and its rule, and the *target* is the name of the case that outlasts restarts. The *ledger* is the
//! stored list of the attempts, proposals and observations of all rules.
//!
//! The loop of the leader, approvals, `remedy.explain` and `remedy.replay` all use [`decide`], so they
//! cannot disagree. The first check that objects gives the reason:
//!
//! 1. the mode of the rule;
//! 2. the `guards`, which look at the cluster;
//! 3. the earlier entries for the target (`limits`);
//! 4. the waiting times and the budget of the rule;
//! 5. the step that is next, which must apply to the target;
//! 6. the `limits` of all rules together.

mod candidate;
mod guards;
mod limits;
mod plan;
mod state;

use arsenal_core::defect::Defect;
use arsenal_node::findings::wording::{many, span};

use self::plan::EntryKind;
pub use self::state::RemedyState;
pub(crate) use self::{candidate::RemedyCandidate, plan::PlannedEntry, state::Hold};
use crate::{
    attempt::{RemedyAttempt, RemedyOutcome},
    call::PreparedCall,
    ledger::Ledger,
    rule::RemedyMode,
    snapshot::ClusterSnapshot,
};

/// The cause of a decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DecisionCause {
    /// An alert fires, and the rule answers by itself.
    Alert,
    /// A caller approves a proposal. The call is then made at once, even if the alert is silenced or
    /// acknowledged.
    Approval,
}

/// The change of the ledger that a decision calls for.
#[derive(Debug)]
pub(crate) enum RemedyDecision<'a> {
    /// Add this entry, and make the call if the entry is an attempt.
    Begin(PlannedEntry<'a>),
    /// Give up on the target, which raises `remedy_exhausted`.
    GiveUp {
        /// The number of the last attempt, whose entry keeps the reason.
        attempt_id: u64,
        /// The reason for giving up.
        reason: String,
    },
}

/// Decides what the rule of a candidate does now.
///
/// # Errors
///
/// Returns the reason for which the rule does nothing.
pub(crate) fn decide<'a>(
    candidate: &'a RemedyCandidate<'a>,
    ledger: &Ledger,
    snapshot: &ClusterSnapshot,
    cause: DecisionCause,
) -> Result<RemedyDecision<'a>, Hold> {
    let kind = kind_of_next_entry(candidate, cause)?;
    guards::check(candidate, snapshot, cause)?;
    limits::check_earlier_entries(candidate, kind, ledger, snapshot)?;

    // An observation always shows the first step, and never exhausts a rule.
    let previous = match kind {
        EntryKind::Observation => None,
        EntryKind::Proposal | EntryKind::Attempt => candidate.previous_attempt(ledger, snapshot),
    };
    let due = candidate.due_times(previous, snapshot);
    if snapshot.now_ms < due.lasted_long_enough_at_ms && cause != DecisionCause::Approval {
        let remaining = span(due.lasted_long_enough_at_ms.abs_diff(snapshot.now_ms));
        return Err(Hold::new(
            RemedyState::Waiting,
            format!("the rule acts if the finding lasts another {remaining}"),
        ));
    }
    // This comes before the pause: if no attempt will follow, people should hear of that at once.
    if let Some(previous) = previous
        && previous.round >= candidate.rule().budget.attempts
        // Only tests can switch a `Defect` on, to show that they would notice an ignored budget.
        && !Defect::NoBudget.is_present()
    {
        let attempts = many(previous.round.into(), "attempt");
        let reason = format!("the problem is still there, or has come back, after {attempts}");
        return Ok(RemedyDecision::GiveUp { attempt_id: previous.id, reason });
    }
    if snapshot.now_ms < due.pause_ends_at_ms {
        let remaining = span(due.pause_ends_at_ms.abs_diff(snapshot.now_ms));
        let reason = format!("the pause after the last attempt ends in {remaining}");
        return Err(Hold::new(RemedyState::Waiting, reason));
    }

    // The last step is repeated.
    let step = step_after(previous).min(candidate.step_calls.len());
    let call = match usable_call(candidate, step, ledger, snapshot) {
        Ok(call) => call,
        Err(reason) => return without_usable_step(previous, reason),
    };
    limits::check_cluster_wide(kind, ledger, snapshot)?;
    let round = previous.map_or(1, |attempt| attempt.round + 1);
    Ok(RemedyDecision::Begin(PlannedEntry { candidate, call, kind, step, round }))
}

/// Returns the kind of entry that the rule makes when a step is due.
fn kind_of_next_entry(
    candidate: &RemedyCandidate<'_>,
    cause: DecisionCause,
) -> Result<EntryKind, Hold> {
    let acts_in_any_mode = cause == DecisionCause::Approval || candidate.is_tested_by_experiment();
    match candidate.rule().mode {
        RemedyMode::Off => Err(Hold::new(RemedyState::NoRule, "the rule is off")),
        RemedyMode::Observe if !acts_in_any_mode => Ok(EntryKind::Observation),
        RemedyMode::Ask if !acts_in_any_mode => Ok(EntryKind::Proposal),
        RemedyMode::Observe | RemedyMode::Ask | RemedyMode::Act => Ok(EntryKind::Attempt),
    }
}

/// Returns the position of the step that follows an attempt, from 1.
fn step_after(previous: Option<&RemedyAttempt>) -> usize {
    match previous {
        Some(attempt) if has_failed(attempt) => attempt.step + 1,
        // The step did not run, or its effect is unknown. That is no reason to escalate.
        Some(attempt) if attempt.outcome != RemedyOutcome::Helped => attempt.step,
        // A relapse begins with the first step again.
        Some(_) | None => 1,
    }
}

/// Returns true if an attempt has run, and is known not to have solved the problem.
const fn has_failed(attempt: &RemedyAttempt) -> bool {
    matches!(attempt.outcome, RemedyOutcome::NotHelped | RemedyOutcome::Failed)
}

/// Returns the call of a step, or the reason for which the call must not be made.
fn usable_call<'a>(
    candidate: &'a RemedyCandidate<'a>,
    step: usize,
    ledger: &Ledger,
    snapshot: &ClusterSnapshot,
) -> Result<&'a PreparedCall, String> {
    if let Some(Err(reason)) = &candidate.undo_call {
        return Err(format!("the `undo` of the rule could not be called: {reason}"));
    }
    let call = candidate.call_of_step(step)?;
    limits::check_drain(call, candidate, ledger, snapshot)?;
    Ok(call)
}

/// Decides about a case whose next step cannot help, for this reason.
fn without_usable_step<'a>(
    previous: Option<&RemedyAttempt>,
    reason: String,
) -> Result<RemedyDecision<'a>, Hold> {
    match previous {
        // The rule has tried and failed, and has nothing left. Giving up notifies people; a hold would not.
        Some(attempt) if has_failed(attempt) => Ok(RemedyDecision::GiveUp {
            attempt_id: attempt.id,
            reason: format!("attempt {} has not helped, and {reason}", attempt.id),
        }),
        Some(_) | None => Err(Hold::new(RemedyState::CannotHelp, reason)),
    }
}
