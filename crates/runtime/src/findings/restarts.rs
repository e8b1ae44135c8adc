//! Detects nodes that start again and again. Each outage may be too short for any other finding.

use arsenal_core::name::NodeName;

use super::{Facts, Finding, FindingCode, FindingLevel, next};
use crate::node::restarts::COUNTED_FOR_MS;

/// Number of recent starts from which a node counts as crashing repeatedly.
const RESTARTS_MIN: usize = 3;

pub(super) fn detect(facts: &Facts) -> Vec<Finding> {
    let looping = facts.shares.iter().filter(|(_, report)| report.restarts >= RESTARTS_MIN);
    looping.map(|(node, report)| describe(node, report.restarts)).collect()
}

fn describe(node: &NodeName, restarts: usize) -> Finding {
    let mut finding =
        Finding::new(FindingCode::NodeRestarting, FindingLevel::Warning, node.as_str());
    let minutes = COUNTED_FOR_MS / 60_000;
    finding.summary = format!("Node {node} crashes repeatedly");
    finding.nodes = vec![node.clone()];
    finding.evidence = format!(
        "In the last {minutes} minutes, the node has started {restarts} times after a crash or a \
         kill"
    );
    finding.meaning = String::from("The actors on the node lose their state in each crash.");
    finding.advice = String::from(
        "Read the last lines of the node's log before each start. If they show no error, check \
         whether the system kills the node for lack of memory, or because a liveness probe fails.",
    );
    finding.next = vec![next::show_node(node), next::show_history("memory_bytes", Some(node))];
    finding.number("restarts", restarts);
    finding
}
