//! Detects voters that do not decide: a missing leader, a leader that cannot commit, and a node
//! that lags behind or cannot store decisions.

use arsenal_core::{lean::CollectInserting as _, membership::Verdict, name::NodeName};
use arsenal_directory::agreement::{CopyCondition, CopyRole, CopyTrouble, ROUND_TRIP_MAX};
use arsenal_node::findings::wording::list;
use litemap::LiteMap;

use super::{Facts, Finding, FindingCode, FindingLevel, next};
use crate::voters::CopyReport;

/// Maximum number of round trips that a finding names.
const TRIPS_LISTED_MAX: usize = 10;

/// Reports each failing store, and then only the most basic of the other problems, since the rest
/// follow from it.
pub(super) fn detect(facts: &Facts) -> Vec<Finding> {
    let mut findings: Vec<Finding> = reports(facts).filter_map(store_failing).collect();
    if facts.has_no_leader && facts.partitions.quorum.expected.is_empty() {
        findings.push(no_voters(facts));
    } else if let Some(too_far) = too_far(facts) {
        findings.push(too_far);
    } else if have_no_leader(facts) {
        findings.push(no_leader(facts));
    } else if let Some((leader, _)) = leader(facts) {
        let troubles = reports(facts)
            .filter_map(|(node, report)| copy_trouble(node, &report.condition, leader));
        findings.extend(troubles);
    }
    findings
}

/// Describes the trouble that a node has with its copy although the voters have a leader.
fn copy_trouble(node: &NodeName, copy: &CopyCondition, leader: &NodeName) -> Option<Finding> {
    // A failing store has its own finding, and explains the trouble.
    if copy.store_error.is_some() {
        return None;
    }
    match copy.trouble? {
        CopyTrouble::Uncommitted => Some(leader_stalled(node)),
        CopyTrouble::Leaderless => {
            Some(behind(node, format!("The node receives nothing from the leader {leader}")))
        }
        CopyTrouble::Behind => Some(behind(
            node,
            format!(
                "The node is in contact with the leader {leader}, but does not receive or store \
                 its decisions"
            ),
        )),
        // The module `copies` reports this as `copies_differ`.
        CopyTrouble::Ahead => None,
    }
}

/// Returns the reports of the nodes about their copies. Nodes of an earlier release have none.
pub(super) fn reports(facts: &Facts) -> impl Iterator<Item = (&NodeName, &CopyReport)> {
    let members = facts.shares.iter().filter(|(node, _)| node.sandbox_host().is_none());
    members.filter_map(|(node, share)| Some((node, share.copy.as_ref()?)))
}

/// Returns the node that reports itself as the leader, with its report.
pub(super) fn leader(facts: &Facts) -> Option<(&NodeName, &CopyReport)> {
    reports(facts).find(|(_, report)| report.condition.role == CopyRole::Leader)
}

/// Returns true if a majority of the voters answers, and none of them leads.
pub(super) fn have_no_leader(facts: &Facts) -> bool {
    let quorum = &facts.partitions.quorum;
    let voter_reports = || reports(facts).filter(|(node, _)| quorum.live.contains(*node));
    // A new store (revision 0) has never had a leader. It reports that earlier than the other nodes
    // would let an operator choose the voters again, so it does not count.
    let has_lost_leader =
        |copy: &CopyCondition| copy.trouble == Some(CopyTrouble::Leaderless) && copy.revision > 0;
    // A leader that gets no answers is still heard by the other voters, so only its own report
    // shows the problem. That is why all live voters must have reported.
    let is_reported = voter_reports().count() == quorum.live.len()
        && voter_reports().any(|(_, report)| has_lost_leader(&report.condition));
    matches!(quorum.verdict, Verdict::Solo | Verdict::Whole | Verdict::Majority)
        && leader(facts).is_none()
        && (facts.has_no_leader || is_reported)
}

/// Describes a node that has no voter list at all.
fn no_voters(facts: &Facts) -> Finding {
    let mut finding = Finding::new(FindingCode::NoLeader, FindingLevel::Critical, "");
    finding.summary = String::from("This node has found no voters");
    finding.nodes = facts.shares.keys().cloned().collect();
    finding.evidence =
        String::from("The node has no list of voters, and has reached no other node that has one");
    finding.meaning = String::from("The node belongs to no cluster, and refuses changes.");
    finding.advice = String::from(
        "Check the addresses in --join, the secret (--secret-file) and the name of the \
         cluster (--cluster-name).",
    );
    finding.next = vec![next::show_connections()];
    finding
}

