//! The guards: circumstances in which a rule does nothing, and spends no attempt. Pure.
//!
//! A guard that applies *holds*: it returns a `Hold` with the reason. A *case* is the part of a finding that one call
//! can help, such as one stuck actor. A *candidate* is a case with its firing alert and its rule.

use std::collections::BTreeSet;

use arsenal_core::{lean::CollectInserting as _, membership::NodeStatus, name::NodeName};
use arsenal_node::{
    alerts::Silence,
    findings::{
        Finding, FindingCode,
        wording::{caller, span},
    },
};

use super::{DecisionCause, Hold, RemedyCandidate, RemedyState};
use crate::{
    case::Case,
    finding_kinds::{affected_process_count, is_same_kind},
    rule::{BUILT_IN_RULES, RemedyGuard},
    snapshot::ClusterSnapshot,
};

/// The time after a node has left or started in which a rolling restart may continue, in ms.
const ROLLING_RESTART_GAP_MS: u64 = 120_000;

/// The time within which the losses of two nodes count as having the same cause, in ms.
const LOST_TOGETHER_MS: u64 = 15_000;

/// Minimum number of actors of a type for which the share of affected actors means anything.
const ACTORS_FOR_SHARE_MIN: u64 = 4;

/// Returns the hold of the first guard that applies.
pub(super) fn check(
    candidate: &RemedyCandidate<'_>,
    snapshot: &ClusterSnapshot,
    cause: DecisionCause,
) -> Result<(), Hold> {
    if let Some(paused_by) = &snapshot.paused_by {
        let reason = format!(
            "all remedies are paused by {}; `remedy.resume` ends the pause",
            caller(paused_by)
        );
        return Err(Hold::new(RemedyState::Paused, reason));
    }
    if let Some(obstacle) = snapshot.obstacle.as_ref().or(candidate.rule_obstacle.as_ref()) {
        return Err(Hold::new(RemedyState::Blocked, obstacle));
    }
    // A silence and an acknowledgement leave the alert to a person, and an approval is that person's answer.
    if cause != DecisionCause::Approval {
        check_not_silenced(candidate, snapshot)?;
        check_not_acknowledged(candidate)?;
    }
    // An experiment makes its faults on purpose and restarts nodes, and simulated nodes have just
    // started. These two guards would keep a rule from ever being tested.
    if !candidate.is_tested_by_experiment() {
        check_not_on_purpose(&candidate.case)?;
        if candidate.rule().has_guard(RemedyGuard::Upgrade) {
            check_no_upgrade(snapshot)?;
        }
    }
    check_not_maybe_healthy(candidate)?;
    if candidate.rule().has_guard(RemedyGuard::CommonCause) {
        check_no_common_cause(&candidate.case, snapshot)?;
    }
    Ok(())
}

/// Holds a built-in rule back from work that may be healthy. The author of any other rule knows the program.
fn check_not_maybe_healthy(candidate: &RemedyCandidate<'_>) -> Result<(), Hold> {
    if !candidate.case.finding.may_be_healthy() || !BUILT_IN_RULES.contains_key(candidate.rule_name)
    {
        return Ok(());
    }
    let reason = "the actor may be healthy; the rule acts once it exceeds a limit or a critical threshold of its type";
    Err(Hold::new(RemedyState::CannotHelp, reason))
}

/// Holds if a silence covers the alert, on all nodes or on the node of the case.
fn check_not_silenced(
    candidate: &RemedyCandidate<'_>,
    snapshot: &ClusterSnapshot,
) -> Result<(), Hold> {
    let covers_case = |silence: &&Silence| {
        let covers_node = silence.node.is_none() || silence.node.as_ref() == candidate.case.node;
        silence.covers(candidate.alert, snapshot.now_ms) && covers_node
    };
    let Some(silence) = snapshot.silences.iter().find(covers_case) else { return Ok(()) };
    let reason = format!("the alert was silenced by {}", caller(&silence.by));
    Err(Hold::new(RemedyState::Silenced, reason))
}

/// Holds if a person has acknowledged the alert.
fn check_not_acknowledged(candidate: &RemedyCandidate<'_>) -> Result<(), Hold> {
    let Some(acknowledgement) = &candidate.alert.acknowledged else { return Ok(()) };
    Err(Hold::new(
        RemedyState::Acknowledged,
        format!("the alert was acknowledged by {}", caller(&acknowledgement.by)),
    ))
}

/// Holds if an experiment, a paused process or an injected fault explains the case.
fn check_not_on_purpose(case: &Case<'_>) -> Result<(), Hold> {
    let reason = if let Some(experiment) = &case.finding.experiment {
        format!("the experiment `{experiment}` has probably caused the finding")
    } else if let Some(process) = case.process {
        if !process.is_disturbed {
            return Ok(());
        }
        format!("{} is paused, or has an injected fault", process.pid)
    } else if is_behind_cut_link(case) {
        String::from("a link is cut on purpose")
    } else {
        return Ok(());
    };
    Err(Hold::new(RemedyState::OnPurpose, reason))
}

/// Returns true if the link to the node of a case is cut, or if the finding offers to end an injected
/// fault. The deciding node knows only its own cut links.
fn is_behind_cut_link(case: &Case<'_>) -> bool {
    case.node_state.is_some_and(|node| node.is_cut)
        || case.finding.next.iter().any(|offer| offer.operation == "fault.delete")
}

