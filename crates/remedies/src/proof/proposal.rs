//! Checks that a proposal still fits the cluster. Pure.
//!
//! A *proposal* is a call of a rule that waits for an approval. A *case* is the part of a finding that one call can
//! help, such as one stuck actor. A *candidate* is a case with its firing alert and its rule.
//!
//! A person may approve a proposal up to an hour after it was made. The approval must then lead to
//! exactly the call that the person has seen, for the same problem, or to no call.

use super::presence::{Presence, presence_of_problem};
use crate::{
    decide::RemedyCandidate,
    finding_kinds::is_same_kind,
    ledger::{Ledger, LedgerEntry},
    snapshot::ClusterSnapshot,
};

/// Returns the current candidate for which a proposal was made.
///
/// # Errors
///
/// Returns the reason for which the proposal no longer fits.
pub(crate) fn candidate_of_proposal<'a>(
    proposal: &LedgerEntry,
    candidates: &'a [RemedyCandidate<'a>],
    ledger: &Ledger,
    snapshot: &ClusterSnapshot,
) -> Result<&'a RemedyCandidate<'a>, String> {
    if let Some(later) = ledger.successors_of(proposal).find(|entry| entry.is_attempt()) {
        return Err(format!("attempt {} has been made meanwhile", later.attempt.id));
    }
    if snapshot.now_ms >= proposal.attempt.ends_at_ms {
        return Err(String::from("the proposal has expired"));
    }
    let has_same_case = |RemedyCandidate { case, .. }: &&RemedyCandidate<'_>| {
        is_same_kind(case.finding, &proposal.attempt.finding)
            && case.target == proposal.attempt.target
            && proposal.has_same_process(case, snapshot)
    };
    let Some(candidate) = candidates.iter().find(has_same_case) else {
        return Err(explain_missing_candidate(proposal, snapshot));
    };
    check_unchanged(proposal, candidate)?;
    Ok(candidate)
}

/// Returns the reason for which a proposal has no candidate any more.
fn explain_missing_candidate(proposal: &LedgerEntry, snapshot: &ClusterSnapshot) -> String {
    let attempt = &proposal.attempt;
    let presence = presence_of_problem(proposal, snapshot);
    if presence == Presence::Unknown {
        return format!("the state of {} is not known at the moment", attempt.target);
    }
    if let Some(pid) = &attempt.process {
        // A younger process with the same id belongs to a later start of the program.
        let process = snapshot.processes.get(pid);
        if process.is_none_or(|process| snapshot.start_of(process) > attempt.created_at_ms) {
            return format!("the actor {pid} has ended or been replaced meanwhile");
        }
    }
    if presence == Presence::Away {
        String::from("the finding is gone")
    } else {
        String::from("the finding now belongs to another rule, alert or actor")
    }
}

/// Checks that the rule, the node and the call of a candidate are still as they were proposed.
fn check_unchanged(
    proposal: &LedgerEntry,
    candidate: &RemedyCandidate<'_>,
) -> Result<(), &'static str> {
    let is_same_rule = candidate.rule_name == proposal.attempt.rule
        && candidate.stored_rule.digest() == proposal.rule_digest;
    if !is_same_rule {
        return Err("the rule has changed meanwhile");
    }
    if candidate.occurrence().node_generation != proposal.occurrence.node_generation {
        return Err("the node has restarted meanwhile");
    }
    // A step that cannot help at the moment keeps its proposal. The decision refuses an approval then.
    if let Ok(call) = candidate.call_of_step(proposal.attempt.step)
        && call.redacted != proposal.attempt.call
    {
        return Err("the finding now suggests a different call");
    }
    Ok(())
}
