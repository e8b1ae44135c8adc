//! Detects groups of live nodes that do not reach each other.

use arsenal_membership::partitions::Pair;
use arsenal_node::findings::wording::list;

use super::{Facts, Finding, FindingCode, FindingLevel, links::cut_since, next, purpose::told};

pub(super) fn detect(facts: &Facts) -> Vec<Finding> {
    let sides = &facts.partitions.sides;
    if sides.len() < 2 {
        return Vec::new();
    }
    let side_names: Vec<String> = sides.iter().map(|side| list(&side.members)).collect();
    let mut finding = Finding::new(FindingCode::Partition, FindingLevel::Critical, "");
    finding.summary = format!("The cluster is partitioned into {} sides", sides.len());
    finding.nodes = sides.iter().flat_map(|side| side.members.iter().cloned()).collect();
    finding.since = facts.partitions.pairs.iter().filter_map(cut_since).min().map(str::to_owned);
    finding.evidence = side_names.join(" | ");
    finding.meaning = String::from("Nodes on different sides run, but do not reach each other.");
    finding.advice = String::from(
        "Repair the network between the sides. Do not restart the nodes, because their actors \
         would lose their state.",
    );
    finding.next = vec![next::show_partitions(), next::show_connections()];
    finding.number("sides", sides.len());
    let mut cut_pairs: Vec<&Pair> = facts.partitions.pairs.iter().collect();
    cut_pairs.retain(|pair| cut_since(pair).is_some());
    vec![told(finding, facts, &cut_pairs)]
}
