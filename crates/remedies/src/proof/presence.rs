//! Tells whether the problem of an entry is present in a snapshot. Pure.
//!
//! A missing finding proves nothing by itself: the node may not have answered, or the detector may have
//! failed. So there are three answers, and only [`Presence::Away`] counts towards a proof.
//! A *proof* is the time for which the problem must stay away before an attempt counts as having helped.

use arsenal_core::{membership::NodeStatus, process::ProcessId};
use arsenal_node::findings::{Finding, FindingCode};

use crate::{
    attempt::{RemedyAttempt, RemedyOutcome},
    case::{Case, cases_of},
    finding_kinds::{
        affected_process_count, is_about_absent_nodes, is_about_factory, is_about_processes,
        is_same_kind,
    },
    ledger::LedgerEntry,
    snapshot::ClusterSnapshot,
};

/// The presence of a problem in a snapshot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Presence {
    /// A finding shows the problem.
    Present,
    /// No finding shows the problem, and a finding would if the problem existed.
    Away,
    /// No finding shows the problem, but the snapshot is incomplete where the problem would be.
    Unknown,
}

/// Returns the presence of the problem that an entry answers.
pub(super) fn presence_of_problem(entry: &LedgerEntry, snapshot: &ClusterSnapshot) -> Presence {
    let attempt = &entry.attempt;
    // The successor of an actor that hung may be busy with a long and healthy job.
    let is_only_long = |finding: &Finding| {
        finding.code == FindingCode::StuckHandler
            && finding.may_be_healthy()
            && !attempt.finding.may_be_healthy()
    };
    let is_alike =
        |finding: &&Finding| is_same_kind(finding, &attempt.finding) && !is_only_long(finding);
    let findings_of_same_kind = || snapshot.findings.iter().filter(is_alike);

    let mut cases = findings_of_same_kind().flat_map(|finding| cases_of(finding, snapshot));
    if cases.any(|case| case.target == attempt.target && !is_bystander(&case, attempt, snapshot)) {
        return Presence::Present;
    }
    // `unlisted` counts the findings that were left out because there are too many.
    let is_incomplete = snapshot.looked_at.unlisted > 0
        || is_node_silent(attempt, snapshot)
        || has_detector_failed(attempt, snapshot)
        || findings_of_same_kind().any(|finding| may_hide_process(finding, attempt, snapshot));
    if is_incomplete { Presence::Unknown } else { Presence::Away }
}

/// Returns true if a case has the target of an attempt, but says nothing about that attempt.
///
/// All actors of a type on a node share one target. If two are stuck and one is restarted, the other is
/// still stuck, although the restart has helped. Only the treated process and its successors count.
fn is_bystander(case: &Case<'_>, attempt: &RemedyAttempt, snapshot: &ClusterSnapshot) -> bool {
    let code = attempt.finding.code;
    let Some(pid) = case.pid() else { return false };
    let shares_target = is_about_processes(code) && case.child.is_none();
    // A rule gives up on the whole target, so then every actor of the target counts.
    if !shares_target || attempt.exhausted.is_some() {
        return false;
    }
    let is_other_older_process = |pid: &ProcessId| {
        let process = snapshot.processes.get(pid);
        Some(pid) != attempt.process.as_ref()
            && process.is_some_and(|process| snapshot.start_of(process) < attempt.created_at_ms)
    };
    if code == FindingCode::Deadlock {
        // The case names only one member of the cycle, and the treated process may be any member.
        case.finding.processes.iter().all(is_other_older_process)
    } else {
        is_other_older_process(pid)
    }
}

/// Returns true if the node of an attempt would have to report the problem, but has not answered.
fn is_node_silent(attempt: &RemedyAttempt, snapshot: &ClusterSnapshot) -> bool {
    // The other nodes report that a node is away.
    if is_about_absent_nodes(attempt.finding.code) {
        return false;
    }
    let Some(node) = &attempt.node else { return false };
    let Some(state) = snapshot.nodes.get(node) else {
        // The cluster has forgotten the node. That proves no attempt, but a pending `undo` or an
        // exhausted rule must not wait for the node forever.
        return attempt.outcome == RemedyOutcome::Proving;
    };
    let lacks_processes = attempt.process.is_some() && !snapshot.actor_types.contains_key(node);
    state.status != NodeStatus::Up || snapshot.looked_at.missing.contains(node) || lacks_processes
}

/// Returns true if the finding of an attempt came from a detector of the program, and that detector has
/// given no result for this snapshot.
fn has_detector_failed(attempt: &RemedyAttempt, snapshot: &ClusterSnapshot) -> bool {
    if attempt.finding.code != FindingCode::Custom {
        return false;
    }
    let Some(detector) = attempt.finding.detector.as_deref() else { return false };
    // The findings name such detectors only in the summary of what was not judged.
    let mut gaps = snapshot.looked_at.not_judged.iter().filter(|gap| gap.what == "detectors");
    gaps.any(|gap| gap.summary.split([' ', ',']).any(|word| word == detector))
}

/// Returns true if a finding for the actor type of an attempt is about more processes than the snapshot
/// describes. The treated process or its successor may be among the others.
fn may_hide_process(
    finding: &Finding,
    attempt: &RemedyAttempt,
    snapshot: &ClusterSnapshot,
) -> bool {
    if !is_about_processes(finding.code)
        || is_about_factory(finding)
        || finding.actor_type != attempt.finding.actor_type
    {
        return false;
    }
    let described = finding.processes.iter().filter(|pid| snapshot.processes.contains_key(*pid));
    affected_process_count(finding) > described.count() as u64
}
