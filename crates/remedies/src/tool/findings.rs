//! Shows the ledger among the findings.
//!
//! A rule that has given up raises the finding `remedy_exhausted`. An open proposal becomes the first
//! offer of its own finding, so that every surface that shows findings also shows the approval.

use arsenal_core::{address::address, error::OperationError};
use arsenal_node::findings::{
    Detector, Evidence, Finding, FindingCode, FindingLevel, Inspector, NextOperation,
    next::APPROVE, wording::sentence,
};
use async_trait::async_trait;
use serde_json::{Map, json};

use super::Remedies;
use crate::{
    attempt::{RemedyAttempt, RemedyOutcome, UNDO_STEP},
    case::is_node_target,
    finding_kinds::{is_about_absent_nodes, is_same_kind},
};

/// The member of the evidence that holds the open proposals and the exhausted attempts.
const EVIDENCE_KEY: &str = "remedies";

#[async_trait]
impl Inspector for Remedies {
    /// Adds nothing: every node has the whole ledger, so no node needs a report from another node.
    async fn report(&self, _report: &mut Evidence) -> Result<bool, OperationError> {
        Ok(false)
    }

    fn observe(&self, evidence: &mut Evidence) {
        let mut attempts = self.history(usize::MAX, |attempt| {
            attempt.outcome == RemedyOutcome::Proposed || attempt.exhausted.is_some()
        });
        if attempts.is_empty() {
            return;
        }
        // The stacks are the largest part of an entry, and no finding shows them.
        for attempt in &mut attempts {
            attempt.finding.stack = None;
        }
        evidence.set(EVIDENCE_KEY, &attempts);
    }

    fn detector(&self) -> Detector {
        |evidence, detected| {
            for attempt in attempts_in(evidence) {
                if let Some(reason) = &attempt.exhausted {
                    detected.findings.push(exhausted_finding(&attempt, reason));
                }
            }
            Ok(())
        }
    }

    fn annotator(&self) -> Option<Detector> {
        Some(|evidence, detected| {
            for attempt in attempts_in(evidence) {
                if attempt.outcome == RemedyOutcome::Proposed {
                    offer_approval(&attempt, &mut detected.findings);
                }
            }
            Ok(())
        })
    }
}

/// Returns the entries that [`Inspector::observe`] has added to the evidence.
fn attempts_in(evidence: &Evidence) -> Vec<RemedyAttempt> {
    evidence.get(EVIDENCE_KEY).unwrap_or_default()
}

/// Makes the approval of a proposal the first offer of the finding that the proposal answers.
fn offer_approval(proposal: &RemedyAttempt, findings: &mut [Finding]) {
    let Some(finding) = findings.iter_mut().find(|finding| answers(proposal, finding)) else {
        return;
    };
    let label = format!("Approve `{}` for {}", proposal.call.operation, proposal.target);
    let path = format!("/health/remedy-proposals/{}/approve", proposal.id);
    finding.next.insert(0, NextOperation::new(&label, APPROVE, "POST", &path, None));
}

/// Returns true if a proposal was made for this finding.
fn answers(proposal: &RemedyAttempt, finding: &Finding) -> bool {
    match &proposal.node {
        // The id of a finding about nodes changes when other nodes join the finding or recover.
        Some(node) if is_node_target(&proposal.target) => {
            is_same_kind(finding, &proposal.finding) && finding.nodes.contains(node)
        }
        Some(_) | None => finding.id == proposal.finding.id,
    }
}

/// Returns the finding `remedy_exhausted` for the attempt after which a rule has given up.
fn exhausted_finding(attempt: &RemedyAttempt, reason: &str) -> Finding {
    let RemedyAttempt { rule, target, .. } = attempt;
    let subject = if attempt.step == UNDO_STEP {
        format!("{rule}:{target}:undo")
    } else {
        format!("{rule}:{target}")
    };
    let mut finding = Finding::new(FindingCode::RemedyExhausted, FindingLevel::Critical, &subject);
    finding.summary = format!("The remedy {rule} has given up on {target}");
    // An alert that names a node does not end while that node is silent, so an absent node is left out.
    if !is_about_absent_nodes(attempt.finding.code) {
        finding.nodes.extend(attempt.node.clone());
    }
    finding.evidence =
        format!("{}. The finding was: {}", sentence(reason), attempt.finding.summary);
    finding.meaning = String::from("The rule does nothing more for this target.");
    finding.advice = String::from(
        "Read the evidence of the attempts to find the cause. Remove the cause, and then reset the \
         rule.",
    );
    finding.next = vec![offer_history(rule), offer_reset(rule, target)];
    finding.number("attempts", attempt.round);
    finding
}

/// Returns the request for the attempts of a rule.
fn offer_history(rule: &str) -> NextOperation {
    let path = address("/health/remedy-attempts?rule={}", &[&rule]);
    NextOperation::get("Show the attempts", "remedy.history", &path)
}

/// Returns the request that resets a rule for one target.
fn offer_reset(rule: &str, target: &str) -> NextOperation {
    let path = address("/health/remedies/{}/reset", &[&rule]);
    let mut body = Map::new();
    body.insert(String::from("target"), json!(target));
    NextOperation::new("Reset the rule", "remedy.reset", "POST", &path, Some(body))
}