/// Holds while the nodes run different versions, or seem to be restarted one after the other.
fn check_no_upgrade(snapshot: &ClusterSnapshot) -> Result<(), Hold> {
    // A single node has no rolling restart.
    if snapshot.machines().count() < 2 {
        return Ok(());
    }
    let versions: BTreeSet<&str> = snapshot
        .machines()
        .filter(|(_, node)| node.status == NodeStatus::Up)
        .filter_map(|(_, node)| node.version.as_deref())
        .collect_inserting();
    if versions.len() > 1 {
        let versions = Vec::from_iter(versions).join(", ");
        let reason = format!("the nodes run different versions: {versions}");
        return Err(Hold::new(RemedyState::Upgrade, reason));
    }
    if let Some(NodeChange { age_ms, node, verb }) = latest_start_or_departure(snapshot)
        && age_ms <= ROLLING_RESTART_GAP_MS
    {
        let remaining = span(ROLLING_RESTART_GAP_MS - age_ms);
        let reason = format!(
            "node {node} has just {verb}, as in a rolling restart; remedies wait {remaining} longer"
        );
        return Err(Hold::new(RemedyState::Upgrade, reason));
    }
    Ok(())
}

/// The start or the departure of a node. The most recent change is the least.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct NodeChange<'a> {
    /// The time since the change, in ms.
    age_ms: u64,
    /// The node that has started or left.
    node: &'a NodeName,
    /// The word for the change in a message: `started` or `left`.
    verb: &'static str,
}

/// Returns the most recent start or departure that may be part of a rolling restart.
fn latest_start_or_departure(snapshot: &ClusterSnapshot) -> Option<NodeChange<'_>> {
    // The starts of such a node do not count. Otherwise no rule would act while one node keeps crashing.
    let keeps_crashing = |node: &NodeName| {
        snapshot.findings.iter().any(|finding| {
            finding.code == FindingCode::NodeRestarting && finding.nodes.contains(node)
        })
    };
    let changes = snapshot.machines().filter_map(|(node, state)| {
        if state.status == NodeStatus::Left {
            Some(NodeChange { age_ms: state.status_ms, node, verb: "left" })
        } else if state.status == NodeStatus::Up && !keeps_crashing(node) {
            Some(NodeChange { age_ms: state.age_ms, node, verb: "started" })
        } else {
            None
        }
    });
    changes.min()
}

/// Holds if so many actors or nodes have the same problem that its cause is probably elsewhere, as in
/// a database that they all wait for.
fn check_no_common_cause(case: &Case<'_>, snapshot: &ClusterSnapshot) -> Result<(), Hold> {
    // A deadlock has the type of an arbitrary member, so deadlocks are alike whatever their types.
    let is_deadlock = case.finding.code == FindingCode::Deadlock;
    let is_alike = |finding: &&Finding| {
        is_same_kind(finding, case.finding)
            && (is_deadlock || finding.actor_type == case.finding.actor_type)
    };
    let alike: Vec<&Finding> = snapshot.findings.iter().filter(is_alike).collect();
    // One cycle is one problem, however many actors and nodes it spans.
    if is_deadlock && alike.len() == 1 {
        return Ok(());
    }
    if let Some(actor_type) = case.actor_type() {
        let actors = affected_actors(actor_type, &alike, snapshot);
        if actors.total >= ACTORS_FOR_SHARE_MIN {
            actors.check(&format!("actors of the type {actor_type}"))?;
        }
    }
    affected_nodes(case, &alike, snapshot).check("nodes")
}

/// The part of the actors of a type, or of the nodes, that has the same problem.
struct AffectedShare {
    /// Number of actors or nodes that have the problem.
    affected: u64,
    /// Number of all actors or nodes.
    total: u64,
}

impl AffectedShare {
    /// Holds if several members, and more than a third of all, are affected. `members` names them.
    fn check(&self, members: &str) -> Result<(), Hold> {
        let Self { affected, total } = *self;
        if affected <= 1 || affected * 3 <= total {
            return Ok(());
        }
        let reason = format!(
            "{affected} of {total} {members} are affected, so the cause is probably elsewhere"
        );
        Err(Hold::new(RemedyState::CommonCause, reason))
    }
}

/// Counts the actors of a type that these findings are about.
fn affected_actors(
    actor_type: &str,
    findings: &[&Finding],
    snapshot: &ClusterSnapshot,
) -> AffectedShare {
    let on_each_node = snapshot.actor_types.values().filter_map(|types| types.get(actor_type));
    let total = on_each_node.map(|actors| actors.count).sum();
    let affected: u64 = findings.iter().map(|finding| affected_process_count(finding)).sum();
    AffectedShare { affected: affected.min(total), total }
}

/// Counts the nodes that these findings are about.
fn affected_nodes(
    case: &Case<'_>,
    findings: &[&Finding],
    snapshot: &ClusterSnapshot,
) -> AffectedShare {
    let affected: BTreeSet<&NodeName> = findings
        .iter()
        .flat_map(|finding| &finding.nodes)
        .filter(|node| !is_unrelated_earlier_loss(node, case, snapshot))
        .collect_inserting();
    let members = snapshot.machines().filter(|(_, node)| node.status != NodeStatus::Left);
    AffectedShare { affected: affected.len() as u64, total: members.count() as u64 }
}

/// Returns true if `node` has no vote, and went down well before the voter of the case.
///
/// A voter that was replaced stays down. Counting that node would prevent the next replacement.
fn is_unrelated_earlier_loss(node: &NodeName, case: &Case<'_>, snapshot: &ClusterSnapshot) -> bool {
    let Some(node_of_case) = case.node_state else { return false };
    let Some(other_node) = snapshot.nodes.get(node) else { return false };
    node_of_case.is_voter
        && !other_node.is_voter
        && other_node.status == NodeStatus::Down
        && other_node.status_ms > node_of_case.status_ms.saturating_add(LOST_TOGETHER_MS)
}
