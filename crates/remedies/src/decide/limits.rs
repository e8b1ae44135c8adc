//! The checks of a decision that read the ledger: no repetition for a target, and the limits of all
//! rules together. Pure.
//!
//! The *ledger* is the stored list of the attempts, proposals and observations of all rules. A *target* is the thing
//! that a rule treats, such as the actors of a type on a node. A check that *holds* returns a `Hold`, the reason for
//! doing nothing now.

use arsenal_core::defect::Defect;

use super::{EntryKind, Hold, RemedyCandidate, RemedyState};
use crate::{
    attempt::{RemedyAttempt, RemedyOutcome},
    call::PreparedCall,
    ledger::{HOUR_MS, Ledger, LedgerEntry, PER_HOUR_MAX},
    rule::SUPERVISOR_DRAIN,
    snapshot::ClusterSnapshot,
};

/// Maximum number of withdrawn proposals for one target in an hour. Each proposal notifies people and
/// takes from the hourly limit of all rules, so a target that keeps changing must not use that limit up.
const WITHDRAWN_PER_HOUR_MAX: usize = 3;

/// The time after the drain of one node in which no rule drains another node, in ms. A drain moves the children, the
/// processes that the cluster keeps running, to other nodes. If a child leaks memory or disk space, drains would
/// otherwise carry the leak from node to node.
const DRAIN_COOLDOWN_MS: i64 = 24 * HOUR_MS;

/// Holds if an earlier entry for the same rule and target makes a new entry of this kind needless.
pub(super) fn check_earlier_entries(
    candidate: &RemedyCandidate<'_>,
    kind: EntryKind,
    ledger: &Ledger,
    snapshot: &ClusterSnapshot,
) -> Result<(), Hold> {
    for entry in candidate.entries(ledger) {
        check_earlier_entry(entry, candidate, kind, snapshot)?;
    }
    if kind == EntryKind::Proposal {
        check_withdrawn_proposals(candidate, ledger, snapshot)?;
    }
    Ok(())
}

/// Holds if this one entry stands in the way of a new entry of this kind.
fn check_earlier_entry(
    entry: &LedgerEntry,
    candidate: &RemedyCandidate<'_>,
    kind: EntryKind,
    snapshot: &ClusterSnapshot,
) -> Result<(), Hold> {
    let RemedyAttempt { id, outcome, exhausted, call, .. } = &entry.attempt;
    if let Some(reason) = exhausted {
        return Err(Hold::new(RemedyState::Exhausted, reason));
    }
    // A rejection and an observation count only for as long as the same alert fires for the same process.
    let is_same_problem = entry.occurrence == candidate.occurrence()
        && entry.has_same_process(&candidate.case, snapshot)
        && !entry.is_reset;
    let hold = match (outcome, kind) {
        (RemedyOutcome::Running | RemedyOutcome::Proving, _) => Hold::new(
            RemedyState::Busy,
            format!("attempt {id} is still running, or its effect is still being checked"),
        ),
        (RemedyOutcome::Proposed, EntryKind::Proposal) => {
            Hold::new(RemedyState::Proposed, format!("proposal {id} waits for an approval"))
        }
        (RemedyOutcome::Rejected, EntryKind::Proposal) if is_same_problem => {
            Hold::new(RemedyState::Rejected, format!("proposal {id} was rejected"))
        }
        (RemedyOutcome::WouldHave, EntryKind::Observation) if is_same_problem => Hold::new(
            RemedyState::Observed,
            format!("the rule only observes; it would have called `{}`", call.operation),
        ),
        _ => return Ok(()),
    };
    Err(hold)
}

/// Holds if too many recent proposals for the target were withdrawn.
fn check_withdrawn_proposals(
    candidate: &RemedyCandidate<'_>,
    ledger: &Ledger,
    snapshot: &ClusterSnapshot,
) -> Result<(), Hold> {
    // A change of the rule withdraws its proposals, too. Those do not count against the new rule.
    let is_wasted = |entry: &&LedgerEntry| {
        entry.attempt.outcome == RemedyOutcome::Withdrawn
            && entry.is_younger_than(HOUR_MS, snapshot.now_ms)
            && entry.rule_digest == candidate.stored_rule.digest()
    };
    if candidate.entries(ledger).filter(is_wasted).count() < WITHDRAWN_PER_HOUR_MAX {
        return Ok(());
    }
    let reason = format!(
        "{WITHDRAWN_PER_HOUR_MAX} proposals for the target were withdrawn in the last hour"
    );
    Err(Hold::new(RemedyState::OverBudget, reason))
}

/// Refuses a drain if a rule has recently drained another node. The error is the reason.
pub(super) fn check_drain(
    call: &PreparedCall,
    candidate: &RemedyCandidate<'_>,
    ledger: &Ledger,
    snapshot: &ClusterSnapshot,
) -> Result<(), String> {
    if call.redacted.operation != SUPERVISOR_DRAIN {
        return Ok(());
    }
    let is_recent_drain_elsewhere = |entry: &&LedgerEntry| {
        entry.attempt.call.operation == SUPERVISOR_DRAIN
            && entry.attempt.outcome.may_have_run()
            && entry.attempt.node.as_ref() != candidate.case.node
            && entry.is_younger_than(DRAIN_COOLDOWN_MS, snapshot.now_ms)
            && !entry.is_reset
    };
    match ledger.newest_first().find(is_recent_drain_elsewhere) {
        Some(drain) => Err(format!(
            "a rule has drained {} within the last day, and the moved children may have brought a \
             leak with them",
            drain.attempt.target
        )),
        None => Ok(()),
    }
}

/// Holds if the hourly limit for this kind of entry is reached, or if a second call would run.
pub(super) fn check_cluster_wide(
    kind: EntryKind,
    ledger: &Ledger,
    snapshot: &ClusterSnapshot,
) -> Result<(), Hold> {
    let is_counted =
        |entry: &LedgerEntry| !entry.is_undo() && EntryKind::of(entry.attempt.outcome) == kind;
    let is_spent = ledger.remaining_this_hour(snapshot.now_ms, is_counted) == 0;
    // Only tests can switch a `Defect` on, to show that they would notice a missing limit.
    if is_spent && !Defect::NoBudget.is_present() {
        let entries = kind.plural();
        let reason =
            format!("all rules together have made {PER_HOUR_MAX} {entries} in the last hour");
        return Err(Hold::new(RemedyState::OverBudget, reason));
    }
    if kind == EntryKind::Attempt
        && let Some(running) = ledger.running()
    {
        let reason =
            format!("attempt {} is running, and only one call runs at a time", running.attempt.id);
        return Err(Hold::new(RemedyState::Busy, reason));
    }
    Ok(())
}
