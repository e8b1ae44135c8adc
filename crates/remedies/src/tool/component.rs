//! The loop in which the leader applies the rules.
//!
//! Each turn takes a survey, moves the open entries of the ledger on, and begins at most one new entry.
//! After a call the survey is out of date, so the next decision needs another turn.
//!
//! The *ledger* is the stored list of the attempts, proposals and observations of all rules. A *survey* reads the
//! findings, the alerts, the rules and the ledger for the decisions of one moment. A *proof* watches that a finding
//! stays away after a call. A *candidate* is a part of a finding with its firing alert and its rule.

use std::{future, sync::Arc, time::Duration};

use arsenal_core::{
    context::{NodeContext, NodeParts},
    error::OperationError,
    name::NodeName,
    spec::OperationSpec,
};
use arsenal_node::{
    alerts::Alerts,
    component::{Component, ComponentError},
};
use async_trait::async_trait;
use tokio::time::{Instant, sleep, timeout};

use super::{
    Remedies,
    evidence::entry_with_evidence,
    survey::{SURVEY_LIFETIME, Survey},
};
use crate::{
    attempt::{RemedyAttempt, RemedyOutcome, UNDO_STEP},
    call::PreparedCall,
    decide::{DecisionCause, RemedyCandidate, RemedyDecision, decide},
    ledger::{Ledger, LedgerEntry},
    proof::ProofTracker,
    rule::RemedyMode,
};

/// The shortest time between two turns. A survey asks every node, so it must not run in a tight loop.
const TURN_PAUSE: Duration = Duration::from_millis(500);

/// The result of one turn of the loop.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum TurnResult {
    /// The turn did not take place or has failed, so the open entries may have missed a snapshot.
    Missed,
    /// The turn has followed the open entries, and no new entry was due.
    NothingDue,
    /// The turn has begun an entry. Another entry may be due already.
    BeganEntry,
}

#[async_trait]
impl Component for Remedies {
    fn name(&self) -> &'static str {
        "remedy-rules"
    }

    fn needs(&self) -> &'static [&'static str] {
        &["alerts"]
    }

    async fn run(self: Arc<Self>, parts: &Arc<NodeParts>) -> Result<(), ComponentError> {
        // If the program uses the tag `remedy` for its own operations, the built-in operations give
        // way. No rule may act then, because there would be no way to pause it.
        if !parts.registry.get("remedy.pause").is_some_and(OperationSpec::is_built_in) {
            return future::pending().await;
        }
        let alerts = Arc::clone(Alerts::of(&parts.own_context(SURVEY_LIFETIME))?);
        let mut alert_changes = alerts.alert_changes();
        let mut proofs = ProofTracker::default();
        loop {
            let turn_began = Instant::now();
            let mut result = TurnResult::Missed;
            if self.has_work(&alerts, parts) && self.site.leads() && self.site.obstacle().is_none()
            {
                match self.take_turn(&parts.own_context(SURVEY_LIFETIME), &mut proofs).await {
                    Ok(completed) => result = completed,
                    Err(error) => tracing::info!(%error, "remedies wait"),
                }
                sleep(TURN_PAUSE).await;
            }
            if result != TurnResult::BeganEntry {
                // `every` is the interval at which the alerts are evaluated.
                let interval = alerts.every().saturating_sub(TURN_PAUSE);
                let _changed_or_elapsed = timeout(interval, alert_changes.changed()).await;
            }
            // A finding may have come and gone unseen during a missed turn, a long call or a freeze.
            // All proofs begin again after such a gap.
            let was_too_slow = turn_began.elapsed() > alerts.every() + SURVEY_LIFETIME;
            if result == TurnResult::Missed || was_too_slow {
                proofs = ProofTracker::default();
            }
        }
    }
}

impl Remedies {
    /// Returns true if a firing alert may have a rule, or if an entry of the ledger is open.
    ///
    /// This reads only memory, so that the remedies of a healthy cluster ask no other node.
    fn has_work(&self, alerts: &Alerts, parts: &NodeParts) -> bool {
        self.has_alert_with_rule(alerts, parts)
            || self.store.ledger().open_entries().next().is_some()
    }