/// Describes voters that reach each other but elect no leader. The evidence and the advice name the
/// cause, if the reports show it.
fn no_leader(facts: &Facts) -> Finding {
    let quorum = &facts.partitions.quorum;
    let mut finding = Finding::new(FindingCode::NoLeader, FindingLevel::Critical, "");
    finding.summary = String::from("The voters have no leader");
    finding.nodes = quorum.expected.iter().cloned().collect();
    finding.meaning = String::from("Strict names, children and sandboxes cannot change.");

    let missing: Vec<NodeName> = quorum.expected.difference(&quorum.live).cloned().collect();
    let newest_revision = reports(facts).map(|(_, report)| report.condition.revision).max();
    let is_new_cluster = newest_revision == Some(0);
    let failing_stores: Vec<NodeName> = reports(facts)
        .filter(|(_, report)| report.condition.store_error.is_some())
        .map(|(node, _)| node.clone())
        .collect();

    // The suggested voters are the live ones, because a new log needs all of its voters to start.
    if is_new_cluster && !missing.is_empty() {
        finding.evidence =
            String::from("A new cluster elects its first leader only when all its voters are up");
        finding.advice =
            format!("Start {}, or choose only the running nodes as voters.", list(&missing));
        finding.next = vec![next::show_connections(), next::plan_voters(&quorum.live)];
    } else if failing_stores.is_empty() {
        finding.evidence = String::from(
            "The voters reach each other, but have made no decision for several seconds",
        );
        finding.advice = String::from(
            "If most voters are lost or have lost their data directories, choose the remaining \
             nodes as voters; the best remaining copy of the decisions is kept. Otherwise, check \
             whether the disks of the voters hang.",
        );
        finding.next = vec![next::plan_voters(&quorum.live), next::show_partitions()];
    } else {
        finding.evidence = format!("The decisions cannot be stored on {}", list(&failing_stores));
        finding.advice = String::from(
            "Free space on the disks of these nodes, or repair the disks. The voters then \
             continue by themselves.",
        );
        finding.next = vec![next::show_tool("directory")];
    }
    finding
}

/// Describes a leader that is answered by the voters, but cannot commit a change.
fn leader_stalled(leader: &NodeName) -> Finding {
    let mut finding = Finding::new(FindingCode::LeaderStalled, FindingLevel::Critical, "");
    finding.summary = format!("The leader {leader} cannot commit changes");
    finding.nodes = vec![leader.clone()];
    finding.evidence = String::from(
        "The voters answer the leader, but a change has been waiting for several seconds",
    );
    finding.meaning = String::from("Strict names, children and sandboxes cannot change.");
    finding.advice = format!(
        "Check whether the disks of the voters hang. If only the disk of {leader} hangs, stop \
         {leader}, so that another voter becomes the leader."
    );
    finding.next = vec![next::show_node(leader), next::show_tool("directory")];
    finding
}

/// Describes a node that does not get the decisions of the leader.
fn behind(node: &NodeName, evidence: String) -> Finding {
    let mut finding = Finding::new(FindingCode::VoterBehind, FindingLevel::Critical, node.as_str());
    finding.summary = format!("Node {node} does not get the decisions of the voters");
    finding.nodes = vec![node.clone()];
    finding.evidence = evidence;
    finding.meaning =
        String::from("The node's lists are out of date, and it does not count towards a majority.");
    finding.advice = String::from(
        "Repair the node's connection to the leader. If the connection works, check whether the \
         node's disk hangs, and restart the node.",
    );
    finding.next = vec![next::show_partitions(), next::show_node(node)];
    finding
}

/// Reports the voters whose round trips are too long for a node to keep its lease.
fn too_far(facts: &Facts) -> Option<Finding> {
    // Both ends may report a round trip, so each pair of nodes is keyed in the order of their
    // names.
    let far = reports(facts).flat_map(|(node, report)| {
        report.far_voters.iter().map(move |(other, ms)| ((node.min(other), node.max(other)), *ms))
    });
    let far: LiteMap<(&NodeName, &NodeName), u64> = far.collect_inserting();
    let longest = *far.values().max()?;
    let limit = ROUND_TRIP_MAX.as_millis();
    let trips = far
        .iter()
        .take(TRIPS_LISTED_MAX)
        .map(|((first, second), ms)| format!("{first} to {second} {ms} ms"));
    let concerned = reports(facts).filter(|(_, report)| !report.far_voters.is_empty());
    let mut finding = Finding::new(FindingCode::VotersTooFar, FindingLevel::Critical, "");
    finding.summary = String::from("The network latency to the voters is too high");
    finding.nodes = concerned.map(|(node, _)| node.clone()).collect();
    finding.evidence = format!(
        "Round trips take longer than {limit} ms: {}",
        trips.collect::<Vec<_>>().join(", ")
    );
    finding.meaning = String::from(
        "These nodes cannot renew their leases in time. Their strict children end, and \
         changes may fail.",
    );
    finding.advice = format!(
        "Bring the round-trip times below {limit} ms, or choose voters that are closer to \
         each other."
    );
    finding.next = vec![next::show_round_trips()];
    finding.number("round_trip_ms", longest);
    Some(finding)
}

/// Reports a node whose store of decisions fails.
fn store_failing((node, report): (&NodeName, &CopyReport)) -> Option<Finding> {
    let mut finding = Finding::new(
        FindingCode::StoreFailing,
        FindingLevel::Critical,
        &format!("directory@{node}"),
    );
    finding.summary = format!("Voter {node} cannot store decisions");
    finding.nodes = vec![node.clone()];
    finding.evidence = report.condition.store_error.clone()?;
    finding.meaning =
        String::from("The voter does not count towards a majority, as if it were down.");
    finding.advice = String::from(
        "Free space on the node's disk, or repair the disk. The node then votes again by itself.",
    );
    finding.next =
        vec![next::show_tool("directory"), next::show_history("disk_percent", Some(node))];
    Some(finding)
}
