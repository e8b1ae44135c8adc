//! Runs the decisions of one rule over alerts that have ended. Pure.
//!
//! An ended alert keeps only its last finding. For each alert, the replay makes up a snapshot from that
//! finding and a healthy cluster, and decides at the moment at which the rule would have been due.

use std::collections::BTreeMap;

use arsenal_actors::process::{ProcessFacts, Replacement};
use arsenal_core::{
    answer::columns,
    context::NodeParts,
    health::Threshold,
    lean::{CollectInserting as _, SharedSort as _},
    name::NodeName,
    process::ProcessId,
};
use arsenal_node::{
    alerts::Alert,
    findings::{Finding, FindingLevel, wording::span},
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    attempt::RemedyOutcome,
    case::{NamedRule, cases_of},
    decide::{DecisionCause, Hold, RemedyCandidate, RemedyDecision, RemedyState, decide},
    ledger::Ledger,
    rule::{PROCESS_RESTART, RemedyMode, RemedyRule, StoredRule},
    snapshot::{ClusterSnapshot, NodeState},
};

/// The caveat that comes with every replay.
const NOTE: &str = "This replay is approximate: an alert keeps only its last finding, and the \
    silences, restarts, supervisors and numbers of actors of that time are not known. An \
    experiment shows whether the rule helps.";

/// The decisions that a rule would have made about past alerts.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct RemedyReplay {
    /// Number of ended alerts that the node remembers.
    pub looked_at: usize,
    /// Number of times that the rule would have acted.
    pub would_act: usize,
    /// Number of times that the finding was gone before the rule was due.
    pub ended_before: usize,
    /// A description of what a replay cannot know.
    pub note: String,
    /// The alerts that match the rule, the oldest first, once for each target.
    pub alerts: Vec<ReplayedAlert>,
}

/// The decision about one target of a past alert.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["Due=due_at_ms", "target", "lasted_ms", "state", "reason", "alert"]))]
pub struct ReplayedAlert {
    /// The id of the alert.
    pub alert: String,
    /// The target against which the budget is counted.
    pub target: String,
    /// The time for which the finding lasted, in ms.
    pub lasted_ms: u64,
    /// The time at which the rule was due, in ms since 1970.
    pub due_at_ms: i64,
    /// The decision; `due` if the rule would have acted.
    pub state: RemedyState,
    /// The reason for the decision.
    pub reason: String,
}

/// Replays a rule in the mode `act`, whatever its own mode is.
///
/// `nodes` are the current members. `alert_ends_after_s` is the time by which an alert outlasts its
/// finding.
pub(crate) fn replay(
    rule: RemedyRule,
    mut ended_alerts: Vec<Alert>,
    nodes: BTreeMap<NodeName, NodeState>,
    alert_ends_after_s: Threshold,
    parts: &NodeParts,
) -> RemedyReplay {
    let stored = StoredRule { rule: RemedyRule { mode: RemedyMode::Act, ..rule }, author: None };
    let named_rule = NamedRule { name: "", stored: &stored };
    let condition = &stored.rule.when;
    let nodes = assume_steady(nodes);

    // Earlier alerts spend the budget of later ones, so all share one ledger, in the order of time.
    ended_alerts.shared_sort_by_key(|alert| alert.fired_at_ms);
    let mut ledger = Ledger::default();
    let mut replayed = Vec::new();
    for alert in ended_alerts.iter().filter(|alert| condition.matches_kind(&alert.finding)) {
        let finding = &alert.finding;
        let processes =
            finding.processes.iter().map(|pid| (pid.clone(), assume_process(pid, finding, parts)));
        let last_moment = ClusterSnapshot {
            now_ms: end_of_finding_ms(alert, alert_ends_after_s),
            findings: vec![finding.clone()],
            nodes: nodes.clone(),
            processes: processes.collect_inserting(),
            ..ClusterSnapshot::default()
        };
        for case in cases_of(finding, &last_moment) {
            if condition.matches(&case) {
                let candidate = RemedyCandidate::new(case, alert, named_rule, parts);
                replayed.push(replay_candidate(&candidate, &last_moment, &mut ledger, &parts.name));
            }
        }
    }

    let count = |state| replayed.iter().filter(|alert| alert.state == state).count();
    RemedyReplay {
        looked_at: ended_alerts.len(),
        would_act: count(RemedyState::Due),
        ended_before: count(RemedyState::Gone),
        note: NOTE.to_owned(),
        alerts: replayed,
    }
}

