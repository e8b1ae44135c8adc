//! Detects sandboxes that have lost processes with a node, whose processes do not start, or whose
//! processes do not end. Pure.

use arsenal_core::{membership::NodeStatus, name::NodeName, process::SandboxId};
use arsenal_node::findings::{
    Finding, FindingCode, FindingLevel,
    wording::{count, many},
};
use litemap::LiteMap;

use super::{Facts, LostShare, StoppedShare, next};

/// Returns all findings about sandboxes.
pub(super) fn findings(facts: &Facts) -> Vec<Finding> {
    let mut findings = Vec::new();

    let mut lost_by_node: LiteMap<&NodeName, Vec<&LostShare>> = LiteMap::new_vec();
    for lost in facts.shares.values().flat_map(|report| &report.lost) {
        lost_by_node.entry(&lost.node).or_default().push(lost);
    }
    for (node, lost) in lost_by_node {
        findings.extend(describe_lost(facts, node, &lost));
    }

    let mut stopped_by_sandbox: LiteMap<&SandboxId, Vec<&StoppedShare>> = LiteMap::new_vec();
    for stopped in facts.shares.values().flat_map(|report| &report.stopped) {
        stopped_by_sandbox.entry(&stopped.sandbox).or_default().push(stopped);
    }
    for (id, stopped) in stopped_by_sandbox {
        findings.extend(describe_stopped(id, &stopped));
    }

    for (node, report) in &facts.shares {
        findings.extend(describe_orphans(node, &report.orphans));
    }
    findings
}

/// Describes the processes of one sandbox that do not start by themselves. The first share supplies
/// the reason.
fn describe_stopped(id: &SandboxId, stopped: &[&StoppedShare]) -> Option<Finding> {
    let StoppedShare { name, node, reason, .. } = stopped.first()?;
    let mut finding =
        Finding::new(FindingCode::SandboxStopped, FindingLevel::Warning, &id.to_string());
    finding.summary = format!("Actors of sandbox {name} do not run");
    finding.nodes = stopped.iter().filter_map(|share| share.node.clone()).collect();
    finding.meaning =
        String::from("The actors do not start by themselves until the cause is removed.");
    if let Some(node) = node {
        finding.evidence = format!("Stopped on {node}: {reason}");
        finding.advice = String::from(
            "Remove the cause, for example with `sandbox.scale` or with a program that has the \
             actors' blueprint, and then restart the sandbox. If you no longer need the sandbox, \
             delete it.",
        );
    } else {
        finding.evidence = format!("Not placed on a node: {reason}");
        finding.advice = String::from(
            "Start a node with the name and the labels that the sandbox asks for. Or use \
             `sandbox.restart`, which chooses other nodes in place of those that are not in the \
             cluster.",
        );
    }
    // If only one share is stopped, the restart leaves the other shares alone.
    let only_node = node.as_ref().filter(|_| stopped.len() == 1);
    finding.next = vec![
        next::show_sandbox(id),
        next::restart_sandbox(id, only_node),
        next::delete_sandbox(id),
    ];
    Some(finding)
}

/// Describes the deleted sandboxes whose processes still run on one node; `None` if there are none.
fn describe_orphans(node: &NodeName, orphans: &[SandboxId]) -> Option<Finding> {
    let first = orphans.first()?;
    let subject = match orphans.len() {
        1 => String::from("A deleted sandbox is"),
        number => format!("{} deleted sandboxes are", count(number as u64)),
    };
    let mut finding =
        Finding::new(FindingCode::SandboxOrphaned, FindingLevel::Warning, node.as_str());
    finding.summary = format!("{subject} still running on {node}");
    finding.nodes = vec![node.clone()];
    finding.evidence = format!("Actors of {first} have not ended");
    finding.meaning = String::from(
        "The actors continue to work, although their sandbox can no longer be used or deleted.",
    );
    finding.advice = String::from(
        "If the actors' handlers keep a thread busy, only a restart of the node ends them. \
         Otherwise, they end by themselves once their cleanup (`post_stop`) returns.",
    );
    finding.next = vec![next::list_processes_by("handling_time"), next::show_node(node)];
    finding.number("sandboxes", orphans.len());
    Some(finding)
}

/// Describes the shares that were lost with one node, or whose node is not in the cluster.
fn describe_lost(facts: &Facts, node: &NodeName, lost: &[&LostShare]) -> Option<Finding> {
    let first = lost.first()?;
    let processes = lost.iter().fold(0, |sum, share| sum + u64::from(share.processes));
    let subject = match lost {
        [only] => format!("Sandbox {} has", only.name),
        all => format!("{} sandboxes have", count(all.len() as u64)),
    };
    let member = facts.nodes.iter().find(|member| member.name == *node);
    // If the node is up again, the processes ended at the latest when it was restarted.
    let restarted = member.filter(|member| member.status == NodeStatus::Up);
    let run = if restarted.is_some() { "an earlier run of node" } else { "node" };
    let mut finding = Finding::new(FindingCode::SandboxLost, FindingLevel::Warning, node.as_str());
    finding.summary = format!("{subject} lost actors on {node}");
    finding.nodes = vec![node.clone()];
    finding.since = restarted.and_then(|member| member.started_at.clone());
    finding.evidence = format!("{} ended with {run} {node}", many(processes, "actor"));
    finding.meaning = String::from("These actors of the sandbox do not run.");
    finding.advice = String::from(
        "The actors start again when the node returns. To have them start on other nodes instead, \
         create the sandbox with `on_node_loss` = `reschedule`.",
    );
    finding.next = vec![next::show_sandbox(&first.sandbox), next::delete_sandbox(&first.sandbox)];
    if member.is_none() {
        finding.evidence = format!(
            "Node {node} should run {}, but is not in the cluster",
            many(processes, "actor")
        );
        finding.advice = format!(
            "Start the node, or run the actors on other nodes. \
             `arsenal sandbox restart ID --node {node}` chooses the nodes for you, and \
             `arsenal sandbox migrate ID --from {node} --to NODE` uses the node that you name."
        );
        finding.next.insert(1, next::restart_sandbox(&first.sandbox, Some(node)));
    }
    finding.number("sandboxes", lost.len());
    finding.number("processes", processes);
    Some(finding)
}
