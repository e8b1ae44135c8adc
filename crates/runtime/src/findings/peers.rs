//! Detects a node that differs from the others: in its load, its clock, its version, or its gossip.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use arsenal_core::{
    lean::{CollectInserting as _, SharedSort as _},
    membership::NodeStatus,
    name::NodeName,
};
use arsenal_membership::topology::NodeInfo;
use arsenal_network::seal::CLOCK_SKEW_MAX_SECONDS;
use arsenal_node::{
    findings::{
        amount,
        time::age,
        wording::{list, many, span},
    },
    health::{Series, judging::peers::unlike_peers},
};

use super::{Facts, Finding, FindingCode, FindingLevel, links::most_frequent, next};

/// The time for which an upgrade of the cluster may take.
const UPGRADE: Duration = Duration::from_mins(10);

pub(super) fn detect(facts: &Facts) -> Vec<Finding> {
    let mut found = unlike(facts);
    let clocks = clocks(facts);
    found.extend(unheard(facts, &clocks));
    found.extend(clocks);
    found.extend(versions(facts));
    found
}

/// Compares the load of the nodes, in each series that is watched.
fn unlike(facts: &Facts) -> Vec<Finding> {
    Series::watched()
        .flat_map(|(series, watch)| outliers(facts, series, watch.from_peers))
        .collect()
}

/// Returns a finding for each node whose level of a series exceeds the other nodes by at least
/// `excess_min`.
fn outliers(facts: &Facts, series: Series, excess_min: f64) -> Vec<Finding> {
    let name = series.as_str();
    let (nodes, levels): (Vec<&NodeName>, Vec<f64>) = facts
        .shares
        .iter()
        .filter_map(|(node, report)| Some((node, *report.measured.levels.get(name)?)))
        .unzip();

    let mut findings = Vec::new();
    for outlier in unlike_peers(&levels, excess_min) {
        let is_higher = outlier.seen > outlier.expected;
        let Some(&node) = nodes.get(outlier.index).filter(|_| is_higher) else { continue };
        let subject = format!("{node}.{name}");
        let mut finding = Finding::new(FindingCode::NodeDiffers, FindingLevel::Warning, &subject);
        finding.summary = format!("Node {node} differs from the others");
        finding.nodes = vec![node.clone()];
        finding.evidence = format!(
            "{}: {}, compared with {} on the other nodes",
            series.title(),
            amount(outlier.seen, series.unit()),
            amount(outlier.expected, series.unit())
        );
        finding.measure = Some(name.to_owned());
        finding.meaning =
            String::from("The work is not spread evenly, or something slows the node down.");
        finding.advice = String::from(
            "Check which actors run only on this node. If they do not explain the difference, \
             check what else runs on its machine.",
        );
        finding.next = vec![next::show_history(name, None), next::show_node(node)];
        finding.float(name, outlier.seen);
        finding.float("expected", outlier.expected);
        finding.float("confidence", outlier.confidence);
        findings.push(finding);
    }
    findings
}

/// Compares the clocks. Each was read between the request and the last answer.
fn clocks(facts: &Facts) -> Vec<Finding> {
    let Some((begin, end)) = facts.asked_between_ms else { return Vec::new() };
    let read = facts.shares.iter().filter_map(|(node, share)| Some((node, share.clock_ms?)));
    let mut clocks: Vec<(&NodeName, i64)> = read.collect();
    clocks.shared_sort_by_key(|(_, clock)| *clock);
    let Some((_, usual)) = clocks.get(clocks.len() / 2).copied() else { return Vec::new() };
    let uncertain = end.saturating_sub(begin).max(0).unsigned_abs();
    let threshold = facts.clock_skew_ms;
    let apart = |clock: i64| clock.abs_diff(usual).saturating_sub(uncertain);
    // Of two clocks, nobody knows which one is right.
    let is_tie = clocks.len() == 2;
    let wrong = clocks.iter().filter(|(_, clock)| apart(*clock) >= threshold.warning.max(1));
    let describe = |(node, clock): &(&NodeName, i64)| {
        let apart = apart(*clock);
        let nodes: Vec<NodeName> = if is_tie {
            clocks.iter().map(|(node, _)| (*node).clone()).collect()
        } else {
            vec![(*node).clone()]
        };
        let is_critical = apart >= threshold.critical;
        let level = if is_critical { FindingLevel::Critical } else { FindingLevel::Warning };
        let direction = if *clock > usual { "ahead of" } else { "behind" };
        let mut found = Finding::new(FindingCode::ClockSkew, level, node.as_str());
        found.summary = if is_tie {
            format!("The clocks of {} differ", list(&nodes))
        } else {
            format!("The clock of node {node} is wrong")
        };
        found.evidence =
            format!("The clock of {node} is {} {direction} the other clocks", span(apart));
        found.measure = Some(String::from("apart_ms"));
        found.meaning = String::from(if refuses_gossip(clock.abs_diff(usual), uncertain) {
            "The nodes refuse each other's gossip, and times in their logs and findings cannot be compared."
        } else {
            "Times in logs, events and findings of these nodes cannot be compared."
        });
        found.advice = String::from(
            "Check whether the time service (chrony, systemd-timesyncd) runs on the machine.",
        );
        found.next = vec![next::show_node(node), next::show_connections()];
        found.nodes = nodes;
        found.number("apart_ms", apart);
        found
    };
    wrong.map(describe).collect()
}

