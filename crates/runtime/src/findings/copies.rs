//! Detects nodes whose copies of the agreed state differ after the same decisions.

use arsenal_core::name::NodeName;
use arsenal_directory::agreement::{CopyRole, CopyTrouble};
use arsenal_node::findings::wording::list;

use super::{
    Facts, Finding, FindingCode, FindingLevel, next,
    voters::{leader, reports},
};
use crate::voters::CopyReport;

/// Compares each copy with the copy of the leader, or of the first voter if there is no leader.
pub(super) fn detect(facts: &Facts) -> Vec<Finding> {
    let votes = |report: &CopyReport| report.condition.role != CopyRole::Observer;
    let first_voter = || reports(facts).find(|(_, report)| votes(report));
    let Some((reference_node, reference)) = leader(facts).or_else(first_voter) else {
        return Vec::new();
    };
    let differing = reports(facts).filter(|(_, CopyReport { condition, .. })| {
        condition.trouble == Some(CopyTrouble::Ahead)
            || condition.differs_from(&reference.condition)
    });
    let differing: Vec<(&NodeName, &CopyReport)> = differing.collect();
    let nodes: Vec<NodeName> = differing.iter().map(|(node, _)| (*node).clone()).collect();
    let Some(first_differing) = nodes.first() else { return Vec::new() };
    let (advice, next_step) = if differing.iter().any(|(_, report)| votes(report)) {
        let advice = "Repair the copies. A preview shows the differences first, and no record is \
                      dropped until you say so.";
        (advice, next::plan_repair())
    } else {
        (
            "Restart these nodes. They do not vote, and get a new copy when they start.",
            next::show_node(first_differing),
        )
    };
    let mut finding = Finding::new(FindingCode::CopiesDiffer, FindingLevel::Critical, "");
    finding.summary = String::from("The nodes have different copies of the voters' decisions");
    finding.evidence = format!(
        "After the same decisions, the copy on {reference_node} differs from the copy on {}",
        list(&nodes)
    );
    finding.meaning = String::from(
        "Changes that were acknowledged may be missing, and children may run twice or not at all.",
    );
    finding.advice = String::from(advice);
    finding.next = vec![next_step];
    finding.nodes = nodes;
    vec![finding]
}
