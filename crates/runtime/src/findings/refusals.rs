//! Tells a node that is refused from one that is gone. Pure.
//!
//! To the members, both look the same. Only the attempts to connect know that something answers at the address.

use arsenal_core::{OperationError, membership::NodeStatus, name::NodeName};
use arsenal_membership::connections::DialFailure;
use arsenal_node::findings::{
    Evidence, Finding, FindingCode, FindingLevel, FindingSubject, Findings,
};

use super::{inspector::Facts, next};

/// Returns what to do about a failed attempt to connect; `None` unless the other side has answered and refused.
pub(super) fn advice_for(failure: &DialFailure) -> Option<&'static str> {
    Some(match failure.code.as_str() {
        "other_secret" => {
            "Give all nodes the same secret (--secret-file), and restart the node whose secret \
             differed."
        }
        "other_cluster" => {
            "Give all nodes the same --cluster-name, or correct the address in --join."
        }
        "no_tls" => "Give certificates to all nodes, or to none.",
        "certificate_invalid" | "certificate_refused" | "certificate_name" => {
            "Check that each certificate is valid, names its node, and is signed by the authority \
             that the other nodes trust."
        }
        _ => return None,
    })
}

/// Puts the reason of a refusal into the findings about absent nodes. On a node that reaches nobody, it replaces them.
pub(super) fn explain(evidence: &Evidence, findings: &mut Findings) -> Result<(), OperationError> {
    let refusals: Vec<DialFailure> = evidence.get("refusals").unwrap_or_default();
    let Some(first) = refusals.iter().min_by_key(|refusal| &refusal.failed_since) else {
        return Ok(());
    };
    let facts: Facts = evidence.read()?;
    let reached: Vec<&NodeName> = facts
        .nodes
        .iter()
        .filter(|node| node.status == NodeStatus::Up)
        .map(|node| &node.name)
        .collect();
    let quorum = &facts.partitions.quorum;
    if let [me] = reached[..]
        && quorum.live.len() * 2 <= quorum.expected.len()
    {
        // What an outsider concludes about the cluster is false, and would stay among its alerts after the repair.
        findings.findings.retain(|finding| {
            let properties = finding.code.properties();
            !properties.blocks_decisions
                && !matches!(
                    properties.subject,
                    FindingSubject::AbsentNodes | FindingSubject::Child
                )
        });
        findings.findings.push(of_outsider(me, first));
        return Ok(());
    }
    for finding in &mut findings.findings {
        if matches!(finding.code, FindingCode::NodeDown | FindingCode::VoterMissing) {
            add_reason(finding, &refusals);
        }
    }
    Ok(())
}

fn of_outsider(me: &NodeName, refusal: &DialFailure) -> Finding {
    let mut finding = Finding::new(FindingCode::JoinRefused, FindingLevel::Critical, me.as_str());
    finding.summary = format!("Node {me} cannot join the cluster");
    finding.nodes = vec![me.clone()];
    finding.since = Some(refusal.failed_since.clone());
    finding.evidence = describe(refusal);
    finding.meaning = String::from(
        "The node accepts no changes, and knows nothing about the other nodes and their actors.",
    );
    advice_for(refusal).unwrap_or_default().clone_into(&mut finding.advice);
    finding.next = vec![next::show_connections()];
    finding
}

fn add_reason(finding: &mut Finding, refusals: &[DialFailure]) {
    let of_node = refusals
        .iter()
        .find(|refusal| refusal.node.as_ref().is_some_and(|node| finding.nodes.contains(node)));
    // The address of a node that was never met has no name.
    let Some(refusal) = of_node.or_else(|| refusals.iter().find(|refusal| refusal.node.is_none()))
    else {
        return;
    };
    let advice = advice_for(refusal).unwrap_or_default();
    if let ([node], Some(_)) = (finding.nodes.as_slice(), of_node) {
        finding.summary = format!("Node {node} runs, but cannot join the cluster");
        advice.clone_into(&mut finding.advice);
    } else {
        finding.advice = format!("{advice} Otherwise: {}", finding.advice);
    }
    finding.add_evidence(&describe(refusal));
    finding.next.retain(|step| step.operation != "cluster.connections");
    finding.next.insert(0, next::show_connections());
}

fn describe(refusal: &DialFailure) -> String {
    format!("{} answers, but the connection is refused: {}", refusal.address, refusal.reason)
}
