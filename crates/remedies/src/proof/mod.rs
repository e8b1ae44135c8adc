//! Follows the open entries of the ledger from snapshot to snapshot. Pure.
//!
//! An operation that succeeds has not necessarily helped. An attempt has helped only if its finding is
//! away in every snapshot for the time of the proof. The same measure decides when a proposal is
//! withdrawn, when an `undo` is due, and when a rule that has given up may act again.

mod presence;
mod proposal;

use std::{collections::BTreeMap, mem};

use arsenal_node::findings::wording::span;

use self::presence::{Presence, presence_of_problem};
pub(crate) use self::proposal::candidate_of_proposal;
use crate::{
    attempt::RemedyOutcome,
    decide::RemedyCandidate,
    ledger::{Ledger, LedgerEntry},
    snapshot::ClusterSnapshot,
};

/// The time beyond its proof after which an attempt is `unproven` if its finding cannot be seen, in ms.
/// Until then, the attempt blocks all further attempts for its target.
const UNPROVEN_AFTER_MS: i64 = 600_000;

/// Measures for how long the finding of each open entry has been away.
///
/// The tracker lives in memory only. A new leader has not seen the earlier snapshots, so it begins each
/// proof again.
#[derive(Debug, Default)]
pub(crate) struct ProofTracker {
    /// For the number of an entry, the time since which every snapshot has lacked its finding.
    away_since_ms: BTreeMap<u64, i64>,
}

impl ProofTracker {
    /// Takes the next snapshot into account. Returns the entries that change, in their new state.
    pub(crate) fn advance(
        &mut self,
        ledger: &Ledger,
        candidates: &[RemedyCandidate<'_>],
        snapshot: &ClusterSnapshot,
    ) -> Vec<LedgerEntry> {
        // Only the findings that are still away are carried over, so any relapse ends a measurement.
        let earlier_away_since_ms = mem::take(&mut self.away_since_ms);
        let mut changed_entries = Vec::new();
        for entry in ledger.open_entries() {
            let id = entry.attempt.id;
            let presence = presence_of_problem(entry, snapshot);
            // A proof begins only after the call has ended.
            if presence == Presence::Away && entry.attempt.outcome != RemedyOutcome::Running {
                let since_ms = earlier_away_since_ms.get(&id).copied().unwrap_or(snapshot.now_ms);
                self.away_since_ms.insert(id, since_ms);
            }

            let mut updated = entry.clone();
            if entry.attempt.outcome != RemedyOutcome::Proposed {
                self.advance_attempt(&mut updated, presence, snapshot);
            } else if let Err(reason) = candidate_of_proposal(entry, candidates, ledger, snapshot)
                && self.may_withdraw(entry, presence, snapshot)
            {
                updated.close(RemedyOutcome::Withdrawn, reason);
            }
            if updated != *entry {
                changed_entries.push(updated);
            }
        }
        changed_entries
    }

    /// Returns an attempt whose `undo` is due.
    pub(crate) fn next_to_undo<'l>(
        &self,
        ledger: &'l Ledger,
        snapshot: &ClusterSnapshot,
    ) -> Option<&'l LedgerEntry> {
        if snapshot.paused_by.is_some() || ledger.running().is_some() {
            return None;
        }
        ledger.awaiting_undo().into_iter().find(|entry| {
            // An `undo` that was refused is tried again after the time of another proof.
            let may_try = match ledger.last_undo_of(entry) {
                Some(refused) => snapshot.now_ms - refused.ends_at_ms >= entry.proof_ms,
                None => true,
            };
            may_try && self.has_been_away_for(entry.proof_ms, entry, snapshot)
        })
    }

    /// Returns true if the finding of an entry has been away for at least `duration_ms`.
    fn has_been_away_for(
        &self,
        duration_ms: i64,
        entry: &LedgerEntry,
        snapshot: &ClusterSnapshot,
    ) -> bool {
        let away_since_ms = self.away_since_ms.get(&entry.attempt.id);
        away_since_ms.is_some_and(|since_ms| snapshot.now_ms - since_ms >= duration_ms)
    }

    /// Returns true if a proposal that does not fit this snapshot will not fit a later snapshot either.
    ///
    /// A finding that flickers keeps its proposal, because each new proposal would notify again.
    fn may_withdraw(
        &self,
        proposal: &LedgerEntry,
        presence: Presence,
        snapshot: &ClusterSnapshot,
    ) -> bool {
        let has_expired = snapshot.now_ms >= proposal.attempt.ends_at_ms;
        has_expired
            || presence == Presence::Present
            || self.has_been_away_for(proposal.proof_ms, proposal, snapshot)
    }

    /// Moves an attempt on to its next outcome, if the time for that has come.
    fn advance_attempt(
        &self,
        entry: &mut LedgerEntry,
        presence: Presence,
        snapshot: &ClusterSnapshot,
    ) {
        let since_end_of_call_ms = snapshot.now_ms - entry.attempt.ends_at_ms;
        match (entry.attempt.outcome, presence) {
            // The deadline has passed, so the deciding node has died or could not store the answer. The
            // call is never repeated; the proof shows whether it has helped.
            (RemedyOutcome::Running, _) if since_end_of_call_ms >= 0 => {
                let node = &entry.attempt.decided_by;
                let error = format!(
                    "node {node} has not recorded an answer, so the call may or may not have run"
                );
                entry.record_end_of_call(RemedyOutcome::Proving, Some(error), snapshot.now_ms);
            }
            (RemedyOutcome::Proving, _)
                if self.has_been_away_for(entry.proof_ms, entry, snapshot) =>
            {
                close_after_finding_stayed_away(entry, snapshot);
            }
            (RemedyOutcome::Proving, Presence::Present)
                if since_end_of_call_ms >= entry.proof_ms =>
            {
                let proof_time = span(entry.proof_ms.unsigned_abs());
                let detail = format!("the finding did not stay away for {proof_time}");
                entry.close(RemedyOutcome::NotHelped, detail);
            }
            (RemedyOutcome::Proving, Presence::Unknown)
                if since_end_of_call_ms >= entry.proof_ms + UNPROVEN_AFTER_MS =>
            {
                entry.close(
                    RemedyOutcome::Unproven,
                    "the effect could not be checked, because the node or the detector does not \
                     answer",
                );
            }
            // After a whole period without the finding, a rule that has given up may act again. The
            // effect of a failed `undo` does not pass with time, so that needs a reset.
            _ if self.has_been_away_for(entry.period_ms, entry, snapshot) && !entry.is_undo() => {
                entry.attempt.exhausted = None;
            }
            _ => {}
        }
    }
}

