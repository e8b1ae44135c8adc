//! Detects nodes that do not reach each other although other nodes reach both.

use std::collections::{BTreeMap, BTreeSet};

use arsenal_core::{lean::CollectInserting as _, name::NodeName};
use arsenal_membership::partitions::{Look, Pair, Reachability};
use arsenal_node::findings::wording::list;

use super::{Facts, Finding, FindingCode, FindingLevel, next, purpose::told};

/// Maximum number of findings about links. So many broken links are a problem of the network, and
/// the nodes with the most of them show where.
const FOUND_MAX: usize = 10;

pub(super) fn detect(facts: &Facts) -> Vec<Finding> {
    // Cuts between sides are reported as a partition.
    if facts.partitions.sides.len() > 1 {
        return Vec::new();
    }
    let mut links: BTreeMap<&NodeName, Vec<&Pair>> = BTreeMap::new();
    for pair in facts.partitions.pairs.iter().filter(|pair| cut_since(pair).is_some()) {
        for end in [&pair.one, &pair.other] {
            links.entry(end).or_default().push(pair);
        }
    }
    let mut untold: BTreeMap<&NodeName, usize> =
        links.iter().map(|(node, own)| (*node, own.len())).collect_inserting();
    let mut found = Vec::new();
    // A node at one end of many cut links is one problem.
    while let Some(center) = most_frequent(&untold).filter(|_| found.len() < FOUND_MAX) {
        untold.remove(center);
        let mut own = links.remove(center).unwrap_or_default();
        own.retain(|pair| {
            let other = if pair.one == *center { &pair.other } else { &pair.one };
            untold.get_mut(other).map(|count| *count -= 1).is_some()
        });
        found.push(told(describe(center, &own), facts, &own));
    }
    found
}

/// Returns the time since when one of two nodes has no path to the other; `None` if both have one.
pub(super) fn cut_since(pair: &Pair) -> Option<&str> {
    let cut = |look: &&Look| look.sight == Reachability::Cut;
    let looks = [&pair.one_sees_other, &pair.other_sees_one];
    looks.into_iter().filter(cut).map(|look| look.since.as_deref().unwrap_or_default()).min()
}

/// Returns the node with the most links. If there are several, returns the first by name.
pub(super) fn most_frequent<'a>(links: &BTreeMap<&'a NodeName, usize>) -> Option<&'a NodeName> {
    let most = links.values().copied().max().filter(|count| *count > 0)?;
    links.iter().find(|(_, count)| **count == most).map(|(name, _)| *name)
}

fn describe(center: &NodeName, pairs: &[&Pair]) -> Finding {
    let ends = pairs.iter().flat_map(|pair| [&pair.one, &pair.other]);
    let others: BTreeSet<NodeName> =
        ends.filter(|name| *name != center).cloned().collect_inserting();
    let others: Vec<NodeName> = others.into_iter().collect();
    let is_mutual = |pair: &Pair| {
        pair.one_sees_other.sight == Reachability::Cut
            && pair.other_sees_one.sight == Reachability::Cut
    };
    let evidence = if pairs.iter().all(|pair| is_mutual(pair)) {
        String::from(
            "Both ends report that they have no connection to each other; other nodes reach both",
        )
    } else {
        String::from(
            "One end reports that it has no connection to the other; other nodes reach both",
        )
    };
    let subject = format!("{center}-{}", others.first().map_or("", |name| name.as_str()));
    let since = pairs.iter().filter_map(|pair| cut_since(pair)).min();
    let mut found = Finding::new(FindingCode::LinkCut, FindingLevel::Critical, &subject);
    found.summary = format!("{center} does not reach {}", list(&others));
    found.since = since.filter(|since| !since.is_empty()).map(str::to_owned);
    found.evidence = evidence;
    found.meaning =
        String::from("A request fails if one of these nodes has to forward it to the other.");
    found.advice = String::from(
        "Check the network between these nodes; the nodes themselves work. Until the network is \
         repaired, send requests to a third node.",
    );
    found.next = vec![next::show_partitions(), next::show_node(center)];
    found.number("links", pairs.len());
    found.nodes.push(center.clone());
    found.nodes.extend(others);
    found
}