/// Decides about a candidate at the time at which its rule was due, and adds an attempt to the ledger.
///
/// `last_moment` is the snapshot of the time at which the finding ended.
fn replay_candidate(
    candidate: &RemedyCandidate<'_>,
    last_moment: &ClusterSnapshot,
    ledger: &mut Ledger,
    this_node: &NodeName,
) -> ReplayedAlert {
    let alert = candidate.alert;
    let ended_at_ms = last_moment.now_ms;
    let previous = candidate.previous_attempt(ledger, last_moment);
    let due = candidate.due_times(previous, last_moment);
    let due_at_ms = due.lasted_long_enough_at_ms.max(due.pause_ends_at_ms).max(alert.fired_at_ms);
    let margin = span(ended_at_ms.abs_diff(due_at_ms));
    let row = |state, reason| ReplayedAlert {
        alert: alert.id.clone(),
        target: candidate.case.target.clone(),
        lasted_ms: ended_at_ms.abs_diff(candidate.case.began_at_ms(alert, last_moment)),
        due_at_ms,
        state,
        reason,
    };

    if due_at_ms > ended_at_ms {
        return row(
            RemedyState::Gone,
            format!("the finding ended {margin} before the rule was due"),
        );
    }
    let when_due = ClusterSnapshot { now_ms: due_at_ms, ..last_moment.clone() };
    match decide(candidate, ledger, &when_due, DecisionCause::Alert) {
        Err(Hold { state, reason }) => row(state, reason),
        Ok(RemedyDecision::GiveUp { reason, .. }) => row(RemedyState::Exhausted, reason),
        Ok(RemedyDecision::Begin(planned)) => {
            // The effect of the call is unknown. With this outcome, a later alert counts as a relapse.
            let mut entry = planned.to_entry(ledger, due_at_ms, this_node);
            entry.attempt.outcome = RemedyOutcome::Helped;
            ledger.insert(entry.into());
            let operation = &planned.call.redacted.operation;
            row(
                RemedyState::Due,
                format!(
                    "the rule would have called `{operation}`, {margin} before the finding ended"
                ),
            )
        }
    }
}

/// Returns the time at which the finding of an ended alert was last present, in ms since 1970.
fn end_of_finding_ms(alert: &Alert, alert_ends_after_s: Threshold) -> i64 {
    let outlasted_s = if alert.finding.level == FindingLevel::Critical {
        alert_ends_after_s.critical
    } else {
        alert_ends_after_s.warning
    };
    let alert_ended_at_ms = alert.ended_at_ms.unwrap_or_default();
    let ended_at_ms = alert_ended_at_ms.saturating_sub_unsigned(outlasted_s.saturating_mul(1000));
    ended_at_ms.max(alert.fired_at_ms)
}

/// Returns the nodes as if they had always been up. Their present trouble says nothing about the past.
fn assume_steady(nodes: BTreeMap<NodeName, NodeState>) -> BTreeMap<NodeName, NodeState> {
    let steady =
        |NodeState { labels, is_voter, .. }| NodeState { labels, is_voter, ..NodeState::STEADY };
    nodes.into_iter().map(|(name, state)| (name, steady(state))).collect_inserting()
}

/// Returns plausible facts about a process of a past finding.
///
/// A process whose handler blocked a thread cannot be replaced. Any other process is assumed to get a successor: from
/// its blueprint if the program has `process.restart`, and else from its supervisor.
fn assume_process(pid: &ProcessId, finding: &Finding, parts: &NodeParts) -> ProcessFacts {
    let replacement = if finding.numbers.contains_key("blocked_threads") {
        Replacement::None(String::from("its handler kept a thread busy"))
    } else if parts.registry.get(PROCESS_RESTART).is_some() {
        Replacement::Blueprint
    } else {
        Replacement::Supervisor
    };
    ProcessFacts {
        pid: pid.clone(),
        child: None,
        actor_type: finding.actor_type.clone().unwrap_or_default(),
        age_ms: u64::MAX,
        handling_ms: None,
        is_disturbed: false,
        replacement,
    }
}