/// Compares the versions, once no upgrade can be going on any more.
fn versions(facts: &Facts) -> Option<Finding> {
    let up = || facts.nodes.iter().filter(|node| node.status == NodeStatus::Up);
    // The version of the program counts. That of Arsenal differs only if the program was built anew.
    let version = |node: &NodeInfo| node.program.clone().or_else(|| node.version.clone());
    let versions: BTreeSet<String> = up().filter_map(version).collect_inserting();
    let youngest = up().filter_map(|node| age(&facts.at, node.started_at.as_deref()?)).min()?;
    if versions.len() < 2 || youngest < UPGRADE {
        return None;
    }
    let with = |one: &String| {
        let nodes = up().filter(|node| version(node).as_ref() == Some(one));
        let nodes: Vec<NodeName> = nodes.map(|node| node.name.clone()).collect();
        (nodes.len(), format!("{one} on {}", list(&nodes)), nodes)
    };
    let groups: Vec<_> = versions.iter().map(with).collect();
    let few = groups.iter().min_by_key(|(count, ..)| *count)?;
    let texts: Vec<&str> = groups.iter().map(|(_, text, _)| text.as_str()).collect();
    let mut found = Finding::new(FindingCode::VersionSkew, FindingLevel::Warning, "");
    found.summary = String::from("The nodes run different versions");
    found.nodes.clone_from(&few.2);
    found.evidence = texts.join(", ");
    found.meaning = String::from("The same request can have different results on different nodes.");
    found.advice = String::from("Finish the upgrade, or go back to one version.");
    found.next = vec![next::show_status()];
    found.number("versions", groups.len());
    Some(found)
}

/// True if nodes whose clocks were read so many ms apart may take each other's datagrams for replayed ones.
const fn refuses_gossip(apart: u64, uncertain: u64) -> bool {
    apart.saturating_add(uncertain) >= CLOCK_SKEW_MAX_SECONDS * 1_000
}

/// Finds nodes whose gossip does not arrive, although their connections work. A wrong clock among `clocks` has the same
/// effect, and is the finding then.
fn unheard(facts: &Facts, clocks: &[Finding]) -> Option<Finding> {
    let (begin, end) = facts.asked_between_ms.unwrap_or_default();
    let is_skewed = |(deaf, silent): &(&NodeName, &NodeName)| {
        let clocks = [deaf, silent].map(|node| facts.shares.get(*node)?.clock_ms);
        let [Some(one), Some(other)] = clocks else { return false };
        refuses_gossip(one.abs_diff(other), begin.abs_diff(end))
    };
    let is_explained = |pair: &(&NodeName, &NodeName)| {
        let mut wrong = clocks.iter().flat_map(|finding| &finding.nodes);
        is_skewed(pair) && wrong.any(|node| node == pair.0 || node == pair.1)
    };
    let is_up = |name: &NodeName| {
        facts.nodes.iter().any(|node| node.name == *name && node.status == NodeStatus::Up)
    };
    let pairs: Vec<(&NodeName, &NodeName)> = facts
        .shares
        .iter()
        .flat_map(|(deaf, share)| share.unheard.iter().map(move |silent| (deaf, silent)))
        .filter(|pair| is_up(pair.1) && !is_explained(pair))
        .collect();
    // A node that is neither heard nor hears is one problem, not one of each other node.
    let mut left = pairs.clone();
    let mut names: Vec<NodeName> = Vec::new();
    while !left.is_empty() {
        let mut counts: BTreeMap<&NodeName, usize> = BTreeMap::new();
        for end in left.iter().flat_map(|(deaf, silent)| [*deaf, *silent]) {
            *counts.entry(end).or_default() += 1;
        }
        let center = most_frequent(&counts)?;
        left.retain(|(deaf, silent)| *deaf != center && *silent != center);
        names.push(center.clone());
    }
    names.shared_sort();
    let first = names.first()?;
    let mut found =
        Finding::new(FindingCode::GossipFailing, FindingLevel::Critical, first.as_str());
    found.summary = format!("Gossip of {} does not arrive", list(&names));
    found.evidence =
        format!("{} work over TCP, but not over UDP", many(pairs.len() as u64, "connection"));
    found.meaning = String::from(
        "The actors and versions of these nodes are not known, and a failure of these nodes is \
         noticed late.",
    );
    found.advice = String::from(if pairs.iter().all(is_skewed) {
        "Correct the clocks: nodes refuse the gossip of a node whose clock differs by more than a minute."
    } else {
        "Allow UDP between the nodes, on the port of --listen."
    });
    found.next = vec![next::show_connections(), next::show_tool("gossip")];
    found.number("silent", names.len());
    found.nodes = names;
    Some(found)
}