    /// Returns true if an alert fires whose kind some rule answers that is not off.
    fn has_alert_with_rule(&self, alerts: &Alerts, parts: &NodeParts) -> bool {
        let firing = alerts.firing();
        if firing.is_empty() {
            return false;
        }
        let rules = self.store.rules(&parts.registry);
        rules.values().map(|stored| &stored.rule).any(|rule| {
            rule.mode != RemedyMode::Off
                && firing.iter().any(|alert| rule.when.matches_kind(&alert.finding))
        })
    }

    /// Takes a survey, follows the open entries, and begins at most one new entry.
    async fn take_turn(
        &self,
        context: &NodeContext,
        proofs: &mut ProofTracker,
    ) -> Result<TurnResult, OperationError> {
        let survey = self.survey(context).await?;
        if let Some(obstacle) = &survey.snapshot.obstacle {
            return Err(OperationError::conflict(obstacle));
        }
        let candidates = self.candidates(context, &survey).await;
        let changed_entries = proofs.advance(&survey.ledger, &candidates, &survey.snapshot);
        let ledger = self.store_changed_entries(changed_entries, &survey.ledger).await?;

        if let Some(entry) = proofs.next_to_undo(&ledger, &survey.snapshot)
            && let Some(call) = &entry.undo
        {
            let undo = undo_entry(entry, call, &ledger, survey.snapshot.now_ms, context.node());
            self.claim_and_call(context, &survey, undo, call).await?;
            return Ok(TurnResult::BeganEntry);
        }
        self.begin_first_due_entry(context, &survey, &candidates, ledger).await
    }

    /// Stores the new states of entries. Returns the ledger with these entries as they are stored now.
    async fn store_changed_entries(
        &self,
        changed_entries: Vec<LedgerEntry>,
        surveyed: &Ledger,
    ) -> Result<Ledger, OperationError> {
        let mut ledger = surveyed.clone();
        for changed in changed_entries {
            let id = changed.attempt.id;
            // A request may have changed the entry since the survey, as a rejection does. That change wins.
            let replace_if_unchanged = |stored: &mut LedgerEntry| {
                if surveyed.get(id) == Some(stored) {
                    *stored = changed;
                }
            };
            let stored = self.store.amend(id, replace_if_unchanged).await?;
            ledger.insert(stored.into());
        }
        Ok(ledger)
    }

    /// Decides about the candidates in their order, until an entry is begun.
    async fn begin_first_due_entry(
        &self,
        context: &NodeContext,
        survey: &Survey,
        candidates: &[RemedyCandidate<'_>],
        mut ledger: Ledger,
    ) -> Result<TurnResult, OperationError> {
        for candidate in candidates {
            match decide(candidate, &ledger, &survey.snapshot, DecisionCause::Alert) {
                Ok(RemedyDecision::Begin(planned)) => {
                    let entry = entry_with_evidence(context, survey, planned).await;
                    self.claim_and_call(context, survey, entry, planned.call).await?;
                    self.store.prune().await?;
                    return Ok(TurnResult::BeganEntry);
                }
                Ok(RemedyDecision::GiveUp { attempt_id, reason }) => {
                    let give_up = |entry: &mut LedgerEntry| entry.attempt.exhausted = Some(reason);
                    let stored = self.store.amend(attempt_id, give_up).await?;
                    ledger.insert(stored.into());
                }
                // The reasons for doing nothing are not stored. `remedy.explain` decides again to show them.
                Err(_hold) => {}
            }
        }
        Ok(TurnResult::NothingDue)
    }
}

/// Returns the next entry of the ledger, for the call that takes the attempt of `original` back.
fn undo_entry(
    original: &LedgerEntry,
    call: &PreparedCall,
    ledger: &Ledger,
    now_ms: i64,
    decided_by: &NodeName,
) -> LedgerEntry {
    let attempt = RemedyAttempt {
        id: ledger.next_id(),
        call: call.redacted.clone(),
        step: UNDO_STEP,
        round: ledger.last_undo_of(original).map_or(1, |refused| refused.round + 1),
        outcome: RemedyOutcome::Running,
        detail: Some(format!("undoes attempt {}", original.attempt.id)),
        error: None,
        exhausted: None,
        proposal: None,
        decided_by: decided_by.clone(),
        created_at_ms: now_ms,
        ..original.attempt.clone()
    };
    LedgerEntry { attempt, undo: None, ..original.clone() }
}
