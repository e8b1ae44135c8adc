//! Classifies findings by their subject: processes, a child, or nodes that are away. Pure.
//!
//! A *finding* is a current problem of the cluster, and a *child* is a process that the cluster keeps running.
//!
//! The class decides which placeholders (such as `$process`) a rule may use, how a finding splits into cases (the parts
//! that one call can help), and how the end of a problem is recognised.

use arsenal_node::findings::{Finding, FindingCode, FindingSubject};
use serde_json::Number;

/// Returns true for findings that are about single running processes.
pub(crate) const fn is_about_processes(code: FindingCode) -> bool {
    matches!(code.properties().subject, FindingSubject::RunningProcesses)
}

/// Returns true for the backlog of a factory. Its finding names the factory's own actor, which is ractor's and so is
/// usually not observed.
pub(crate) fn is_about_factory(finding: &Finding) -> bool {
    finding.code == FindingCode::MailboxGrowth && subject_of(finding).starts_with("factory.")
}

/// Returns true for findings about actors that have failed, and so no longer run.
pub(crate) const fn is_about_failed_actors(code: FindingCode) -> bool {
    matches!(code.properties().subject, FindingSubject::FailedActors)
}

/// Returns true for findings whose subject is the name of a child.
pub(crate) const fn is_about_child(code: FindingCode) -> bool {
    matches!(code.properties().subject, FindingSubject::Child)
}

/// Returns true for findings about nodes that cannot answer.
pub(crate) const fn is_about_absent_nodes(code: FindingCode) -> bool {
    matches!(code.properties().subject, FindingSubject::AbsentNodes)
}

/// Returns true if two findings have the same code and come from the same detector.
pub(crate) fn is_same_kind(first: &Finding, second: &Finding) -> bool {
    first.code == second.code && first.detector == second.detector
}

/// Returns the subject of a finding. The id of a finding has the form `CODE:SUBJECT`.
pub(crate) fn subject_of(finding: &Finding) -> &str {
    match finding.id.split_once(':') {
        Some((_code, subject)) => subject,
        None => &finding.id,
    }
}

/// Returns the number of processes that a finding is about.
pub(crate) fn affected_process_count(finding: &Finding) -> u64 {
    // A finding lists at most ten processes, and has the full count among its numbers.
    let full_count = finding.numbers.get("processes").and_then(Number::as_u64);
    match full_count {
        Some(count) if is_about_processes(finding.code) => count,
        Some(_) | None => finding.processes.len() as u64,
    }
}
