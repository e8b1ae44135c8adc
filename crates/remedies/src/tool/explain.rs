//! Shows decisions without carrying them out: for a present alert, and for the alerts of the past.
//!
//! A *case* is the part of a finding that one call can help, such as one stuck actor. Its *target* is its name that
//! outlasts restarts. A *survey* reads the findings, the alerts, the rules and the ledger for the decisions of one
//! moment.

use std::sync::Arc;

use arsenal_core::{answer::columns, context::NodeContext, error::OperationError};
use arsenal_node::{
    alerts::{Alert, Alerts},
    health::{Monitor, ThresholdName},
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{
    Remedies,
    survey::{SURVEY_LIFETIME, Survey},
};
use crate::{
    attempt::RemedyCall,
    case::{Case, cases_of},
    decide::{DecisionCause, Hold, RemedyCandidate, RemedyDecision, RemedyState, decide},
    replay::{RemedyReplay, replay},
    rule::{RemedyMode, RemedyRule},
};

/// The current decision about a target of an alert, with the reason.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["state", "reason", "target", "rule", "mode"]))]
pub struct RemedyExplanation {
    /// The decision.
    pub state: RemedyState,
    /// The reason for the decision.
    pub reason: String,
    /// The target; absent if the alert has no target at the moment.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub target: Option<String>,
    /// The name of the rule that is in charge.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rule: Option<String>,
    /// The mode of that rule.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mode: Option<RemedyMode>,
    /// The call that is due.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub call: Option<RemedyCall>,
}

impl RemedyExplanation {
    /// Creates an explanation that names no target, rule or call.
    fn new(state: RemedyState, reason: impl Into<String>) -> Self {
        Self { state, reason: reason.into(), target: None, rule: None, mode: None, call: None }
    }
}

impl Remedies {
    /// Explains each target of the alert or the finding with this id, as this node would decide now.
    pub async fn explain(
        &self,
        context: &NodeContext,
        id: &str,
    ) -> Result<Vec<RemedyExplanation>, OperationError> {
        let node_context = context.parts().own_context(SURVEY_LIFETIME);
        let survey = self.survey(&node_context).await?;
        let candidates = self.candidates(&node_context, &survey).await;

        let mut explanations = Vec::new();
        for finding in &survey.snapshot.findings {
            for case in cases_of(finding, &survey.snapshot) {
                let alert = case.alert(&survey.firing_alerts);
                if finding.id == id || alert.is_some_and(|alert| alert.id == id) {
                    explanations.push(explain_case(&case, &candidates, &survey));
                }
            }
        }
        if explanations.is_empty() {
            let (firing, ended) = Alerts::of(context)?.alerts();
            let alert = firing.iter().chain(&ended).find(|alert| alert.id == id);
            explanations.push(explain_lack_of_cases(id, alert, &survey)?);
        }
        Ok(explanations)
    }

    /// Makes all checks of [`Self::replay`]: the rule must have no mistakes.
    pub fn check_replay(context: &NodeContext, rule: &RemedyRule) -> Result<(), OperationError> {
        rule.validate(context.registry())
    }

    /// Replays a rule over the alerts that have ended.
    pub async fn replay(
        &self,
        context: &NodeContext,
        rule: RemedyRule,
    ) -> Result<RemedyReplay, OperationError> {
        Self::check_replay(context, &rule)?;
        let (_firing, ended_alerts) = Alerts::of(context)?.alerts();
        let nodes = self.site.nodes();
        let alert_ends_after_s =
            Monitor::of(context)?.thresholds().get(ThresholdName::AlertEndsAfterS);
        let parts = Arc::clone(context.parts());
        // A node remembers up to a thousand alerts, and each decision reads the whole ledger.
        let run = move || replay(rule, ended_alerts, nodes, alert_ends_after_s, &parts);
        self.node.run_blocking(run).await
    }
}

/// Explains one case, which may or may not be among the candidates.
fn explain_case(
    case: &Case<'_>,
    candidates: &[RemedyCandidate<'_>],
    survey: &Survey,
) -> RemedyExplanation {
    let named_rule = case.rule_in_charge(&survey.rules);
    let candidate = candidates.iter().find(|candidate| {
        candidate.case.finding.id == case.finding.id
            && candidate.case.target == case.target
            && candidate.case.pid() == case.pid()
    });
    // A case is a candidate if it has both a rule and an alert.
    let decision = match candidate {
        Some(candidate) => explain_decision(candidate, survey),
        None if named_rule.is_none() => {
            RemedyExplanation::new(RemedyState::NoRule, "no rule matches the finding")
        }
        None => {
            RemedyExplanation::new(RemedyState::Waiting, "the finding has not become an alert yet")
        }
    };
    RemedyExplanation {
        target: Some(case.target.clone()),
        rule: named_rule.map(|rule| rule.name.to_owned()),
        mode: named_rule.map(|rule| rule.stored.rule.mode),
        ..decision
    }
}

/// Returns the state, the reason and the call of the decision about a candidate.
fn explain_decision(candidate: &RemedyCandidate<'_>, survey: &Survey) -> RemedyExplanation {
    match decide(candidate, &survey.ledger, &survey.snapshot, DecisionCause::Alert) {
        Err(Hold { state, reason }) => RemedyExplanation::new(state, reason),
        Ok(RemedyDecision::GiveUp { reason, .. }) => {
            RemedyExplanation::new(RemedyState::Exhausted, reason)
        }
        Ok(RemedyDecision::Begin(planned)) => {
            let call = planned.call.redacted.clone();
            let due =
                RemedyExplanation::new(RemedyState::Due, format!("`{}` is due", call.operation));
            RemedyExplanation { call: Some(call), ..due }
        }
    }
}

/// Explains why an id has no cases. `alert` is the firing or ended alert with that id.
fn explain_lack_of_cases(
    id: &str,
    alert: Option<&Alert>,
    survey: &Survey,
) -> Result<RemedyExplanation, OperationError> {
    let snapshot = &survey.snapshot;
    // A finding has no cases if its node has not described the processes.
    let has_finding = snapshot.findings.iter().any(|finding| finding.id == id);
    let is_on_silent_node = alert.is_some_and(|alert| {
        let mut nodes = alert.finding.nodes.iter();
        alert.is_firing && nodes.any(|node| snapshot.looked_at.missing.contains(node))
    });
    if has_finding || is_on_silent_node {
        let reason = "the affected node does not answer, or runs an earlier release";
        return Ok(RemedyExplanation::new(RemedyState::CannotHelp, reason));
    }
    if alert.is_none() {
        return Err(OperationError::not_found(format!("no alert or finding `{id}`"))
            .suggest("`alert.list` shows the ids of the alerts"));
    }
    let mut entries = survey.ledger.newest_first();
    let reason = match entries.find(|entry| entry.attempt.alert == id && entry.is_attempt()) {
        Some(last) => {
            format!(
                "the finding is gone; the last attempt for this alert was attempt {}",
                last.attempt.id
            )
        }
        None => String::from("the finding is gone"),
    };
    Ok(RemedyExplanation::new(RemedyState::Gone, reason))
}
