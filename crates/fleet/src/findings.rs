//! The findings of this crate: a watched cluster that cannot be read, and an operation in which the nodes differ.
//!
//! A *finding* is a current problem with evidence and advice, and a *detector* is a function that reports findings. A
//! cluster is *watched* if it has the setting `watch`, with which this node polls it in the background.
//!
//! Both have the code `custom` and the name of their detector, because every release can read such a finding.

use std::future::ready;

use arsenal_core::{context::NodeContext, locks::IgnorePoison as _, name::NodeName};
use arsenal_node::findings::{DetectorRegistration, NextOperation, Problem, detecting};

use crate::{compare::Difference, fleet::Fleet, nodes::VersionConflict};

/// Maximum number of differences that the evidence of a finding spells out.
const EVIDENCE_DIFFERENCES_MAX: usize = 3;

inventory::submit! {
    DetectorRegistration {
        name: "cluster_unreachable",
        detect: |context| detecting(ready(unreachable_clusters(&context))),
    }
}

inventory::submit! {
    DetectorRegistration {
        name: "operation_differs",
        detect: |context| detecting(ready(differing_operations(&context))),
    }
}

/// Returns a problem for each watched cluster whose last poll has failed.
fn unreachable_clusters(context: &NodeContext) -> Vec<Problem> {
    let Ok(fleet) = Fleet::of(context) else { return Vec::new() };
    let failures = fleet.watch_failures.lock().ignore_poison().clone();
    let problems = failures.into_iter().map(|failure| {
        Problem::critical(&failure.cluster, format!("Cluster {} cannot be read", failure.cluster))
            .evidence(failure.detail)
            .meaning("The problems of that cluster are unknown, and the cluster may be unable to report them itself.")
            .advice("Check that the cluster is running, and check its addresses and its token in the settings of this node.")
            .next(NextOperation::get("Show the fleet", "clusters.list", "/clusters"))
    });
    problems.collect()
}

/// Returns a problem for each operation of this program that another node has in a different version.
fn differing_operations(context: &NodeContext) -> Vec<Problem> {
    let Ok(fleet) = Fleet::of(context) else { return Vec::new() };
    let plan = fleet.peers.plan();
    let problems = plan.conflicts.iter().map(|(operation, conflict)| {
        Problem::warning(operation, format!("The nodes have different versions of `{operation}`"))
            .evidence(evidence(context.node(), conflict))
            .number("differences", conflict.differences.len())
            .meaning("A request that one node accepts can be refused or answered differently by another.")
            .advice("Finish the upgrade, or roll all nodes back to one version.")
            .next(NextOperation::get("Show all differences", "clusters.drift", "/clusters/drift"))
    });
    problems.collect()
}

/// Spells out the first differences between this node's version of an operation and the version of another node.
fn evidence(this_node: &NodeName, conflict: &VersionConflict) -> String {
    let describe = |difference: &Difference| {
        // A difference has no field if it concerns the whole operation, and no value for a side that lacks the field.
        let field = difference.field.as_deref().unwrap_or("absent");
        let here = difference.from.as_deref().unwrap_or("absent");
        let there = difference.to.as_deref().unwrap_or("absent");
        format!("`{field}`: {here} on {this_node}, {there} on {}", conflict.node)
    };
    let first = conflict.differences.iter().take(EVIDENCE_DIFFERENCES_MAX);
    first.map(describe).collect::<Vec<_>>().join("; ")
}
