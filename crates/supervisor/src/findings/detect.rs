//! Detects children of the cluster's supervisor that do not run, or not as they should.

use arsenal_core::name::NodeName;
use arsenal_node::findings::{Finding, FindingCode, FindingLevel, time::before};

use super::{Facts, next};
use crate::supervisor::{ChildRow, ChildState, ChildTrouble, TroubledChild};

/// Returns all findings about children.
pub(super) fn findings(facts: &Facts) -> Vec<Finding> {
    let mut findings = Vec::new();
    for (since, row) in &facts.missing_children {
        findings.push(describe_missing(facts, since, row));
    }
    for (node, report) in &facts.shares {
        findings.extend(report.children.iter().map(|child| describe_trouble(facts, node, child)));
    }
    findings
}

/// Describes a child that has had no process since the time `since` (RFC 3339).
fn describe_missing(facts: &Facts, since: &str, row: &ChildRow) -> Finding {
    let name = row.name.as_str();
    let gave_up = row.report.as_ref().is_some_and(|report| report.state == ChildState::GaveUp);
    let mut finding = Finding::new(FindingCode::ChildMissing, FindingLevel::Critical, name);
    finding.summary = format!("Child {name} does not run");
    finding.nodes = row.node.iter().cloned().collect();
    finding.since = Some(since.to_owned());
    finding.evidence = row.why_not_running.clone().unwrap_or_default();
    finding.meaning =
        String::from("The cluster should keep this child running, but no node runs its actor.");
    finding.next = vec![next::show_child(name)];
    if gave_up {
        finding.advice = String::from("Remove the cause of the error, then restart the child.");
        finding.next.push(next::restart_child(name));
    } else if facts.nodes.len() == 1 {
        finding.add_evidence("This node is a cluster by itself");
        finding.advice = String::from(
            "If this node belongs to a larger cluster, restart it with the `--join` and \
             `--voters` of that cluster. Otherwise, check what keeps the child from running.",
        );
    } else {
        finding.advice = String::from(
            "Check what keeps the child from running: its placement, the nodes that it may run \
             on, or the voters.",
        );
    }
    if let Some(report) = &row.report {
        finding.number("restarts", report.restarts);
    }
    finding
}

/// Describes a child that is about to be given up, or that runs on the wrong node.
fn describe_trouble(facts: &Facts, node: &NodeName, child: &TroubledChild) -> Finding {
    let name = child.name.as_str();
    match &child.trouble {
        ChildTrouble::RestartsShort { left, most, last_error } => {
            let mut finding = Finding::new(FindingCode::RestartsShort, FindingLevel::Warning, name);
            finding.summary = format!("Child {name} is close to its restart limit");
            finding.nodes = vec![node.clone()];
            finding.evidence = format!(
                "{} of {most} restarts are left. The last failure: {}",
                left,
                last_error.as_deref().unwrap_or("the actor ended by itself")
            );
            finding.meaning = String::from(
                "If the child fails again after its last restart, the cluster gives up and \
                 leaves it stopped.",
            );
            finding.advice = String::from("Remove the cause of the error, or allow more restarts.");
            finding.next = vec![next::show_child(name)];
            finding.number("restarts_left", *left);
            finding
        }
        ChildTrouble::Misplaced { wanted, for_ms } => {
            let mut finding =
                Finding::new(FindingCode::ChildMisplaced, FindingLevel::Warning, name);
            finding.summary = format!("Child {name} runs on the wrong node");
            finding.nodes = vec![node.clone()];
            finding.since = Some(before(&facts.at, *for_ms));
            finding.evidence = format!("The child should run on {wanted}, but runs on {node}");
            finding.meaning = String::from(
                "The child works, but not on the node that an operator or its placement has \
                 chosen.",
            );
            finding.advice = String::from("Rebalance the children, or move this one.");
            finding.next = vec![next::show_child(name), next::rebalance()];
            finding
        }
    }
}
