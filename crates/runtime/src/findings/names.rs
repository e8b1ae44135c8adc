//! Detects processes that keep running although their name belongs to another process.

use arsenal_node::findings::{time::before, wording::span};

use super::{Facts, Finding, FindingCode, FindingLevel, next};
use crate::node::NamelessProcess;

pub(super) fn detect(facts: &Facts) -> Vec<Finding> {
    let nameless = facts.shares.values().flat_map(|report| &report.nameless);
    nameless.map(|process| describe(facts, process)).collect()
}

/// Describes a process that should have ended when it lost its name.
fn describe(facts: &Facts, process: &NamelessProcess) -> Finding {
    let NamelessProcess { name, pid, kept_by, for_ms } = process;
    let mut finding = Finding::new(FindingCode::NamesInConflict, FindingLevel::Critical, name);
    finding.summary = format!("Two actors have the name {name}");
    finding.nodes = vec![pid.node.clone(), kept_by.node.clone()];
    finding.since = Some(before(&facts.at, *for_ms));
    finding.evidence =
        format!("The name belongs to {kept_by}. {pid} should have ended {} ago", span(*for_ms));
    finding.measure = Some(String::from("late_ms"));
    finding.meaning = String::from("Both actors do work that only one of them should do.");
    finding.advice = format!("{pid} is still handling a message. Kill it if it does not end.");
    finding.next = vec![next::show_process(pid), next::kill_process(pid)];
    finding.number("late_ms", *for_ms);
    finding.name_processes(&[pid.clone(), kept_by.clone()]);
    finding
}