/// Closes an attempt whose finding has been away for the whole proof. The attempt has helped, unless
/// something else explains the absence.
fn close_after_finding_stayed_away(entry: &mut LedgerEntry, snapshot: &ClusterSnapshot) {
    if has_node_restarted(entry, snapshot) {
        entry.close(RemedyOutcome::Unproven, "the node has restarted meanwhile");
    } else if lacks_successor(entry, snapshot) {
        // An actor that is gone for good has no finding either. The rule gives up, so that people are
        // notified and no further actor of the type is killed.
        let detail = "the actor has ended, and its supervisor has not replaced it";
        entry.close(RemedyOutcome::NotHelped, detail);
        entry.attempt.exhausted = Some(detail.to_owned());
    } else if entry.attempt.finding.may_be_healthy() {
        entry.close(
            RemedyOutcome::Unproven,
            "the finding is gone, but it might have ended by itself",
        );
    } else {
        let proof_time = span(entry.proof_ms.unsigned_abs());
        entry.close(RemedyOutcome::Helped, format!("the finding has stayed away for {proof_time}"));
    }
}

/// Returns true if the node of an entry has started again since the decision.
fn has_node_restarted(entry: &LedgerEntry, snapshot: &ClusterSnapshot) -> bool {
    let Some(generation) = entry.occurrence.node_generation else { return false };
    let node = entry.attempt.node.as_ref().and_then(|node| snapshot.nodes.get(node));
    node.is_some_and(|node| node.generation != generation)
}

/// Returns true if an attempt has killed an actor, and no actor of that type has started on the node
/// since then.
fn lacks_successor(entry: &LedgerEntry, snapshot: &ClusterSnapshot) -> bool {
    let Some(actor_type) = &entry.replaced_type else { return false };
    let Some(node) = &entry.attempt.node else { return false };
    match snapshot.actor_types.get(node).and_then(|types| types.get(actor_type)) {
        Some(actors) => snapshot.time_before(actors.youngest_ms) < entry.attempt.created_at_ms,
        None => true,
    }
}
